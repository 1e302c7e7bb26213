package dev.seaworthy.engine.host;

/**
 * The listener of a read that also learns when a database begins its query, which may then take any time. Not part of
 * the supported API.
 */
public interface QueryListener extends ReadOutcome.Listener {
    /** Called at most once, before the outcome, on the replica's thread. Must not block. */
    void onQueryStarted();
}
