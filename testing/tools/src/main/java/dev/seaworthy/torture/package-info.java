/**
 * A real cluster under torture: processes that are killed and stopped, sockets between them that are cut, disks that
 * fill, and clients that write down what they saw.
 *
 * <p>{@link dev.seaworthy.torture.FaultSchedule} defines which faults occur and when; it is data derived from a seed.
 * {@link dev.seaworthy.torture.Nemesis} executes it, on {@link dev.seaworthy.torture.FaultTargets} and on the
 * {@link dev.seaworthy.torture.ProxyNetwork} between them. {@link dev.seaworthy.torture.KvTraffic} runs the clients,
 * whose history is checked afterwards; {@link dev.seaworthy.torture.FailoverTimes} measures how long the cluster was
 * unavailable.
 *
 * <p>The package {@code workload} adds leases, watches, locks, users and membership changes, with their own checks.
 *
 * <p>Nothing else here is the same in every run: processes and threads meet as they please. The same seed gives the
 * same schedule, and no more.
 */
@ApiStatus.Internal
package dev.seaworthy.torture;

import org.jetbrains.annotations.ApiStatus;
