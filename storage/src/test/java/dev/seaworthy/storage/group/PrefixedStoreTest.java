package dev.seaworthy.storage.group;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrefixedStoreTest {
    private static final int ENTRY_BYTES = 64 << 10;
    private static final int ENTRIES = 320;

    @TempDir
    private Path directory;

    @Test
    void spaceOfOneLogsDeletedEntriesIsFreedInTheSharedStore() {
        LevelDbOptions options = new LevelDbOptions(512 << 10, 32 << 10, 0);
        try (LevelDbStore shared = LevelDbStore.create(directory.resolve("log"), options)) {
            PrefixedStore log = new PrefixedStore(shared, new byte[] {'g', 7}, batch -> shared.write(batch, false));
            WriteBatch deletions = new WriteBatch();
            for (long index = 1; index <= ENTRIES; index++) {
                log.write(new WriteBatch().put(KeyLayout.entryKey(index), new byte[ENTRY_BYTES]), false);
                deletions.delete(KeyLayout.entryKey(index - 1));
            }
            log.write(deletions, false);
            log.reclaimEntriesBefore(KeyLayout.entryKey(ENTRIES));

            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            // Asking for a failure also removes the second names of deleted tables.
            while (shared.failure() == null && tableBytes() > (long) ENTRIES * ENTRY_BYTES / 8) {
                assertTrue(System.nanoTime() < deadline, () -> "the tables still take " + tableBytes() + " bytes");
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
            assertNotNull(log.get(KeyLayout.entryKey(ENTRIES)));
        }
    }

    private long tableBytes() {
        return Stream.of(directory.resolve("log").toFile().listFiles())
                .filter(file -> file.getName().contains(".sst"))
                .mapToLong(File::length)
                .sum();
    }
}
