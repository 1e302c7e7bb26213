package dev.seaworthy.engine.host;

import java.io.IOException;
import java.io.InputStream;

/**
 * The application that the log drives. Its state must be a deterministic function of the commands applied so far: no
 * clock, no randomness, no outside state.
 *
 * <p>Called by one thread at a time, and each call sees the effects of the earlier ones. That is the replica's thread,
 * with the exceptions that {@link #restoresInBackground} lists. The views it returns are written on another thread.
 */
public interface StateMachine {
    /**
     * Applies a committed command. If this throws, the replica halts, and so does every other replica that reaches the
     * entry. An invalid command should therefore get a result that says so.
     *
     * @param index the command's index in the log, larger than in any earlier call
     * @param timeNanos cluster time at which the command was appended, never less than in an earlier call; the only
     *     clock that a state machine may use
     * @param command the proposer's bytes; a copy that the state machine may keep or change, unless it
     *     {@linkplain #sharesArrays shares arrays}
     * @return the result for the proposer, equal on every replica; may be empty, but null counts as a failure. It is
     *     copied, so that the array may be used again, unless the state machine shares arrays
     */
    byte[] apply(long index, long timeNanos, byte[] command);

    /**
     * Answers a query without changing the state. If this throws an exception or overflows the stack, only that query
     * fails. The arrays are copied as in {@link #apply}.
     *
     * @return the answer; null fails the query
     */
    byte[] query(byte[] query);

    /**
     * Captures the whole state. This should be fast, because the replica waits for it. Commands are applied while the
     * view is being written, so the view must not share mutable data with the state machine. If this throws, or if the
     * view throws anything other than an exception from its output stream, the replica halts.
     */
    SnapshotView snapshot();

    /**
     * Replaces the whole state with that of a snapshot. If that takes long, override {@link #restoresInBackground}.
     *
     * @param in the bytes that a {@link SnapshotView} of the same kind of state machine wrote
     * @throws IOException if they cannot be read
     * @throws IllegalArgumentException if they are not a valid snapshot of this state machine; the state is then
     *     unchanged
     */
    void restore(InputStream in) throws IOException;

    /**
     * Index of the last command that the state reflects when a replica starts with it. Only a state machine that
     * persists its state needs to override this; any other starts empty, and the replica restores it from the newest
     * snapshot and the entries after that.
     *
     * <p>A persistent state must not be ahead of the log: after a power failure, the log can lack entries that were
     * applied before they were durable on this node, and a replica refuses to start with a state machine that has
     * applied them. After {@link #restore}, the index must not exceed that of the snapshot.
     */
    default long lastApplied() {
        return 0;
    }

    /**
     * Whether the replica may hand over its own arrays and keep those that it gets, instead of copying them. Return
     * true to save the copies, but only if this state machine never changes an array that it was given or has returned:
     * the replicas would silently diverge.
     */
    default boolean sharesArrays() {
        return false;
    }

    /**
     * Whether a running member may {@link #restore} its leader's snapshot on another thread. It then goes on voting and
     * storing entries, but calls no other method until that has ended. By default it uses the replica's thread, and
     * does not count towards the quorum meanwhile. A host of many groups always uses another thread.
     */
    default boolean restoresInBackground() {
        return false;
    }
}
