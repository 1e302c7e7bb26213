package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.group.GroupMemory;

/**
 * What one replica needs to evaluate calls.
 *
 * @param workers one job that never ends must not hold up the others
 * @param memory the budget of its process for the outcomes that are not applied yet
 * @param groupId its key in that budget
 */
public record EvaluationPorts(
        JobRunner workers, EvaluationListener listener, GroupMemory memory, long groupId, EvaluationLimits limits) {
    /** The budget of a member, which gives about half of it to its only group. */
    private static final long MEMBER_BYTES = 64L << 20;

    /** For the only replica of a process. */
    public static EvaluationPorts ofMember(JobRunner workers, EvaluationListener listener, EvaluationLimits limits) {
        return new EvaluationPorts(workers, listener, new GroupMemory(MEMBER_BYTES), 0, limits);
    }

    /** A copy with other workers. */
    public EvaluationPorts withWorkers(JobRunner other) {
        return new EvaluationPorts(other, listener, memory, groupId, limits);
    }
}
