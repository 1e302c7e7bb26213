package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.LogModel;
import dev.seaworthy.storage.MemorySlots;
import dev.seaworthy.storage.log.LogWriter;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LevelDbReclaimerTest {
    private static final LevelDbOptions OPTIONS = new LevelDbOptions(512 << 10, 32 << 10, 0);
    private static final int ENTRY_BYTES = 64 << 10;
    private static final int BATCH_ENTRIES = 8;

    /** 40 MiB: several slices, and more than level 1 holds. */
    private static final int FILLED = 640;

    private static final int KEPT = 8;

    @TempDir
    private Path directory;

    private final MemorySlots slots = new MemorySlots();
    private long ioSeq;
    private long lastIndex;

    @BeforeEach
    void create() {
        try (LevelDbStore store = LevelDbStore.create(directory.resolve("log"), OPTIONS)) {
            DurableLogStore.init(store, slots, LogModel.CONFIGURATION);
        }
    }

    @Test
    void spaceOfACompactedPrefixIsFreed() {
        try (DurableLogStore log = open()) {
            fillAndCompact(log);

            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            // Asking for a failure also removes the second names of deleted tables.
            while (log.failure() == null && tableBytes() > (long) FILLED * ENTRY_BYTES / 8) {
                assertTrue(System.nanoTime() < deadline, () -> "the tables still take " + tableBytes() + " bytes");
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        }
        assertLogIsWhole();
    }

    @Test
    void logIsWrittenAndClosedWhileSpaceIsFreed() {
        try (DurableLogStore log = open()) {
            fillAndCompact(log);
            append(log, null);
            append(log, null);
        }
        assertLogIsWhole();
    }

    private DurableLogStore open() {
        return DurableLogStore.open(LevelDbStore.open(directory.resolve("log"), OPTIONS), slots);
    }

    private void fillAndCompact(DurableLogStore log) {
        log.write(new StorageBatch(++ioSeq, new HardState(1, LogModel.member(1), 0, false), 0, null, List.of()));
        while (lastIndex < FILLED) {
            append(log, null);
        }
        append(log, new LogStart(LogModel.snapshot(FILLED, 1, 0), new EntryId(1, FILLED - KEPT)));
        for (int deleted = 0; deleted < FILLED; deleted += LogWriter.DELETES_PER_BATCH) {
            log.write(new StorageBatch(++ioSeq, null, 0, null, entries(++lastIndex, lastIndex)));
        }
    }

    private void append(DurableLogStore log, LogStart start) {
        log.write(new StorageBatch(++ioSeq, null, 0, start, entries(lastIndex + 1, lastIndex + BATCH_ENTRIES)));
        lastIndex += BATCH_ENTRIES;
    }

    private static List<LogEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index -> new LogEntry(index, 1, EntryKind.COMMAND, new byte[ENTRY_BYTES]))
                .toList();
    }

    private void assertLogIsWhole() {
        try (DurableLogStore log = open()) {
            assertEquals("clean", log.verdict().word());
            LogModel.assertEqual(entries(FILLED - KEPT + 1, lastIndex), log.read(FILLED - KEPT + 1, lastIndex));
        }
    }

    private long tableBytes() {
        return Stream.of(directory.resolve("log").toFile().listFiles())
                .filter(file -> file.getName().contains(".sst"))
                .mapToLong(File::length)
                .sum();
    }
}
