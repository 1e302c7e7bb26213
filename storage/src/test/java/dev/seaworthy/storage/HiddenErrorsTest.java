package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Errors that LevelDB does not report. A directory that has the name of LevelDB's next table keeps the table from being
 * written; LevelDB tries again with the next number.
 */
@Timeout(120)
@Tag("slow")
class HiddenErrorsTest {
    private static final LevelDbOptions SMALL = new LevelDbOptions(64 << 10, 4 << 10, 1 << 20);
    private static final int VALUE_BYTES = 4000;
    private static final int TABLES = 100;
    private static final String REASON = OS.WINDOWS.isCurrentOs() ? "IO error" : ".sst: Is a directory";

    @TempDir
    private Path root;

    @Test
    void aTableThatCannotBeWrittenEndsTheStoreWithItsReason() throws Exception {
        Path data = root.resolve("data");
        LevelDbStore store = LevelDbStore.create(data, SMALL);
        List<Path> obstacles = obstruct(data);
        AtomicInteger written = new AtomicInteger();
        Thread writer = writer(store, written);
        StoreException failure = awaitFailure(store);
        assertTrue(failure.getMessage().contains(REASON), failure.getMessage());
        assertTrue(failure.getMessage().contains("look at the disk"), failure.getMessage());
        // The last write may wait in LevelDB until the table can be written.
        for (Path obstacle : obstacles) {
            Files.delete(obstacle);
        }
        writer.join();
        assertThrows(StoreException.class, () -> write(store, 0), "nothing is written after a failure");
        store.close();
        assertHolds(data, written.get());
    }

    /** LevelDB forgets what happened to the first of two log files if it can read the second, and deletes both. */
    @Test
    void aLogFileThatCannotBecomeATableIsNotLostWhenTheStoreIsOpened() throws Exception {
        Path killed = root.resolve("killed");
        int written = leaveTwoLogFiles(killed);
        Path trial = root.resolve("trial");
        Directories.copy(killed, trial, file -> true);
        LevelDbStore.open(trial, SMALL).close();
        Matcher first =
                Pattern.compile("Level-0 table #(\\d+): started").matcher(Files.readString(trial.resolve("LOG")));
        assertTrue(first.find());
        Path obstacle = Files.createDirectory(table(killed, Integer.parseInt(first.group(1))));
        String message = assertThrows(StoreException.class, () -> LevelDbStore.open(killed, SMALL))
                .getMessage();
        assertTrue(message.contains(REASON), message);
        Files.delete(obstacle);
        assertHolds(killed, written);
    }

    /** Copies the files of a store that cannot write tables, as a killed process would leave them. */
    private int leaveTwoLogFiles(Path killed) throws Exception {
        Path data = root.resolve("data");
        LevelDbStore store = LevelDbStore.create(data, SMALL);
        List<Path> obstacles = obstruct(data);
        AtomicInteger written = new AtomicInteger();
        Thread writer = writer(store, written);
        while (count(data, ".log") < 2) {
            Thread.onSpinWait();
        }
        awaitFailure(store);
        int acknowledged = written.get();
        Files.createDirectory(killed);
        try (Stream<Path> files = Files.list(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, killed.resolve(file.getFileName()));
            }
        }
        for (Path obstacle : obstacles) {
            Files.delete(obstacle);
        }
        writer.join();
        store.close();
        return acknowledged;
    }

    private static long count(Path data, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(file -> file.toString().endsWith(suffix)).count();
        }
    }

    private static List<Path> obstruct(Path data) throws IOException {
        List<Path> obstacles = Stream.iterate(4, number -> number + 1)
                .limit(TABLES)
                .map(number -> table(data, number))
                .toList();
        for (Path obstacle : obstacles) {
            Files.createDirectory(obstacle);
        }
        return obstacles;
    }

    private static Path table(Path data, int number) {
        return data.resolve(String.format(Locale.ROOT, "%06d.sst", number));
    }

    /** Writes until the store fails, and counts what was acknowledged. */
    private static Thread writer(LevelDbStore store, AtomicInteger written) {
        Thread writer = new Thread(() -> {
            try {
                while (true) {
                    write(store, written.get());
                    written.incrementAndGet();
                }
            } catch (StoreException e) {
                // The test reads the reason.
            }
        });
        writer.setDaemon(true);
        writer.start();
        return writer;
    }

    private static StoreException awaitFailure(LevelDbStore store) {
        StoreException failure = store.failure();
        while (failure == null) {
            Thread.onSpinWait();
            failure = store.failure();
        }
        return failure;
    }

    private static void write(LevelDbStore store, int number) {
        store.write(new WriteBatch().put(key(number), value(number)), true);
    }

    private static void assertHolds(Path data, int written) {
        assertTrue(written > 0);
        try (LevelDbStore store = LevelDbStore.open(data, SMALL)) {
            for (int i = 0; i < written; i++) {
                assertArrayEquals(value(i), store.get(key(i)), "value " + i + " of " + written);
            }
            assertEquals(null, store.failure());
        }
    }

    private static byte[] key(int number) {
        return new byte[] {(byte) (number >> 8), (byte) number};
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }
}
