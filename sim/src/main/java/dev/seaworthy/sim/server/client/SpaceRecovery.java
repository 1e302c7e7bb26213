package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.oracle.CallFormatter;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The manual's procedure for a quorum of full disks: delete keys, compact, and take a snapshot on each member. It
 * checks that the lack of space raises the alarm, and blocks none of these.
 */
final class SpaceRecovery {

    private final OperatorSession session;
    private final Environment world;
    private long stepNanos;

    SpaceRecovery(OperatorSession session) {
        this.session = session;
        world = session.world();
        stepNanos = world.now();
    }

    void awaitAlarm() {
        session.call(1, new MaintenanceRequest.Alarm(false), outcome -> {
            boolean lacksSpace = world.faults().suffers(1, FaultKind.LOW_SPACE::equals);
            if (outcome instanceof Outcome.Done<MaintenanceRequest.Alarms> done
                    && done.value().noSpace()) {
                stepNanos = world.now();
                delete();
            } else if (lacksSpace && excuse() == null && isOverdue()) {
                world.report("Operator", "NO_ALARM", "the disk of n1 is full, but it raises no alarm");
            } else {
                stepNanos = lacksSpace ? stepNanos : world.now();
                session.later(this::awaitAlarm);
            }
        });
    }

    private void delete() {
        repeat(
                0,
                new KvRequest.Write(new DeleteRange(KeyRange.prefix(new byte[] {'k'}), false)),
                outcome -> outcome.cause() == null,
                outcome -> compact((Outcome.Done<KvReply>) outcome));
    }

    private void compact(Outcome.Done<KvReply> deleted) {
        repeat(
                0,
                new KvRequest.CompactAt(deleted.revision()),
                outcome -> outcome.cause() == null || outcome.cause() == Cause.COMPACTED,
                outcome -> snapshot(1, deleted.index()));
    }

    private void snapshot(int node, long index) {
        if (node > runningVoters()) {
            session.operation().end("space is freed");
            world.faults().endAll(FaultKind.LOW_SPACE::equals);
            return;
        }
        repeat(
                node,
                new MaintenanceRequest.TakeSnapshot(),
                // A full member receives no snapshot, so it may never get the deletion.
                outcome -> outcome instanceof Outcome.Done<Long> done
                        && (done.value() >= index || world.needsSnapshot(node)),
                outcome -> snapshot(node + 1, index));
    }

    /** @param node 0 for any voter */
    private <R> void repeat(int node, Request<R> request, Predicate<Outcome<R>> succeeded, Consumer<Outcome<R>> next) {
        int target = node == 0 ? 1 + session.operation().draws.below(runningVoters()) : node;
        long sentNanos = world.now();
        session.call(target, request, outcome -> {
            if (node == 0 && world.needsSnapshot(target)) {
                // It cannot apply the write, and so cannot confirm it. The manual says to ask another member.
                stepNanos += world.now() - sentNanos;
            }
            boolean judged = world.judges(Check.SPACE_CAN_BE_FREED, excuse());
            if (succeeded.test(outcome)) {
                stepNanos = world.now();
                next.accept(outcome);
            } else if (judged && isOverdue()) {
                world.report(
                        "Operator",
                        "REMEDY_BLOCKED",
                        "the disks are full, and '",
                        CallFormatter.of(request),
                        "' keeps failing: ",
                        CallFormatter.of(outcome));
            } else {
                session.later(() -> repeat(node, request, succeeded, next));
            }
        });
    }

    private int runningVoters() {
        int voters = world.scenario().voters();
        return voters > 1 && world.server(voters) == null ? voters - 1 : voters;
    }

    private boolean isOverdue() {
        return world.now() - stepNanos > session.operation().units(TimeBound.REMEDY.units());
    }

    private String excuse() {
        if (!world.scenario().faults().stream().allMatch(this::isExpected)
                || world.spec().memberPpm() > 0
                || !IntStream.rangeClosed(1, world.scenario().voters()).allMatch(world::isMember)) {
            return "there are other faults or changes";
        }
        // Only a log with a queue can use the reserve.
        return world.spec().hasAmpleCapacity() && world.scenario().disk().mergeBytesMax() != null
                ? null
                : "a queue or a budget may be exhausted";
    }

    /** Whether a fault is a lack of space, or the lasting loss of the last voter. */
    private boolean isExpected(Fault fault) {
        return fault.kind() == FaultKind.LOW_SPACE
                || fault.kind() == FaultKind.CRASH
                        && fault.node() == world.scenario().voters()
                        && fault.node() > 2
                        && fault.forNanos() >= world.scenario().healNanos();
    }
}
