package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.EntryBatch;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A log store in memory. Batches become durable when a test calls {@link #sync}, and only durable ones survive a
 * restart. Reads complete when a test calls {@link #answer}.
 */
final class MemoryDisk implements LogStore {
    private record Question(long firstIndex, long lastIndex) {}

    /** Every batch ever submitted, in order. */
    final List<StorageBatch> batches = new ArrayList<>();

    final MemorySnapshots snapshots = new MemorySnapshots();
    /** How many of the newest entries a start loads. */
    int loadedMax = Integer.MAX_VALUE;

    private final ArrayDeque<Question> questions = new ArrayDeque<>();
    private final List<LogEntry> entries = new ArrayList<>();
    private HardState hardState = HardState.INITIAL;
    private LogStart start;
    private int synced;

    boolean headroom = true;

    @Override
    public boolean hasHeadroom() {
        return headroom;
    }

    @Override
    public void submit(StorageBatch batch) {
        batches.add(batch);
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        questions.add(new Question(firstIndex, lastIndex));
    }

    /** Makes all submitted batches durable and reports this to the replica, if there are any new ones. */
    void sync(Replica replica) {
        if (synced == batches.size()) {
            return;
        }
        while (synced < batches.size()) {
            write(batches.get(synced++));
        }
        replica.persisted(batches.get(synced - 1).ioSeq());
    }

    /** Number of reads that have not been answered. */
    int questions() {
        return questions.size();
    }

    /** Answers the oldest read. */
    void answer(Replica replica) {
        Question question = questions.remove();
        replica.entriesRead(entries.stream()
                .filter(entry -> entry.index() >= question.firstIndex() && entry.index() <= question.lastIndex())
                .toList());
    }

    LogStart start() {
        return start;
    }

    Restored restored(Configuration configuration) {
        int unloaded = Math.max(0, entries.size() - loadedMax);
        return new Restored(
                configuration,
                hardState,
                start,
                List.copyOf(entries.subList(unloaded, entries.size())),
                new EntryBatch(List.copyOf(entries.subList(0, unloaded))));
    }

    private void write(StorageBatch batch) {
        if (batch.hardState() != null) {
            hardState = batch.hardState();
        }
        if (batch.truncateFrom() > 0) {
            entries.removeIf(entry -> entry.index() >= batch.truncateFrom());
        }
        if (batch.start() != null) {
            start = batch.start();
            entries.removeIf(entry -> entry.index() <= start.base().index());
        }
        for (LogEntry entry : batch.entries()) {
            long expected = (start == null ? 0 : start.base().index()) + entries.size() + 1;
            if (entry.index() != expected) {
                throw new IllegalStateException("entry " + entry.index() + " where " + expected + " must follow");
            }
            entries.add(entry);
        }
    }
}
