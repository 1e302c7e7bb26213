package dev.seaworthy.engine.host;

import dev.seaworthy.engine.entry.LogEntry;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/** Matches the answers of the log store, which come in order, with the reads that asked for them. Not thread safe. */
final class LogReads {
    private final LogStore store;
    private final ArrayDeque<Consumer<List<LogEntry>>> callbacks = new ArrayDeque<>();

    LogReads(LogStore store) {
        this.store = store;
    }

    /** Requests the entries from {@code firstIndex} to {@code lastIndex}, both inclusive. */
    void read(long firstIndex, long lastIndex, Consumer<List<LogEntry>> callback) {
        callbacks.add(callback);
        store.read(firstIndex, lastIndex);
    }

    /** Completes the oldest read. */
    void onAnswer(List<LogEntry> entries) {
        callbacks.remove().accept(entries);
    }
}
