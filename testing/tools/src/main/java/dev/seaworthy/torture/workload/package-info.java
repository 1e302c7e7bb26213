/**
 * The clients of {@code seaworthy torture} that use leases, watches, locks, users and membership changes.
 *
 * <p>A workload talks to the cluster and passes what it observes to an oracle. An oracle knows only observations, with
 * times from one monotonic clock, and reports a violation only if no delay or lost response could explain them. The
 * simulator's oracles check the same properties, but need the committed log, which a client does not have.
 *
 * <p>Start reading at {@link dev.seaworthy.torture.workload.WorkloadRunner}.
 */
@ApiStatus.Internal
package dev.seaworthy.torture.workload;

import org.jetbrains.annotations.ApiStatus;
