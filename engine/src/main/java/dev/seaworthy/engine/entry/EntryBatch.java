package dev.seaworthy.engine.entry;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryKind;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Consecutive entries with their payloads, as carried by a message or a storage batch. Immutable. The core sees it only
 * as {@link Entries}, without the payloads.
 *
 * @param entries in ascending order of index, without gaps
 */
@ApiStatus.Internal
public record EntryBatch(List<LogEntry> entries) implements Entries {
    @Override
    public int count() {
        return entries.size();
    }

    @Override
    public long term(int offset) {
        return entries.get(offset).term();
    }

    @Override
    public EntryKind kind(int offset) {
        return entries.get(offset).kind();
    }

    @Override
    public int bytes(int offset) {
        return entries.get(offset).payload().length;
    }

    @Override
    public Configuration configuration(int offset) {
        return ConfigurationCodec.decode(entries.get(offset).payload());
    }
}
