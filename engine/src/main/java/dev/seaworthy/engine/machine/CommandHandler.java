package dev.seaworthy.engine.machine;

/**
 * The logic of a replicated state machine. Implement {@link InMemoryStateMachine} or {@link DurableStateMachine}, which
 * also say on which threads it is called.
 *
 * <p>State, results, timers and events must be a deterministic function of the commands and their
 * {@linkplain CommandContext contexts}: no other clock, no randomness, no outside state.
 */
public interface CommandHandler {
    /**
     * Applies a committed command.
     *
     * @param command the proposer's bytes
     * @return the result for the proposer; may be empty, but not null
     * @throws Exception halts this member, and every other one at which the command fails, too. An invalid command
     *     should therefore get a result that says so
     */
    byte[] apply(CommandContext context, byte[] command) throws Exception;

    /**
     * Handles a timer that was {@linkplain CommandContext#schedule scheduled} and is due. Every member calls this once,
     * at the same position in the log.
     *
     * @throws Exception halts the member, as in {@link #apply}
     */
    default void onTimer(CommandContext context, String timerId) throws Exception {
        throw new IllegalStateException(
                getClass().getName() + " has scheduled the timer " + timerId + ": override onTimer to handle it");
    }

    /**
     * Answers a query without changing the state.
     *
     * @return the answer; may be empty, but not null
     * @throws Exception fails only this query
     */
    byte[] query(byte[] query) throws Exception;

    /**
     * The newest version of commands and behavior that this code supports: a constant of at least 1. The code must
     * support all earlier versions, too. The {@linkplain CommandContext#clusterVersion cluster's version} follows once
     * all members support it, and from then on a member with older code halts.
     */
    default int version() {
        return 1;
    }

    /**
     * Whether the leader {@linkplain CommandContext#stamp stamps} its entries with the term and the wall clock.
     * Releases before 0.5.0 skip such entries, so an existing cluster must begin with them in a new {@link #version}.
     *
     * <p>Called on the replica's thread, also during the calls of other threads, and after a database was closed. Must
     * neither block nor throw.
     */
    default boolean usesStamps(int clusterVersion) {
        return false;
    }

    /**
     * The {@link LeaderStamp#schema} of the leader's next stamp: a description of this code's formats, of at most 256
     * KiB, or "" if the state already has it. A replica in memory takes a snapshot after an entry with a schema, so
     * that {@code restore} can refuse incompatible code at the next start. Called like {@link #usesStamps}.
     */
    default String stampSchema(int clusterVersion) {
        return "";
    }
}
