package dev.seaworthy.engine.evaluation;

/** The threads of one replica's jobs, which may run concurrently and in any order. */
@FunctionalInterface
public interface JobRunner {
    /**
     * Runs {@code work}, which does not throw, on another thread. Then runs {@code done} on the replica's thread, and
     * the replica after it.
     */
    void submit(Runnable work, Runnable done);
}
