/** SOFAJRaft and Ratis in the benchmarks of embedded engines. Each syncs its log, as it does by default. */
package dev.seaworthy.peers;
