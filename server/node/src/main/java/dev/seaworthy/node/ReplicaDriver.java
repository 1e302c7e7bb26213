package dev.seaworthy.node;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaService;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.node.runtime.ApplyTimeSlice;
import dev.seaworthy.node.runtime.MainLoop;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Runs the replica of a {@link RaftNode}, and the service in front of it.
 *
 * @param mayHurry whether the replica's clock may jump ahead, which it must not if leases rely on it
 */
record ReplicaDriver(
        Replica target,
        ReplicaService service,
        Transport transport,
        NodeObserver observer,
        ApplyTimeSlice turns,
        boolean mayHurry)
        implements MainLoop.Driver<Replica> {
    @Override
    public long start(LongSupplier clock) {
        target.start(clock.getAsLong());
        RaftCore core = target.core();
        Configuration members = core.configuration();
        boolean alone = members.outgoing().isEmpty() && members.voters().equals(List.of(core.self()));
        long skippedNanos = 0;
        if (alone && mayHurry && core.nextDeadlineNanos() != Long.MAX_VALUE) {
            // The only voter has no leader to wait for, so its clock skips the first election timeout.
            skippedNanos = Math.max(0, core.nextDeadlineNanos() - clock.getAsLong());
        }
        service.start(target, transport, clock.getAsLong() + skippedNanos);
        return skippedNanos;
    }

    @Override
    public void run(long now) {
        service.run(now, turns);
    }

    @Override
    public long nextDeadlineNanos() {
        return service.nextDeadlineNanos();
    }

    @Override
    public boolean hasHalted() {
        return observer.halt() != null;
    }

    @Override
    public void recordHalt(HaltCode code, String evidence) {
        observer.recordHalt(new NodeHalt(code, evidence));
    }
}
