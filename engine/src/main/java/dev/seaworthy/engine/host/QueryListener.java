package dev.seaworthy.engine.host;

import org.jetbrains.annotations.ApiStatus;

/**
 * The listener of a read that also learns when a database begins its query, which may then take any time. Not part of
 * the supported API.
 */
@ApiStatus.Internal
public interface QueryListener extends ReadOutcome.Listener {
    /** Called at most once, before the outcome, on the replica's thread. Must not block. */
    void onQueryStarted();
}
