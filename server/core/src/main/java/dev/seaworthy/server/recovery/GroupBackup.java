package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.kv.members.ChunkedInputStream;
import dev.seaworthy.kv.members.ChunkedOutputStream;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The head of a group's backup, and the format of the whole. It is written and read in one pass.
 *
 * <pre>
 * head      big-endian: "SEASAVE" and the byte 3; the fields of this record, the hosts after their number
 * state     whether there is one; the snapshot of the state machine, in the pieces of a {@link ChunkedOutputStream}
 * database  whether there is one; a {@link Manifest}, and the content of its files
 * commands  those of the log after the state, each as index, term, time and payload; then the index 0.
 *           Entries that damage has taken are one number, the negated index of the last of them
 * checksum  SHA-256 of everything before
 * </pre>
 *
 * @param nodeId the host that it is from; 0 if it was made from the backup of a member
 * @param hosts the node ids of the group's voters
 * @param last the last entry that it includes
 * @param stale whether no quorum has confirmed it, so that it may lack acknowledged commands and have uncommitted ones
 */
public record GroupBackup(long clusterId, long nodeId, long groupId, List<Long> hosts, EntryId last, boolean stale) {
    /** The first eight bytes. */
    public static final long MAGIC = 0x5345_4153_4156_4503L;

    private static final int BLOCK_BYTES = 1 << 20;

    /**
     * What a backup is written from.
     *
     * @param stateIndex the last entry that the state includes; 0 without a state
     * @param database has at least the commands up to that entry
     */
    public record Content(Optional<SnapshotView> state, long stateIndex, Optional<Checkpoint> database) {
        /** For a replica whose state cannot be captured. */
        public static final Content NONE = new Content(Optional.empty(), 0, Optional.empty());
    }

    /** Takes the parts of a backup in their order. They are verified only when {@link #read} returns. */
    public interface Reader {
        default void onHead(GroupBackup head) {}

        default void onState(InputStream state) throws IOException {}

        default void onDatabase(Manifest manifest) throws IOException {}

        default void onBlock(String file, long offset, byte[] content) throws IOException {}

        /** Called once, whichever of the earlier parts there are. */
        default void beforeCommands() throws IOException {}

        /** The entries up to this one are missing. Only a backup with a database has such a gap. */
        default void onGap(long lastIndex) throws IOException {}

        default void onCommand(LogEntry command) throws IOException {}
    }

    /** The head of a backup of this replica. */
    public static GroupBackup of(long clusterId, long groupId, ReplicaPosition replica, EntryId last, boolean stale) {
        long nodeId = replica.member().nodeId();
        return new GroupBackup(clusterId, nodeId, groupId, hostsOf(replica.configuration(), nodeId), last, stale);
    }

    /** The hosts of the voters, or only this one if they are unknown. */
    public static List<Long> hostsOf(Configuration configuration, long nodeId) {
        return configuration.voters().isEmpty()
                ? List.of(nodeId)
                : configuration.voters().stream()
                        .map(Member::nodeId)
                        .distinct()
                        .sorted()
                        .toList();
    }

    /**
     * Writes the backup.
     *
     * @param files reads the database
     * @param log gives some entries from an index on, later ones after a gap, or none if they are gone
     */
    public void write(Content content, StateFiles files, LongFunction<List<LogEntry>> log, OutputStream stream)
            throws IOException {
        MessageDigest digest = sha256();
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new DigestOutputStream(stream, digest)));
        writeHead(out);
        out.writeBoolean(content.state().isPresent());
        if (content.state().isPresent()) {
            ChunkedOutputStream pieces = new ChunkedOutputStream(out);
            content.state().get().writeTo(pieces);
            pieces.finish();
        }
        out.writeBoolean(content.database().isPresent());
        if (content.database().isPresent()) {
            writeDatabase(content.database().get(), files, out);
        }
        writeCommands(content.stateIndex() + 1, log, out);
        out.flush();
        stream.write(digest.digest());
    }

    /**
     * Writes a backup that has no state, but only these commands, in the term of this head. It iterates twice.
     *
     * @return its head
     */
    public GroupBackup writeLog(Iterable<byte[]> commands, OutputStream stream) throws IOException {
        long count = 0;
        for (byte[] _ : commands) {
            count++;
        }
        GroupBackup head = new GroupBackup(clusterId, nodeId, groupId, hosts, new EntryId(last.term(), count), stale);
        Iterator<byte[]> next = commands.iterator();
        head.write(
                Content.NONE,
                null,
                index -> List.of(new LogEntry(index, last.term(), EntryKind.COMMAND, 0, next.next())),
                stream);
        return head;
    }

    private void writeHead(DataOutputStream out) throws IOException {
        for (long number : new long[] {MAGIC, clusterId, nodeId, groupId}) {
            out.writeLong(number);
        }
        out.writeShort(hosts.size());
        for (long host : hosts) {
            out.writeLong(host);
        }
        out.writeLong(last.term());
        out.writeLong(last.index());
        out.writeBoolean(stale);
    }

    private static void writeDatabase(Checkpoint database, StateFiles files, DataOutputStream out) throws IOException {
        database.manifest().writeTo(out);
        for (Manifest.Item item : database.manifest().items()) {
            for (long offset = 0; offset < item.bytes(); offset += BLOCK_BYTES) {
                byte[] block = files.read(database.directory().resolve(item.name()), offset, blockBytes(item, offset));
                if (block.length < blockBytes(item, offset)) {
                    throw new EOFException("the checkpoint's file " + item.name() + " has shrunk");
                }
                out.write(block);
            }
        }
    }

    private static int blockBytes(Manifest.Item item, long offset) {
        return (int) Math.min(BLOCK_BYTES, item.bytes() - offset);
    }

    private void writeCommands(long firstIndex, LongFunction<List<LogEntry>> log, DataOutputStream out)
            throws IOException {
        long next = firstIndex;
        while (next <= last.index()) {
            List<LogEntry> entries = log.apply(next);
            if (entries.isEmpty()) {
                throw new IOException(
                        "entry " + next + " of group " + groupId + " is unreadable, or no longer in its log");
            }
            if (entries.get(0).index() > next) {
                next = entries.get(0).index();
                out.writeLong(1 - next);
            }
            for (LogEntry entry : entries) {
                if (entry.kind() == EntryKind.COMMAND) {
                    out.writeLong(entry.index());
                    out.writeLong(entry.term());
                    out.writeLong(entry.timeNanos());
                    Encodable.writeBytes(out, entry.payload());
                }
            }
            next += entries.size();
        }
        out.writeLong(0);
    }

    /**
     * Reads and verifies a backup up to the end of the stream.
     *
     * @throws IOException if it is not valid; the message says what is wrong
     */
    public static GroupBackup read(InputStream stream, Reader reader) throws IOException {
        MessageDigest digest = sha256();
        DataInputStream in = new DataInputStream(new DigestInputStream(new BufferedInputStream(stream), digest));
        try {
            GroupBackup head = readHead(in);
            reader.onHead(head);
            if (in.readBoolean()) {
                InputStream state = new ChunkedInputStream(in);
                reader.onState(state);
                state.transferTo(OutputStream.nullOutputStream());
            }
            if (in.readBoolean()) {
                readDatabase(in, reader);
            }
            reader.beforeCommands();
            for (long index = in.readLong(); index != 0; index = in.readLong()) {
                if (index < 0) {
                    reader.onGap(-index);
                } else {
                    reader.onCommand(new LogEntry(
                            index, in.readLong(), EntryKind.COMMAND, in.readLong(), Encodable.readBytes(in)));
                }
            }
            byte[] checksum = digest.digest();
            if (!Arrays.equals(checksum, in.readNBytes(checksum.length + 1))) {
                throw new IOException("its checksum is wrong");
            }
            return head;
        } catch (EOFException e) {
            throw new IOException("it ends too early", e);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Whether the backup in a stream is that of a durable state machine. Verifies nothing, and resets the stream. */
    public static boolean isDurable(BufferedInputStream stream) throws IOException {
        stream.mark(BLOCK_BYTES);
        DataInputStream in = new DataInputStream(stream);
        try {
            readHead(in);
            return in.readBoolean()
                    ? new ChunkedInputStream(in).read() == ApplicationStateMachine.DURABLE_FORMAT
                    : in.readBoolean();
        } catch (EOFException | IllegalArgumentException reportedByRead) {
            return false;
        } finally {
            stream.reset();
        }
    }

    private static GroupBackup readHead(DataInputStream in) throws IOException {
        if (in.readLong() != MAGIC) {
            throw new IOException("it is not the backup of a group");
        }
        long clusterId = in.readLong();
        long nodeId = in.readLong();
        long groupId = in.readLong();
        List<Long> hosts = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            hosts.add(in.readLong());
        }
        return new GroupBackup(
                clusterId, nodeId, groupId, hosts, new EntryId(in.readLong(), in.readLong()), in.readBoolean());
    }

    private static void readDatabase(DataInputStream in, Reader reader) throws IOException {
        Manifest manifest = Manifest.read(in);
        reader.onDatabase(manifest);
        for (Manifest.Item item : manifest.items()) {
            for (long offset = 0; offset < item.bytes(); offset += BLOCK_BYTES) {
                byte[] block = new byte[blockBytes(item, offset)];
                in.readFully(block);
                reader.onBlock(item.name(), offset, block);
            }
        }
    }

    /** Returns a new digest of the kind that ends a backup. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}
