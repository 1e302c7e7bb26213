package dev.seaworthy.engine.host;

import java.io.IOException;
import java.io.InputStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Does the slow part of {@link StateMachine#restore} on another thread. Until the new state is in place, the replica
 * exchanges messages and writes its log, but does not apply, query or capture the state machine. Not part of the
 * supported API.
 */
@FunctionalInterface
@ApiStatus.Internal
public interface SnapshotLoader {
    /** The last step of a load. Runs at most once, on the replica's thread, while the snapshot is still open. */
    @FunctionalInterface
    interface Installer {
        /** Replaces the state. Throws as {@link StateMachine#restore} does. */
        void install() throws IOException;
    }

    /**
     * Frees the memory of the old state, because two states might not fit. Called on the replica's thread before each
     * load, once per run until it returns true.
     *
     * @param saving whether a snapshot that is being saved still refers to the old state
     * @return whether the load may start
     */
    default boolean freeMemory(boolean saving) {
        return true;
    }

    /**
     * Reads a snapshot. It may change only what the replica's thread does not use during a load, such as a user's state
     * machine.
     *
     * @throws IOException if the bytes cannot be read
     * @throws IllegalArgumentException if they are not a valid snapshot
     */
    Installer load(InputStream in) throws IOException;
}
