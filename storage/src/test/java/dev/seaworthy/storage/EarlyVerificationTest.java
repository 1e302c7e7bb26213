package dev.seaworthy.storage;

import static dev.seaworthy.storage.DataDirectoryTest.IDENTITY;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.snapshot.SnapshotFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the verification of the snapshot while the log is opened. */
class EarlyVerificationTest {
    private final byte[] content = new byte[9 * SnapshotFormat.CHUNK_BYTES + 5];

    @TempDir
    private Path data;

    private SnapshotMeta snapshot;

    @BeforeEach
    void saveSnapshot() {
        new Random(1).nextBytes(content);
        DataDirectory.init(data, IDENTITY, LogModel.CONFIGURATION);
        try (DataDirectory directory = open()) {
            snapshot = directory
                    .snapshots()
                    .save(new EntryId(1, 5), 0, 0, LogModel.CONFIGURATION, out -> out.write(content));
            HardState voted = new HardState(1, new Member(2, 12), 0, false);
            directory.log().write(new StorageBatch(1, voted, 0, new LogStart(snapshot, snapshot.last()), List.of()));
        }
    }

    @Test
    void soundSnapshotIsReadCompletely() throws IOException {
        try (DataDirectory directory = open();
                InputStream in = directory.snapshots().open(snapshot)) {
            assertArrayEquals(content, in.readAllBytes());
        }
    }

    @Test
    void earlierDamageIsReportedBeforeAnyContentIsReturned() throws IOException {
        damage();
        try (DataDirectory directory = open()) {
            assertEquals(new Verdict.Clean(), directory.verdict());
            assertThrows(StoreException.class, () -> directory.snapshots().open(snapshot));
        }
    }

    @Test
    void laterDamageIsReportedByTheStreamAndByTheNextOpen() throws IOException {
        try (DataDirectory directory = open()) {
            damage();
            InputStream in = directory.snapshots().open(snapshot);
            assertThrows(IOException.class, in::readAllBytes);
            assertThrows(StoreException.class, () -> directory.snapshots().open(snapshot));
        }
    }

    private DataDirectory open() {
        return DataDirectory.open(data, IDENTITY, Long.MAX_VALUE, Runnable::run);
    }

    private void damage() throws IOException {
        Path file = data.resolve(Layout.SNAPSHOTS).resolve(SnapshotArchive.nameOf(snapshot));
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) SnapshotFormat.chunkAt(6)] ^= 1;
        Files.write(file, bytes);
    }
}
