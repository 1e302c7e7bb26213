package dev.seaworthy.service;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.kv.members.ServedStateMachine;
import dev.seaworthy.storage.Directories;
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
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * The complete state of a cluster as a stream of bytes that is independent of any member, as sent by
 * Maintenance/Snapshot. It is not an etcd database file, and etcd's tools cannot restore it. But its length is aligned
 * like etcd's, and it ends with the checksum that they expect. {@link #read} also reads etcd's own snapshots, and
 * {@link #convert} makes one kind of file from the other.
 *
 * <pre>
 *   head      64 bytes, big-endian: "SEASAVE" and the format's version, 1, as a byte; then as 64 bits each: cluster id,
 *             id of the node that wrote it, term and index of the last entry in it, size of the state, two zeros
 *   state     the snapshot of a {@link ServedStateMachine}
 *   zeros     up to a multiple of 512 bytes
 *   checksum  SHA-256 of everything before
 * </pre>
 *
 * @param clusterId the cluster whose state it is; 0 if that is one of etcd
 * @param nodeId the node that wrote it; 0 if that was etcd
 * @param last the index of the last entry applied to the state, and that entry's term or a later one
 * @param stateBytes the size of the state
 */
public record Backup(long clusterId, long nodeId, EntryId last, long stateBytes) {
    private static final long MAGIC = 0x5345_4153_4156_4501L;
    private static final int HEAD_BYTES = 8 * Long.BYTES;
    private static final int BLOCK_BYTES = 512;
    private static final int CHECKSUM_BYTES = 32;
    /** What a state from etcd is taken to include. Its own log has nothing to do with the new cluster's. */
    private static final EntryId FIRST = new EntryId(1, 1);

    /** The size of the stream. */
    long bytes() {
        return contentBytes() + CHECKSUM_BYTES;
    }

    private long contentBytes() {
        return (HEAD_BYTES + stateBytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    /** Computes the serialized size of a state. */
    static long sizeOf(SnapshotView state) throws IOException {
        Counting counting = new Counting();
        state.writeTo(counting);
        return counting.bytes;
    }

    /**
     * Writes the stream.
     *
     * @throws IOException if writing to {@code out} fails
     */
    void writeTo(OutputStream out, SnapshotView state) throws IOException {
        MessageDigest digest = sha256();
        DigestOutputStream summed = new DigestOutputStream(out, digest);
        summed.write(ByteBuffer.allocate(HEAD_BYTES)
                .putLong(MAGIC)
                .putLong(clusterId)
                .putLong(nodeId)
                .putLong(last.term())
                .putLong(last.index())
                .putLong(stateBytes)
                .array());
        state.writeTo(summed);
        summed.write(new byte[(int) (contentBytes() - HEAD_BYTES - stateBytes)]);
        out.write(digest.digest());
        out.flush();
    }

    /**
     * Reads and verifies a file of this form, or a snapshot of etcd: all bytes against the checksum, and the state by
     * restoring it.
     *
     * @param state receives the state; null if it is not needed
     * @throws IOException if the file cannot be read or is not a valid backup; the message says what is wrong
     */
    public static Backup read(Path file, ServedStateMachine state) throws IOException {
        verifyChecksum(file);
        ServedStateMachine restored = state == null ? new ServedStateMachine(records -> {}) : state;
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (in.readLong() != MAGIC) {
                return readEtcds(file, restored);
            }
            Backup backup =
                    new Backup(in.readLong(), in.readLong(), new EntryId(in.readLong(), in.readLong()), in.readLong());
            in.skipNBytes(2 * Long.BYTES);
            if (backup.stateBytes < 0 || backup.bytes() != Files.size(file)) {
                throw new IOException(file + " has " + Files.size(file) + " bytes, its head tells of others");
            }
            restored.restore(new Limited(in, backup.stateBytes));
            if (restored.lastApplied() > backup.last.index()) {
                throw new IOException(file + ": its head and its state do not go together");
            }
            return backup;
        } catch (EOFException e) {
            throw new IOException(file + " is cut short", e);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " holds no state: " + e.getMessage(), e);
        }
    }

    private static Backup readEtcds(Path file, ServedStateMachine state) throws IOException {
        long bytes = Files.size(file) - CHECKSUM_BYTES;
        try {
            state.become(EtcdSnapshot.read(file, bytes));
        } catch (IOException e) {
            throw new IOException(
                    file + " is a snapshot neither of seaworthy nor of etcd that can be used: " + e.getMessage(), e);
        }
        return new Backup(0, 0, FIRST, bytes);
    }

    /**
     * Writes the content of a snapshot of etcd as one of ours, or that of one of ours as one of etcd.
     *
     * @param from a file that {@link #read} accepts
     * @param to the file to create, or to replace; only its owner can read it
     * @throws IOException if a file cannot be read or written, or is not a valid snapshot
     */
    public static void convert(Path from, Path to) throws IOException {
        ServedStateMachine state = new ServedStateMachine(records -> {});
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
                EtcdSnapshot.write(file, state.store().view());
                long bytes = file.size();
                try (InputStream written = new BufferedInputStream(Files.newInputStream(to))) {
                    file.position(bytes);
                    out.write(checksum(to, written, bytes));
                }
            } else {
                SnapshotView view = state.snapshot();
                new Backup(read.clusterId, read.nodeId, read.last, sizeOf(view)).writeTo(out, view);
            }
            file.force(true);
        }
    }

    private static void verifyChecksum(Path file) throws IOException {
        long content = Files.size(file) - CHECKSUM_BYTES;
        if (content < HEAD_BYTES || content % BLOCK_BYTES != 0) {
            throw new IOException(file + " is no snapshot, or cut short: it has " + Files.size(file) + " bytes");
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            if (!Arrays.equals(checksum(file, in, content), in.readNBytes(CHECKSUM_BYTES))) {
                throw new IOException(file + " is damaged: its checksum is wrong");
            }
        }
    }

    private static byte[] checksum(Path file, InputStream in, long bytes) throws IOException {
        MessageDigest digest = sha256();
        byte[] buffer = new byte[64 << 10];
        long left = bytes;
        while (left > 0) {
            int read = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (read < 0) {
                throw new IOException(file + " becomes shorter while it is read");
            }
            digest.update(buffer, 0, read);
            left -= read;
        }
        return digest.digest();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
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
    private static final class Limited extends FilterInputStream {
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
    }
}
