/** SOFAJRaft in the benchmark of embedded engines. It syncs its log, as it does by default. */
package dev.seaworthy.peers;
