/** SOFAJRaft and Ratis in the benchmarks of embedded engines. Each syncs its log, as it does by default. */
@ApiStatus.Internal
package dev.seaworthy.peers;

import org.jetbrains.annotations.ApiStatus;
