package dev.seaworthy.storage.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Records everything that a storage reports, as text and in order. */
final class RecordedCompletions implements StorageCompletions {
    private static final long PATIENCE_SECONDS = 60;

    private final LinkedBlockingQueue<String> lines = new LinkedBlockingQueue<>();
    /** The last saved snapshot; null if there is none. */
    volatile SnapshotMeta saved;

    /** The next report; fails if there is none. */
    String next() throws InterruptedException {
        String line = lines.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (line == null) {
            throw new AssertionError("nothing was told for " + PATIENCE_SECONDS + " s");
        }
        return line;
    }

    /** Fails unless these are the next reports. */
    void expect(String... expected) throws InterruptedException {
        for (String line : expected) {
            assertEquals(line, next());
        }
    }

    /** Waits for this report and skips all earlier ones. */
    void await(String line) throws InterruptedException {
        String told = next();
        while (!told.equals(line)) {
            if (told.startsWith("failed: ")) {
                throw new AssertionError(told);
            }
            told = next();
        }
    }

    /** Fails if there is a report that has not been read yet. */
    void expectNothing() {
        assertNull(lines.peek());
    }

    @Override
    public void persisted(long ioSeq) {
        lines.add("persisted " + ioSeq);
    }

    @Override
    public void entriesRead(List<LogEntry> entries) {
        lines.add(
                entries.isEmpty()
                        ? "read nothing"
                        : "read " + entries.get(0).index() + " to "
                                + entries.get(entries.size() - 1).index());
    }

    @Override
    public void chunkRead(byte[] content) {
        lines.add("piece of " + content.length);
    }

    @Override
    public void snapshotSaved(SnapshotMeta snapshot) {
        saved = snapshot;
        lines.add("saved " + snapshot.last().index());
    }

    @Override
    public void snapshotReceived(SnapshotMeta snapshot, boolean sound) {
        lines.add("received " + snapshot.last().index() + (sound ? " sound" : " unsound"));
    }

    @Override
    public void snapshotLoaded() {}

    @Override
    public void snapshotCancelled() {
        lines.add("cancelled");
    }

    @Override
    public void diskCondition(DiskCondition condition) {
        lines.add(condition.name());
    }

    @Override
    public void storageFailed(String evidence) {
        lines.add("failed: " + evidence);
    }

    @Override
    public void stateMachineFailed(String evidence) {
        lines.add("state machine failed: " + evidence);
    }
}
