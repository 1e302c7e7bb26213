package dev.seaworthy.storage.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.StorageResult;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Records everything that a storage reports, as text and in order. */
final class RecordedCompletions implements ReplicaInbox {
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
    public void add(Consumer<Replica> input) {
        if (!(input instanceof StorageResult.SnapshotLoaded)) {
            lines.add(lineOf(input));
        }
    }

    private String lineOf(Consumer<Replica> input) {
        if (input instanceof StorageResult.Persisted it) {
            return "persisted " + it.ioSeq();
        }
        if (input instanceof StorageResult.EntriesRead it) {
            List<LogEntry> entries = it.entries();
            return entries.isEmpty()
                    ? "read nothing"
                    : "read " + entries.get(0).index() + " to "
                            + entries.get(entries.size() - 1).index();
        }
        if (input instanceof StorageResult.ChunkRead it) {
            return "piece of " + it.content().length;
        }
        if (input instanceof StorageResult.SnapshotSaved it) {
            saved = it.snapshot();
            return "saved " + saved.last().index();
        }
        if (input instanceof StorageResult.SnapshotReceived it) {
            return "received " + it.snapshot().last().index() + (it.sound() ? " sound" : " unsound");
        }
        if (input instanceof StorageResult.ConditionChanged it) {
            return it.condition().name();
        }
        if (input instanceof StorageResult.StateMachineFailed it) {
            return "state machine failed: " + it.what() + ": " + it.cause();
        }
        return input instanceof StorageResult.Failed it ? "failed: " + it.evidence() : "cancelled";
    }
}
