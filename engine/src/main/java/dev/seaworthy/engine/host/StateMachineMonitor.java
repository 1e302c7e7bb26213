package dev.seaworthy.engine.host;

import org.jetbrains.annotations.ApiStatus;

/**
 * An extension that learns of a replica's calls of its state machine, to time them and to log their failures. A replica
 * has at most one. It decides nothing. Not part of the supported API.
 */
@ApiStatus.Internal
public interface StateMachineMonitor extends ReplicaExtension {
    /** Ignores all calls. */
    StateMachineMonitor NONE = new StateMachineMonitor() {};

    /** What the state machine has done. */
    enum Call {
        /** A step of a command that needs more. */
        PREPARE,
        APPLY,
        QUERY,
        CAPTURE
    }

    @Override
    default void start(ExtensionHost host) {}

    /** A call begins. */
    default void onBegin() {}

    /**
     * That call has returned or thrown.
     *
     * @param index that of the command; 0 for other calls
     */
    default void onEnd(Call call, long index) {}

    /** The replica is about to halt at this command. */
    default void onCommandFailed(long index, byte[] command, Exception failure) {}

    /** Only this query has failed. */
    default void onQueryFailed(byte[] query, Throwable failure) {}

    /** The state could not be captured, so the replica is about to halt. */
    default void onCaptureFailed(RuntimeException failure) {}

    /** A snapshot could not be read or restored. */
    default void onRestoreFailed(Exception failure) {}

    /** Returns the view that another thread is to write in place of this one. */
    default SnapshotView observe(SnapshotView view) {
        return view;
    }
}
