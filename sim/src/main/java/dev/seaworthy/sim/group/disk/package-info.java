/**
 * The disk that the replicas of a host share, and what a power failure would leave of each. It runs production's shared
 * log, and knows nothing of processes or oracles. Start with {@link dev.seaworthy.sim.group.disk.SharedDisk}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.group.disk;

import org.jetbrains.annotations.ApiStatus;
