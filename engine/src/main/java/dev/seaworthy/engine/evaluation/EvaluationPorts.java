package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.group.GroupMemory;
import dev.seaworthy.engine.session.StateDigest;
import java.util.function.BooleanSupplier;

/**
 * What one replica needs to evaluate calls.
 *
 * @param workers one job that never ends must not hold up the others
 * @param memory the budget of its process for the outcomes that are not applied yet
 * @param groupId its key in that budget
 */
public record EvaluationPorts(
        JobRunner workers,
        EvaluationListener listener,
        GroupMemory memory,
        long groupId,
        EvaluationLimits limits,
        Shared process) {
    /**
     * What all replicas of a process share.
     *
     * @param isDiskLow see {@link Headroom#isDiskLow}; must not block
     * @param randomKey the secret from which the random values of calls are derived
     */
    public record Shared(StateBudget budget, BooleanSupplier isDiskLow, StateDigest randomKey) {
        /** One whose state may grow without a limit, and whose random values are no secret. */
        public static Shared unlimited() {
            return new Shared(new StateBudget(Long.MAX_VALUE), () -> false, new StateDigest(0, 0));
        }
    }

    /** The budget of a member, which gives about half of it to its only group. */
    private static final long MEMBER_BYTES = 64L << 20;

    /** For the only replica of a process. */
    public static EvaluationPorts ofMember(
            JobRunner workers, EvaluationListener listener, EvaluationLimits limits, Shared process) {
        return new EvaluationPorts(workers, listener, new GroupMemory(MEMBER_BYTES), 0, limits, process);
    }

    /** The same with an {@linkplain Shared#unlimited unlimited} process. */
    public static EvaluationPorts ofMember(JobRunner workers, EvaluationListener listener, EvaluationLimits limits) {
        return ofMember(workers, listener, limits, Shared.unlimited());
    }

    /** A copy with other workers. */
    public EvaluationPorts withWorkers(JobRunner other) {
        return new EvaluationPorts(other, listener, memory, groupId, limits, process);
    }
}
