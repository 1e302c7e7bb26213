package dev.seaworthy.sim.world;

import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.EvaluationLimits;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.JobRunner;
import dev.seaworthy.engine.group.GroupMemory;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.ApplicationScenarios;
import dev.seaworthy.sim.scenario.Variation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The workers that run the rules of services in one process. A job takes effect at one moment between its submission
 * and its completion, and jobs overtake each other. Not thread safe.
 */
public final class SimEvaluation {
    /** A state machine reports this failure if its call does not return. The job then ends only after a timeout. */
    public static final CallFailure HANG = new CallFailure("", null, CallFailure.Cause.TIMEOUT, "", null);

    /** For how many election timeouts such a call may run. */
    public static final int CALL_TIMEOUTS = 1;

    private static final int SLOW_PERCENT = 1;

    private final World world;
    private final int node;
    private final DrawSequence draws;
    private final EvaluationLimits limits;
    private final GroupMemory memory;
    private final EvaluationPorts.Shared process = EvaluationPorts.Shared.unlimited();
    private boolean hangs;

    /** Creates the workers of a process that starts. */
    public SimEvaluation(World world, int node, int incarnation) {
        this.world = world;
        this.node = node;
        draws = world.draws(RandomStream.EVALUATION, node, incarnation);
        limits = limitsOf(world);
        memory = new GroupMemory(
                ApplicationScenarios.isOfTypedService(world.scenario())
                        ? draws.logUniform(2_000, 2_000_000)
                        : Long.MAX_VALUE);
    }

    /** The limits of all processes of a run. */
    public static EvaluationLimits limitsOf(World world) {
        DrawSequence ofRun = world.draws(RandomStream.EVALUATION, 0, 0);
        EvaluationLimits usual = EvaluationLimits.DEFAULT;
        // A user's outcomes have any size, and small limits would only make its test slow.
        boolean isOwn = ApplicationScenarios.isOfTypedService(world.scenario());
        return new EvaluationLimits(
                isOwn ? (int) ofRun.logUniform(2, 200) : usual.waitingCallsMax(),
                usual.waitingBytesMax(),
                (int) ofRun.logUniform(1, 64),
                (int) ofRun.logUniform(100, 100_000),
                (int) ofRun.logUniform(1, 16),
                isOwn ? (int) ofRun.logUniform(300, 5_000) : usual.partBytesMax());
    }

    /**
     * The ports of one replica.
     *
     * @param onDisk whether its jobs wait for a stalled database
     * @param replica runs a task on the replica's thread, and the replica after it
     */
    public EvaluationPorts portsOf(long groupId, boolean onDisk, Consumer<Runnable> replica) {
        List<Runnable> stuck = new ArrayList<>();
        JobRunner workers = (work, done) -> {
            Runnable job = () -> run(work, () -> replica.accept(done), stuck);
            later(waitNanos(), onDisk ? () -> world.machine(node).database().unlessStalled(job) : job);
        };
        return new EvaluationPorts(workers, failure -> onFailure(failure, stuck), memory, groupId, limits, process);
    }

    /** For how long a job waits for a worker. Like a call that hangs, a long wait holds up the calls of all members. */
    private long waitNanos() {
        if (!world.scenario().replica().has(Variation.SLOW_RULES)
                || world.now() >= world.scenario().healNanos()
                || !draws.percent(SLOW_PERCENT)) {
            return 0;
        }
        long nanos = draws.logUniform(world.timeoutNanos() / 10, 2 * world.timeoutNanos());
        world.disturbances().occurUntil(Disturbances.ALL, world.now() + nanos);
        return nanos;
    }

    private void run(Runnable work, Runnable done, List<Runnable> stuck) {
        hangs = false;
        work.run();
        if (hangs) {
            stuck.add(done);
            // Other commands wait, whichever member has got them.
            world.disturbances().occurUntil(Disturbances.ALL, world.now() + (CALL_TIMEOUTS + 1) * world.timeoutNanos());
        } else {
            later(0, done);
        }
    }

    private void onFailure(CallFailure failure, List<Runnable> stuck) {
        if (failure.equals(HANG)) {
            hangs = true;
        } else if (failure.cause() == CallFailure.Cause.TIMEOUT) {
            stuck.forEach(done -> later(draws.between(0, world.timeoutNanos()), done));
            stuck.clear();
        }
    }

    private void later(long delayNanos, Runnable action) {
        long nanos = draws.logUniform(
                1_000, Math.max(1_000, world.scenario().limits().heartbeatNanos() / 10));
        world.machine(node).tasksOfProcess().accept(delayNanos + nanos, action);
    }
}
