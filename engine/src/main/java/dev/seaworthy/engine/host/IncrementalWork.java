package dev.seaworthy.engine.host;

import org.jetbrains.annotations.ApiStatus;

/**
 * Implemented by a {@link StateMachine} that divides long work into steps, between which the replica sends heartbeats
 * and answers reads. Steps never change what queries, snapshots or digests show, so replicas need not agree on their
 * number, and a host may leave them out. Called on the replica's thread. An exception halts the replica.
 *
 * <p>Not part of the supported API.
 */
@ApiStatus.Internal
public interface IncrementalWork {
    /** The work of a state machine that does everything in {@link StateMachine#apply}. */
    IncrementalWork NONE = new IncrementalWork() {};

    /** Returns the state machine itself if it works in steps, otherwise {@link #NONE}. */
    static IncrementalWork of(StateMachine machine) {
        return machine instanceof IncrementalWork work ? work : NONE;
    }

    /**
     * Does one bounded step of the next committed command. The replica repeats the call until it returns true, and then
     * calls {@link StateMachine#apply} with the same arguments. Queries, snapshots and cleanup may come in between. A
     * restore abandons the command.
     *
     * @param command must not be changed
     * @return whether applying the command will now take little time
     */
    default boolean prepare(long index, long timeNanos, byte[] command) {
        return true;
    }

    /** Whether earlier commands have left work for {@link #cleanUp}. */
    default boolean needsCleanup() {
        return false;
    }

    /** Does one bounded step of that work. The replica calls it once per run while it is needed. */
    default void cleanUp() {}

    /** Returns the loader for snapshots that the leader sends, or null if they are restored on the replica's thread. */
    default SnapshotLoader snapshotLoader() {
        return null;
    }
}
