package dev.seaworthy.server.leader;

import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Executes tasks on this member, if it leads. */
@FunctionalInterface
public interface TaskExecutor {
    /**
     * Executes a task once.
     *
     * @param term the only term in which a command may enter the log
     * @param abandoned whether the caller has given up, so that a command need not be executed any more
     * @param listener called once, possibly at once; with {@link Cause#NO_LEADER} if the task may be tried again
     */
    void execute(LeaderTask task, long term, BooleanSupplier abandoned, Consumer<Outcome<byte[]>> listener);

    /** The same for a caller that does not give up. */
    default void execute(LeaderTask task, long term, Consumer<Outcome<byte[]>> listener) {
        execute(task, term, () -> false, listener);
    }
}
