package dev.seaworthy.server.lease;

import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ApplyClock;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.leader.TaskExecutor;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.state.ServerContext;

/**
 * Asks the cluster to end the leases that are due, while this member leads. The time of the log decides which those
 * are, so asking too early or twice does nothing.
 */
public final class LeaseExpiry {
    private final ServerContext server;
    private final TaskExecutor executor;
    private boolean proposing;

    /** How many large commands had begun when the expiry became due; -1 if none is due. */
    private long awaitedCommands = -1;

    /** When the due expiry is proposed; {@link Long#MAX_VALUE} until those commands have ended. */
    private long proposeAtNanos;

    /** Creates an instance that does nothing until {@link #check} is called. */
    public LeaseExpiry(ServerContext server, TaskExecutor executor) {
        this.server = server;
        this.executor = executor;
    }

    /** Called periodically. */
    public void check() {
        if (proposing
                || !server.isLeader()
                || !(isIdle() || server.view().hasDueLease(server.store().clusterNanos()))) {
            awaitedCommands = -1;
            return;
        }
        if (awaitsRenewals()) {
            server.observer().onProbe(ServerProbe.LEASE_EXPIRY_POSTPONED);
            return;
        }
        awaitedCommands = -1;
        proposing = true;
        executor.execute(
                LeaderTask.of(new LeaseCommand.Expire(), null), server.raft().term(), outcome -> {
                    proposing = false;
                    if (outcome instanceof Outcome.Done) {
                        // One command ends only so many leases.
                        check();
                    } else {
                        server.observer().onProbe(ServerProbe.LEASE_EXPIRY_FAILED);
                    }
                });
    }

    /**
     * Renewals are not answered during a large command, and clients send the next one only after an answer. So they get
     * as much time again as the command took. Later commands are not awaited, or leases might never end.
     */
    private boolean awaitsRenewals() {
        ApplyClock clock = server.store().applyClock();
        if (awaitedCommands < 0) {
            awaitedCommands = clock.begun();
            proposeAtNanos = Long.MAX_VALUE;
        }
        if (clock.ended() >= awaitedCommands) {
            proposeAtNanos = Math.min(proposeAtNanos, clock.graceEndNanos());
        }
        return server.timers().now() < proposeAtNanos;
    }

    /**
     * The next leader's time goes on from the last entry, so whatever has passed since would be added to every lease.
     * On standby, leases are ended by the cluster that this one follows.
     */
    private boolean isIdle() {
        StoreView state = server.view();
        return state.leaseCount() > 0
                && state.lease(Lease.STANDBY) == null
                && server.store().idleNanos() > server.limits().leases().idleNanosMax();
    }
}
