package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.sim.scenario.FailureSignature;
import java.util.List;

/** The members or hosts of a run, by their nodes: what an operator can do with them, and what is true of them. */
public interface Processes {
    /** What the probes would answer, without a read; null if the process is down, paused or halted. */
    ProcessHealth health(int node);

    /** For a process that has passed those, makes the further checks that the manual asks for. May never call back. */
    void confirmReadiness(int node, Runnable passed);

    /** Stops the process in an orderly way, and starts the newest release after this time. */
    void restart(int node, long downNanos);

    /** One for each group. The members of the first are all processes. */
    List<ServiceModel> groups();

    /** When the process last heard from another; now if it needs none. */
    long heardNanos(int node);

    /** Whether its log waits for a write. */
    boolean isWriting(int node);

    /**
     * Whether it must be ready now.
     *
     * @param wasReady whether it has been ready since its last fault, so that its start is over
     */
    boolean mustServe(int node, boolean wasReady);

    /** Whether it is a learner, and has applied the command that asks for its promotion. */
    default boolean awaitsPromotion(int node) {
        return false;
    }

    /** Whether this cause of later harm is reported. */
    boolean judgesCause(FailureSignature cause);
}
