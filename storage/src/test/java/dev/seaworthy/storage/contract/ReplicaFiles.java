package dev.seaworthy.storage.contract;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/** Everything a replica has on its disk, accessed through the production code. */
final class ReplicaFiles implements AutoCloseable {
    static final StoreIdentity IDENTITY = new StoreIdentity(77, Workload.member(1));

    /** Small, so that files are begun, recycled and deleted every few steps. */
    private static final SegmentOptions SEGMENTS = new SegmentOptions(4 << 10, 1, 1 << 20);

    private final DataDirectory directory;
    private SnapshotMeta snapshot;
    private long ioSeq;

    private ReplicaFiles(DataDirectory directory) {
        this.directory = directory;
        LogStart start = directory.log().restored().start();
        this.snapshot = start == null ? null : start.snapshot();
    }

    static void create(Path directory, LogStoreKind logStore) {
        DataDirectory.init(directory, IDENTITY, Workload.CONFIGURATION, logStore);
    }

    /** @param rotates false for the format of release 0.3.0, with a single LevelDB database */
    static void create(Path directory, LogStoreKind logStore, boolean rotates) throws IOException {
        create(directory, logStore);
        if (!rotates) {
            useSingleDatabase(directory);
        }
    }

    private static void useSingleDatabase(Path directory) throws IOException {
        Path identity = directory.resolve("identity");
        String text = Files.readString(identity).replace("format 7", "format 5").replaceFirst("checksum .*\n", "");
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.US_ASCII));
        text += "checksum " + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n";
        Directories.replace(identity, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Opens a directory as a restart does, with production options for LevelDB and exact marks. */
    static ReplicaFiles open(Path directory) {
        return open(directory, new Run(0, 0, 0, 0));
    }

    /**
     * Opens a directory as a restart does.
     *
     * @param run the options to open it with
     * @throws StoreException if the directory is refused
     */
    static ReplicaFiles open(Path directory, Run run) {
        LevelDbOptions options = new LevelDbOptions(run.writeBufferBytes(), 4 << 10, 1 << 20);
        return new ReplicaFiles(DataDirectory.open(directory, IDENTITY, run.markSync(), options, SEGMENTS));
    }

    /** Moves the log to the other kind of store, in its newest format. */
    static void migrate(Path directory) {
        boolean inLevelDb = DataDirectory.logStoreOf(directory) == LogStoreKind.LEVELDB;
        LogMigration.migrate(directory, inLevelDb ? LogStoreKind.SEGMENTS : LogStoreKind.LEVELDB);
    }

    /** The verdict of opening the directory. */
    Verdict verdict() {
        return directory.verdict();
    }

    /**
     * Everything that was present when the directory was opened, read and verified.
     *
     * @throws StoreException if the snapshot is damaged
     */
    Contents contents() {
        Restored restored = directory.log().restored();
        byte[] content = null;
        if (snapshot != null) {
            try (InputStream in = directory.snapshots().open(snapshot)) {
                content = in.readAllBytes();
            } catch (IOException e) {
                throw new StoreException("the snapshot could not be read", e);
            }
        }
        EntryId last = snapshot == null ? null : snapshot.last();
        return Contents.of(restored.hardState(), last, content, restored.base(), restored.entries());
    }

    /** Executes a step and returns when it is durable. */
    void write(Step step) {
        LogStart start = null;
        SnapshotMeta before = snapshot;
        if (step.snapshot() != null) {
            snapshot = directory
                    .snapshots()
                    .save(step.snapshot(), 0, 0, Workload.CONFIGURATION, out -> out.write(step.snapshotContent()));
            start = new LogStart(snapshot, step.base());
        }
        directory.log().write(new StorageBatch(++ioSeq, step.hardState(), step.truncateFrom(), start, step.entries()));
        if (start != null && before != null && !before.equals(snapshot)) {
            directory.snapshots().drop(before);
        }
    }

    @Override
    public void close() {
        directory.close();
    }
}
