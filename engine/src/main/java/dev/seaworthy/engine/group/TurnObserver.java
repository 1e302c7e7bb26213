package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.StorageResult;
import java.nio.ByteBuffer;
import java.util.function.ToLongFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * Observes what a host does to one replica. The runtime of a single replica does all this itself, so a
 * {@link dev.seaworthy.engine.host.ReplicaObserver} does not see it. Not part of the supported API.
 */
@ApiStatus.Internal
public interface TurnObserver {
    /** Ignores all events. */
    TurnObserver NONE = new TurnObserver() {};

    /** Returns the log that the replica is to use, which must pass every request on to this one. */
    default LogStore observe(LogStore log) {
        return log;
    }

    /** The replica gets a result for its next turn. */
    default void onStorageResult(StorageResult result) {}

    /** The host asks the replica to change the members of its group. */
    default void onChangeRequested(MembershipChange change) {}

    /** See {@link dev.seaworthy.engine.core.RaftCore#onHostContact}. May also be called between turns. */
    default void onHostContact(ToLongFunction<Member> contactNanos) {}

    /** The replica or one of its extensions sends a frame, which must not be changed. */
    default void onFrameSent(ByteBuffer[] frame) {}

    /** The replica is about to be opened, or to run. */
    default void onTurn() {}

    /** The replica has run without halting, or its opening was postponed. */
    default void onTurnEnded() {}

    /** The replica has halted or stopped, possibly before it was opened. */
    default void onEnded() {}
}
