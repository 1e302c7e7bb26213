package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * An extension that keeps part of the state outside the {@link StateMachine} and its snapshots, and works on it in the
 * background. A replica has at most one. Not part of the supported API.
 */
@ApiStatus.Internal
public interface ExternalState extends ReplicaExtension {
    /** The external state of a replica whose state machine holds everything. */
    ExternalState NONE = host -> {};

    /**
     * Starts the work for the next committed entry, if there is any. Repeated in every run until it returns true.
     *
     * @param entries the entry and those after it, as far as they are committed, durable in the log and in memory
     * @return whether the state machine can now apply the entry
     */
    default boolean prepare(LogEntry next, Iterable<LogEntry> entries) {
        return true;
    }

    /** Takes over a query if it is for this state, and later calls the listener once. Returns false otherwise. */
    default boolean query(byte[] query, ReadOutcome.Listener listener) {
        return false;
    }

    /** Whether so many entries wait to be applied that a leader must refuse proposals. */
    default boolean isBacklogged() {
        return false;
    }

    /** Whether recent checkpoints have failed, so that members which need one should get it from another leader. */
    default boolean cannotSendCheckpoints() {
        return false;
    }

    /** Whether this state or its last checkpoint has proved damaged, however long ago. */
    default boolean hasFailedVerification() {
        return false;
    }

    /**
     * Since when this state has been damaged, and waits for its replacement; {@link Long#MAX_VALUE} if it does not. The
     * state machine is not used meanwhile.
     */
    default long abandonedSinceNanos() {
        return Long.MAX_VALUE;
    }

    /** Whether this leader knows that a member, which may be itself, waits for the replacement of its state. */
    default boolean isAbandonedAt(Member member) {
        return false;
    }

    /** Another extension could not read this state. Returns whether it will be replaced, so that no halt is needed. */
    default boolean onReadFailure(Throwable cause) {
        return false;
    }

    /** Verifies the next small part of this state, and then reports whether the pass has more parts. */
    default void scrub(Consumer<Boolean> listener) {
        listener.accept(false);
    }

    /** Since when a call that changes this state has not returned; {@link Long#MAX_VALUE} if there is none. */
    default long busySinceNanos() {
        return Long.MAX_VALUE;
    }

    /** Runs {@code save} when the log may be compacted up to the applied index. */
    default void beforeSnapshot(Runnable save) {
        save.run();
    }

    /** A snapshot up to this index was requested. Until it is saved, no log is kept for members that catch up. */
    default void onSnapshotRequested(long index) {}

    /**
     * Makes this state durable up to the end of a snapshot that the leader has sent.
     *
     * @param senderTerm the term of that leader, which may have ended
     * @param listener gets false if that was abandoned, so that the snapshot must not be installed
     */
    default void catchUp(SnapshotMeta snapshot, long senderTerm, Consumer<Boolean> listener) {
        listener.accept(true);
    }
}
