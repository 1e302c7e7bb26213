package dev.seaworthy.engine.host;

import dev.seaworthy.engine.entry.LogEntry;
import org.jetbrains.annotations.ApiStatus;

/**
 * An extension that follows every entry that is applied. A replica has at most one. An exception counts as one of the
 * state machine. Not part of the supported API.
 */
@ApiStatus.Internal
public interface ApplyListener {
    /** Ignores all entries. */
    ApplyListener NONE = new ApplyListener() {};

    /** The state machine is about to get this entry. Earlier ones may have been replaced by a snapshot. */
    default void beforeApply(LogEntry entry) {}

    /** @param result null if the entry is not a command */
    default void afterApply(LogEntry entry, byte[] result) {}
}
