package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.TEXTS;
import static dev.seaworthy.typed.Sandbox.assertFails;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.leveldb.LevelDbHardLinks;
import dev.seaworthy.typed.Sandbox.Calls;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OnDiskTest {
    private static final String MEBIBYTE = "x".repeat(1 << 20);

    private final Sandbox box = new Sandbox();

    @TempDir
    Path home;

    private DurableStateMachine database;

    @BeforeEach
    void open() throws Exception {
        database = box.open(home.resolve("first"));
    }

    @AfterEach
    void close() throws Exception {
        database.close();
    }

    private void fill(int rows) {
        box.command(tx -> IntStream.range(0, rows).forEach(i -> tx.put(TEXTS, "key" + i, MEBIBYTE)));
        assertEquals(rows >= 4, database.isBatchFull());
        box.query(tx -> assertFalse(database.isBatchFull()));
    }

    private Path checkpoint() throws Exception {
        Path copy = Files.createTempDirectory(home, "copy");
        database.checkpoint(copy).write();
        return copy;
    }

    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2 + 1_000] ^= 1;
        Files.write(file, bytes);
    }

    @Test
    void queryKeepsItsViewWhileBatchesAreCommitted() {
        fill(3);
        box.query(tx -> {
            box.command(other -> other.remove(TEXTS, "key1"));
            box.command(other -> other.put(TEXTS, "key11", ""));
            box.query(later -> assertFalse(later.contains(TEXTS, "key1")));
            assertEquals(
                    List.of("key2", "key1", "key0"),
                    tx.scan(TEXTS).descending().keys().toList());
        });
    }

    @Test
    void interruptedImportContinues() throws Exception {
        fill(40);
        Path copy = checkpoint();
        OptionalLong digest = database.stateDigest();
        flipBit(copy.resolve("00000002.pairs"));
        assertFails("wrong checksum", () -> database.verifyCheckpoint(copy));
        assertFails("wrong checksum", () -> box.open(copy));
        assertFalse(Files.exists(copy.resolve("00000001.pairs")));

        flipBit(copy.resolve("00000002.pairs"));
        database.close();
        database = box.open(copy);
        assertEquals(digest, database.stateDigest());
        assertArrayEquals(new byte[] {42}, database.readRecord(0));
        box.query(tx -> assertEquals(
                40, tx.scan(TEXTS).values().filter(MEBIBYTE::equals).count()));
    }

    @Test
    void checkpointWithoutOneOfItsFilesIsRefused() throws Exception {
        fill(20);
        for (String lost : List.of("00000001.pairs", "00000002.pairs")) {
            Path copy = checkpoint();
            database.verifyCheckpoint(copy);
            Files.delete(copy.resolve(lost));
            assertThrows(Exception.class, () -> database.verifyCheckpoint(copy));
            assertFails("rows were lost", () -> box.open(copy));
        }
    }

    @Test
    void damagedBlockFailsScansAndTheVerification() throws Exception {
        fill(7);
        for (int i = 0; i < 2; i++) {
            database.close();
            for (Path table : Directories.files(home, it -> it.toString().endsWith(".sst"))) {
                if (Files.size(home.resolve(table)) > MEBIBYTE.length()) {
                    flipBit(home.resolve(table));
                }
            }
            open();
        }
        assertFails(
                "checksum mismatch", () -> box.query(tx -> tx.scan(TEXTS).keys().forEach(key -> {})));
        assertFails(
                "checksum mismatch",
                () -> box.query(tx -> tx.scan(TEXTS).descending().keys().forEach(key -> {})));
        assertFails("halted", () -> box.command(tx -> assertThrows(StoreException.class, () -> tx.get(TEXTS, "key3"))));
        Path copy = checkpoint();
        assertFails("checksum mismatch", () -> database.verifyCheckpoint(copy));
        assertTrue(DataCorruption.in(assertThrows(IOException.class, () -> database.verifyCheckpoint(copy)))
                .isPresent());
        assertTrue(DataCorruption.in(assertThrows(StoreException.class, this::scrub))
                .isPresent());
    }

    /** LevelDB does not verify the index of a table, and would look for rows in the wrong block. */
    @Test
    void damagedIndexOfATableIsFoundByReadsAndTheNextStart() throws Exception {
        box.command(tx -> IntStream.range(100, 200).forEach(i -> tx.put(TEXTS, "key" + i, "x".repeat(200))));
        box.query(tx -> {});
        database.close();
        open();
        Path table = Directories.files(home, it -> it.toString().endsWith(".sst")).stream()
                .max(Comparator.comparingLong(it -> it.toFile().length()))
                .orElseThrow();
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
            file.seek(Files.readString(table, StandardCharsets.ISO_8859_1).lastIndexOf("texts"));
            file.write('p');
        }

        // An index is trusted for a moment after it was verified.
        long begunNanos = System.nanoTime();
        assertFails("index block", () -> {
            while (System.nanoTime() - begunNanos < Duration.ofSeconds(10).toNanos()) {
                box.query(tx -> tx.get(TEXTS, "key199"));
            }
        });
        database.close();
        assertTrue(DataCorruption.in(assertThrows(StoreException.class, this::open))
                .isPresent());
        database = box.open(home.resolve("second"));
    }

    @Test
    void scrubReadsAMegabyteAtATime() throws Exception {
        fill(7);
        assertEquals(8, scrub());
    }

    /** Returns the number of parts. */
    private int scrub() throws Exception {
        int parts = 1;
        for (Optional<byte[]> next = database.scrub(new byte[0]); next.isPresent(); next = database.scrub(next.get())) {
            parts++;
        }
        return parts;
    }

    @Test
    void databaseOfAnotherStateMachineIsRefused() throws Exception {
        Path file =
                Files.createFile(Files.createDirectory(home.resolve("other")).resolve("jobs.db"));
        assertFails("jobs.db does not belong", () -> box.open(file.getParent()));
        assertEquals(List.of(file), Folders.list(file.getParent()));
    }

    /** LevelDB begins a new log file when it gives up a write buffer. */
    @Test
    void writesOfOneReplicaFlushTheLargerBufferOfAnother() throws Exception {
        Service<Calls> small = box.service.withWriteBufferBytes(12 << 20);
        DurableStateMachine idle = small.onDisk().open(Files.createDirectory(home.resolve("idle")));
        DurableStateMachine busy = small.onDisk().open(Files.createDirectory(home.resolve("busy")));
        Callable<List<Path>> logs = () ->
                Directories.files(home.resolve("idle"), it -> it.toString().endsWith(".log"));
        List<Path> before = logs.call();
        idle.commit(0, new byte[3 << 20]);
        assertEquals(before, logs.call());
        busy.commit(0, new byte[2 << 20]);
        busy.close();
        idle.close();
        assertNotEquals(before, logs.call());
    }

    @Test
    void checkpointFitsTheSpaceThatIsReservedForIt() throws Exception {
        box.command(tx -> IntStream.range(0, 20_000).forEach(i -> tx.put(TEXTS, "p".repeat(100) + i, "")));
        box.query(tx -> {});
        database.close();
        open();
        long reserved = DiskSpace.bytesBelow(home.resolve("first"), LevelDbHardLinks::isRedundant);
        long needed = DiskSpace.bytesBelow(checkpoint());
        assertTrue(needed <= reserved && reserved < 3 * needed, needed + " of " + reserved);
    }
}
