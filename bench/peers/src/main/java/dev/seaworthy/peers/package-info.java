/** Other Raft libraries as hosts for the benchmark of many groups. Each syncs its log, as it does by default. */
package dev.seaworthy.peers;
