package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Deterministic logic that runs inside a replica's loop, whatever runtime drives that. Called on the replica's thread.
 * Not part of the supported API.
 */
@ApiStatus.Internal
public interface ReplicaExtension {
    /** The first of these extensions that has this type. */
    static <T> Optional<T> find(List<ReplicaExtension> extensions, Class<T> type) {
        return extensions.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Called once, before all other methods. */
    void start(ExtensionHost host);

    /**
     * Receives what another member has {@linkplain ExtensionHost#send sent} in this replica's current term.
     *
     * @throws IOException if the body is malformed; the message then counts as lost
     */
    default void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {}

    /** Whether a command is a step towards free disk space, and so is accepted when a quorum of the disks is full. */
    default boolean freesSpace(byte[] command) {
        return false;
    }

    /** Called at the end of every run of the replica, until it halts. */
    default void afterRun() {}

    /** The latest time for the next run, in nanoseconds on the replica's clock; {@link Long#MAX_VALUE} for never. */
    default long nextDeadlineNanos() {
        return Long.MAX_VALUE;
    }

    /** Ends all pending work, because the replica has halted or will not run again. May be repeated. */
    default void stop() {}
}
