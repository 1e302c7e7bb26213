package dev.seaworthy.storage.records;

import dev.seaworthy.engine.core.EntryId;

/**
 * A position in the log.
 *
 * @param entry the entry at this position
 * @param chain the {@linkplain LogChain hash} of the log up to that entry
 */
public record LogPosition(EntryId entry, long chain) {
    public static LogPosition beginning(EntryId base) {
        return new LogPosition(base, LogChain.beginning(base));
    }
}
