package dev.seaworthy.service.backup;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.StateSummary;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.compaction.NewClusterMarker;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.bolt.BoltWriter;
import dev.seaworthy.service.protocol.Passwords;
import dev.seaworthy.storage.files.Directories;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The complete state of a cluster as a stream of bytes that is independent of any member, as sent by
 * Maintenance/Snapshot to our own tools; others get an {@link EtcdBackup}. It is not an etcd database file, and etcd's
 * tools cannot restore it. But its length is aligned like etcd's, and it ends with the checksum that they expect.
 * {@link #read} also reads etcd's own snapshots, and {@link #convert} makes one kind of file from the other.
 *
 * <pre>
 *   head      64 bytes, big-endian: "SEASAVE" and the format's version as a byte; then as 64 bits each: cluster id,
 *             id of the node that wrote it, term and index of the last entry in it, sizes of state and files, a zero
 *   state     the snapshot of a {@link CompositeStateMachine}
 *   files     a {@link CheckpointArchive} in version 2, which only a durable state machine needs; none in version 1
 *   zeros     up to a multiple of 512 bytes
 *   checksum  SHA-256 of everything before
 * </pre>
 *
 * @param clusterId the cluster whose state it is; 0 if that is one of etcd
 * @param nodeId the node that wrote it; 0 if that was etcd
 * @param last the index of the last entry applied to the state, and that entry's term or a later one
 * @param stateBytes the size of the state
 * @param checkpointBytes the size of the files of a durable state machine; 0 if there is none
 */
public record Backup(long clusterId, long nodeId, EntryId last, long stateBytes, long checkpointBytes) {
    private static final long MAGIC = 0x5345_4153_4156_4501L;
    private static final long MAGIC_WITH_CHECKPOINT = MAGIC + 1;
    static final int HEAD_BYTES = 8 * Long.BYTES;
    static final int BLOCK_BYTES = 512;
    public static final int CHECKSUM_BYTES = 32;

    /** The head of a backup without a durable state machine. */
    public Backup(long clusterId, long nodeId, EntryId last, long stateBytes) {
        this(clusterId, nodeId, last, stateBytes, 0);
    }

    /** The size of the stream. */
    public long bytes() {
        return contentBytes() + CHECKSUM_BYTES;
    }

    private long contentBytes() {
        return (HEAD_BYTES + stateBytes + checkpointBytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    /** Computes the serialized size of a state. */
    public static long sizeOf(SnapshotView state) throws IOException {
        Counting counting = new Counting();
        state.writeTo(counting);
        return counting.bytes;
    }

    /**
     * Writes the stream.
     *
     * @param state writes the state, and then the files if there are any
     * @throws IOException if writing to {@code out} fails
     */
    public void writeTo(OutputStream out, SnapshotView state) throws IOException {
        MessageDigest digest = sha256();
        DigestOutputStream summed = new DigestOutputStream(out, digest);
        summed.write(ByteBuffer.allocate(HEAD_BYTES)
                .putLong(checkpointBytes == 0 ? MAGIC : MAGIC_WITH_CHECKPOINT)
                .putLong(clusterId)
                .putLong(nodeId)
                .putLong(last.term())
                .putLong(last.index())
                .putLong(stateBytes)
                .putLong(checkpointBytes)
                .array());
        state.writeTo(summed);
        summed.write(new byte[(int) (contentBytes() - HEAD_BYTES - stateBytes - checkpointBytes)]);
        out.write(digest.digest());
        out.flush();
    }

    /** The same for the parts that {@link #of} was given. */
    public void writeTo(OutputStream out, SnapshotView state, Optional<Checkpoint> files) throws IOException {
        writeTo(out, content -> {
            state.writeTo(content);
            if (files.isPresent()) {
                CheckpointArchive.write(files.get(), content);
            }
        });
    }

    /** The head of a backup of this state, and of the files of its durable state machine. */
    public static Backup of(long clusterId, long nodeId, EntryId last, SnapshotView state, Optional<Checkpoint> files)
            throws IOException {
        return new Backup(
                clusterId,
                nodeId,
                last,
                sizeOf(state),
                files.map(it -> CheckpointArchive.sizeOf(it.manifest())).orElse(0L));
    }

    /**
     * Reads and verifies a file of this form, a snapshot of etcd, or etcd's database {@code member/snap/db}: all bytes
     * against the checksum, which only the last of these lacks, and the state by restoring it.
     *
     * @param state receives the state; null if it is not needed. Unless it has the code of the application, it reads
     *     that part from the file again for each of its snapshots
     * @throws IOException if the file cannot be read or is not a valid backup; the message says what is wrong
     */
    public static Backup read(Path file, CompositeStateMachine state) throws IOException {
        return read(file, state, false, BackupProgress.NONE);
    }

    /**
     * The same, optionally without comparing the checksum. The structure of the content is verified in any case.
     *
     * @throws IOException if the file cannot be read or is not a valid backup; the message says what is wrong
     */
    public static Backup read(Path file, CompositeStateMachine state, boolean skipChecksum, BackupProgress progress)
            throws IOException {
        return read(file, state, skipChecksum, new Passwords().secret(), progress);
    }

    /** @param tokenSecret the key for tokens, if the file has etcd's format */
    static Backup read(
            Path file, CompositeStateMachine state, boolean skipChecksum, byte[] tokenSecret, BackupProgress progress)
            throws IOException {
        long content = BackupFile.contentBytes(file);
        if (!skipChecksum && hasChecksum(file)) {
            BackupFile.verifyChecksum(file, progress);
        }
        CompositeStateMachine restored = state == null ? new CompositeStateMachine(records -> {}) : state;
        return decode(
                file,
                (backup, in) -> {
                    restore(file, progress.reading("loading the backup", in), restored);
                    if (restored.lastApplied() > backup.last.index()) {
                        throw new IllegalArgumentException("its head and its state do not go together");
                    }
                    if (restored.databaseIndex() != CheckpointArchive.lastCommand(file, backup)) {
                        throw new IllegalArgumentException("its state and its checkpoint end at different entries");
                    }
                    return backup;
                },
                () -> {
                    restored.replaceStore(EtcdSnapshot.read(file, content, tokenSecret, progress));
                    BackupOrigin origin = BackupOrigin.read(file, content);
                    if (origin.isNewCluster()) {
                        NewClusterMarker.addTo(restored);
                    }
                    return origin.toBackup(content);
                });
    }

    /** Without the code of an application, its state stays in the file, so that the heap need not hold it. */
    private static void restore(Path file, InputStream in, CompositeStateMachine state) throws IOException {
        if (state.hasApplication()) {
            state.restore(in);
            return;
        }
        InputStream application = state.restoreWithoutApplication(in).orElse(null);
        if (application == null) {
            return;
        }
        CheckedInputStream first = new CheckedInputStream(application, new CRC32C());
        byte[] start = first.readNBytes(2 * Long.BYTES);
        first.transferTo(OutputStream.nullOutputStream());
        if (start.length == 0) {
            throw new IllegalArgumentException("the snapshot ends before the application's state");
        } else if (DurableApplication.decodeSnapshot(start) > 0) {
            state.continueAfterDatabase(DurableApplication.decodeSnapshot(start), 0);
            return;
        }
        long checksum = first.getChecksum().getValue();
        state.continueAfterSnapshot(out -> copyApplication(file, checksum, out), 0, 0);
    }

    private static void copyApplication(Path file, long checksum, OutputStream out) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(openApplication(file), new CRC32C())) {
            in.transferTo(out);
            if (in.getChecksum().getValue() != checksum) {
                throw new IOException(file + " has changed since it was verified");
            }
        }
    }

    /** Opens the snapshot of the application in a verified file that has one. */
    public static InputStream openApplication(Path file) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
        try {
            InputStream state = new Limited(in, readHead(in, in.readLong()).stateBytes);
            if (!CompositeStateMachine.skipToApplication(state)) {
                throw new IOException(file + " has no state machine");
            }
            return state;
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    private static Backup readHead(DataInputStream in, long magic) throws IOException {
        if (magic != MAGIC && magic != MAGIC_WITH_CHECKPOINT) {
            throw new IOException("it has format " + (magic & 0xFF) + ", which needs a later release");
        }
        Backup backup = new Backup(
                in.readLong(), in.readLong(), new EntryId(in.readLong(), in.readLong()), in.readLong(), in.readLong());
        in.skipNBytes(Long.BYTES);
        return backup;
    }

    /**
     * Whether a file that {@link #read} accepts ends with a checksum. If not, it is etcd's database rather than a
     * snapshot, and may lack the last writes, which etcd keeps in its write-ahead log.
     *
     * @throws IOException if the size of the file cannot be read
     */
    public static boolean hasChecksum(Path file) throws IOException {
        return Files.size(file) % BLOCK_BYTES == CHECKSUM_BYTES;
    }

    /** Whether a file ends with the checksum of its content. Reads all of it, in constant memory. */
    public static boolean checksumMatches(Path file) throws IOException {
        return BackupFile.checksumMatches(file, BackupProgress.NONE);
    }

    /** The head of a backup and the totals of its state. */
    public record Summary(Backup backup, StateSummary state) {}

    /**
     * Summarizes a file without loading its state. Verifies neither the checksum nor all of the content.
     *
     * @throws IOException if the file cannot be read or is not a backup; the message says what is wrong
     */
    public static Summary summarize(Path file) throws IOException {
        long content = BackupFile.contentBytes(file);
        return decode(
                file,
                (backup, in) -> new Summary(backup, StateSummary.read(in)),
                () -> new Summary(
                        BackupOrigin.read(file, content).toBackup(content), EtcdSnapshot.summarize(file, content)));
    }

    private interface StateDecoder<T> {
        T decode(Backup head, InputStream state) throws IOException;
    }

    private interface DatabaseDecoder<T> {
        T decode() throws IOException;
    }

    private static <T> T decode(Path file, StateDecoder<T> ours, DatabaseDecoder<T> etcds) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
        try (in) {
            long magic = in.readLong();
            if (!isOurs(magic)) {
                return etcds.decode();
            }
            Backup backup = readHead(in, magic);
            if (backup.stateBytes < 0 || backup.checkpointBytes < 0 || backup.bytes() != Files.size(file)) {
                throw new IOException("it has " + Files.size(file) + " bytes, and its head says " + backup.bytes());
            }
            return ours.decode(backup, new Limited(in, backup.stateBytes));
        } catch (EOFException e) {
            throw new IOException(file + " is cut short", e);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " holds no state: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Whether a file that begins with these eight bytes has our format, in any version. */
    static boolean isOurs(long magic) {
        return magic >>> Byte.SIZE == MAGIC >>> Byte.SIZE;
    }

    /**
     * Writes the content of a snapshot of etcd as one of ours, or that of one of ours as one of etcd.
     *
     * @param from a file that {@link #read} accepts
     * @param to the file to create, or to replace; only its owner can read it
     * @throws IOException if a file cannot be read or written, or is not a valid snapshot
     */
    public static void convert(Path from, Path to) throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup read = read(from, state);
        if (state.hasApplicationState()) {
            throw new IOException(from + " holds a state machine beside the store, which a file for etcd would lose");
        }
        boolean isOurs;
        try (DataInputStream in = new DataInputStream(Files.newInputStream(from))) {
            isOurs = in.readLong() == MAGIC;
        }
        try (FileChannel file = FileChannel.open(to, CREATE, TRUNCATE_EXISTING, WRITE)) {
            Directories.keepPrivate(to);
            OutputStream out = Channels.newOutputStream(file);
            if (isOurs) {
                BoltWriter database = new BoltWriter(file);
                EtcdSnapshot.write(database, state.store().view());
                database.finish();
                long bytes = file.size();
                try (InputStream written = new BufferedInputStream(Files.newInputStream(to))) {
                    file.position(bytes);
                    out.write(BackupFile.checksum(to, written, bytes));
                }
            } else {
                SnapshotView view = state.snapshot();
                new Backup(read.clusterId, read.nodeId, read.last, sizeOf(view)).writeTo(out, view);
            }
            file.force(true);
        }
    }

    /** Returns a new digest of the kind that ends a backup. */
    public static MessageDigest sha256() {
        return GroupBackup.sha256();
    }

    private static final class Counting extends OutputStream {
        private long bytes;

        @Override
        public void write(int octet) {
            bytes++;
        }

        @Override
        public void write(byte[] content, int from, int count) {
            bytes += count;
        }
    }

    /** Limits a stream to a number of bytes. */
    static final class Limited extends FilterInputStream {
        private long left;

        Limited(InputStream in, long bytes) {
            super(in);
            left = bytes;
        }

        @Override
        public int read() throws IOException {
            int octet = left > 0 ? super.read() : -1;
            left -= octet < 0 ? 0 : 1;
            return octet;
        }

        @Override
        public int read(byte[] into, int from, int count) throws IOException {
            if (left <= 0) {
                return count == 0 ? 0 : -1;
            }
            int read = super.read(into, from, (int) Math.min(count, left));
            left -= Math.max(0, read);
            return read;
        }

        @Override
        public long skip(long count) throws IOException {
            long skipped = super.skip(Math.min(count, left));
            left -= skipped;
            return skipped;
        }
    }
}
