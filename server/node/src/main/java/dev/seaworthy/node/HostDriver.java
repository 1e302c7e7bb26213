package dev.seaworthy.node;

import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.HostBudget;
import dev.seaworthy.node.runtime.ApplyTimeSlice;
import dev.seaworthy.node.runtime.MainLoop;
import java.util.function.LongSupplier;

/** Runs the groups of a {@link RaftHost}, and times their turns. */
final class HostDriver implements MainLoop.Driver<GroupHost>, HostBudget {
    /** How long one group may apply commands, and again answer queries, before the next one has its turn. */
    private static final long GROUP_TURN_NANOS = 500_000;

    private final GroupHost host;
    private final HostEvents events;
    private final ApplyTimeSlice turns = new ApplyTimeSlice(GROUP_TURN_NANOS);
    private final ApplyTimeSlice run = new ApplyTimeSlice();

    HostDriver(GroupHost host, HostEvents events) {
        this.host = host;
        this.events = events;
    }

    @Override
    public GroupHost target() {
        return host;
    }

    @Override
    public long start(LongSupplier clock) {
        host.start(clock.getAsLong());
        checkFailure();
        return 0;
    }

    @Override
    public void run(long now) {
        host.run(now, this);
        checkFailure();
    }

    private void checkFailure() {
        String failure = host.failure();
        if (failure != null) {
            recordHalt(host.failureCode(), failure);
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return host.nextDeadlineNanos();
    }

    @Override
    public ApplyTimeSlice turns() {
        return turns;
    }

    @Override
    public boolean hasHalted() {
        return events.halt() != null;
    }

    @Override
    public void recordHalt(HaltCode code, String evidence) {
        events.recordHalt(new NodeHalt(code, evidence));
    }

    @Override
    public boolean mayRunGroup(int done) {
        return run.mayApply(done);
    }

    @Override
    public boolean mayApply(int done) {
        return turns.mayApply(done);
    }

    @Override
    public boolean mayAnswer(int done) {
        return turns.mayAnswer(done);
    }
}
