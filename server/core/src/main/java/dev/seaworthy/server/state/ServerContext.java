package dev.seaworthy.server.state;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.Scope;
import dev.seaworthy.server.call.ScopeRegistry;
import dev.seaworthy.server.call.Timers;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.server.port.ServerOptions;
import dev.seaworthy.server.port.ServerPorts;

/** What all parts of a started core share. */
public record ServerContext(
        Replica replica,
        ServedStore store,
        Timers timers,
        ScopeRegistry scopes,
        ServerOptions options,
        ServerPorts ports) {
    /** Background tasks run after so many retry pauses. */
    private static final int TASK_PAUSES = 4;

    public ServerLimits limits() {
        return options.limits();
    }

    public ServerObserver observer() {
        return ports.observer();
    }

    /** The consensus core, for inspection. */
    public RaftCore raft() {
        return replica.core();
    }

    /** The store after the last command applied. */
    public StoreView view() {
        return store.view();
    }

    public long nodeId() {
        return raft().self().nodeId();
    }

    public boolean isLeader() {
        return raft().role() == RoleName.LEADER;
    }

    /** Whether this member leads, and in this term. */
    public boolean leads(long term) {
        return isLeader() && raft().term() == term;
    }

    /** A new leader, or one that applies slowly, may know less than the member that has admitted a call. */
    public boolean isCurrentLeader() {
        long commitIndex = raft().commitIndex();
        return replica.appliedIndex() >= commitIndex && leads(raft().termAt(commitIndex));
    }

    /** Whether this member knows a leader, which may be itself. */
    public boolean hasLeader() {
        return raft().leaderId() != HardState.NOBODY;
    }

    /** Whether it also applies what that leader commits, which is what clients mean when they require a leader. */
    public boolean followsLeader() {
        return hasLeader() && !replica.isStalled();
    }

    /** Whether the store exceeds its quota, so that nothing may be added. */
    public boolean isStoreFull() {
        return view().footprint() > limits().storeBytesMax();
    }

    /** The interval of background tasks, in nanoseconds. */
    public long taskIntervalNanos() {
        return TASK_PAUSES * limits().calls().pauseNanos();
    }

    /** A successful outcome that reflects the current state. */
    public <R> Outcome.Done<R> done(R value) {
        return new Outcome.Done<>(value, view().revision(), replica.appliedIndex());
    }

    /** Runs a step of a call. A request that an adapter should have rejected must not halt one member after another. */
    public void guard(ActiveCall<?> call, Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException invalid) {
            observer().onBug(invalid);
            call.end(new Outcome.Unknown<>(Cause.INTERNAL_ERROR));
        }
    }

    /** Runs an attempt after a pause. Returns false, and does nothing, if that would be too late for the scope. */
    public boolean retryLater(Scope scope, Runnable attempt) {
        long atNanos = timers.now() + limits().calls().pauseNanos();
        if (atNanos >= scope.lastRetryNanos()) {
            return false;
        }
        timers.scheduleAt(atNanos, () -> {
            // After a pause of the process, the deadline may be overdue too. Its timer then ends the work.
            if (timers.now() < scope.deadlineNanos()) {
                attempt.run();
            }
        });
        return true;
    }
}
