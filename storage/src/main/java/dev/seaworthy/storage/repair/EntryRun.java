package dev.seaworthy.storage.repair;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Consecutive entries of one log.
 *
 * @param base the entry before the first one
 * @param last the base, if there are none
 * @param reader gives some of them from an index on, and throws {@code StoreException} if that fails
 */
public record EntryRun(EntryId base, EntryId last, LongFunction<List<LogEntry>> reader) {
    /** Passes on the commands among them, in batches, because all may exceed the heap. */
    public <E extends Exception> void forEachBatch(CommandSink<E> sink) throws E {
        for (long next = base.index() + 1; next <= last.index(); ) {
            List<LogEntry> entries = reader.apply(next);
            sink.accept(entries.stream()
                    .filter(it -> it.kind() == EntryKind.COMMAND)
                    .toList());
            next += entries.size();
        }
    }

    public interface CommandSink<E extends Exception> {
        void accept(List<LogEntry> commands) throws E;
    }

    String describe() {
        return "the log from entry " + (base.index() + 1) + " to entry " + last.index();
    }
}
