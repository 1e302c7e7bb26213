package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.seaworthy.etcd.leasepb.Lease;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.kv.StoreDraft;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.service.bolt.BoltReader;
import dev.seaworthy.service.bolt.BoltWriter;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The database in which etcd 3 keeps its state, and which its snapshots consist of. Keys with their revisions, past
 * versions, the last compaction and the leases are the same on both sides. Leases begin anew with their full time to
 * live, as after an election in etcd. {@link EtcdUsers} has the users and roles. What concerns the members of the
 * cluster is of no use to another one.
 *
 * <pre>
 *   key    revision (64 bits), "_", number of the change in the revision (64 bits), "t" if the key was removed;
 *          the pair, of which only the key counts if it was removed
 *   lease  id (64 bits); the lease
 *   meta   "finishedCompactRev" and "scheduledCompactRev"; a revision as in "key"
 * </pre>
 */
final class EtcdSnapshot {
    private static final String KEYS = "key";
    private static final String LEASES = "lease";
    private static final String META = "meta";
    private static final String COMPACTED = "finishedCompactRev";
    /** A compaction that may still be under way. What it has left of the revisions before it cannot be read. */
    private static final String COMPACTING = "scheduledCompactRev";

    private static final String INDEX = "consistent_index";

    /** What every member of etcd creates at its first start, and its tools expect. */
    private static final List<String> EMPTY = List.of("alarm", "cluster", "members", "members_removed");

    private static final int REVISION_BYTES = 2 * Long.BYTES + 1;

    private EtcdSnapshot() {}

    /**
     * Reads a database.
     *
     * @param bytes its size; a checksum may follow in the file
     * @throws IOException if it cannot be read or is damaged
     */
    static KvStateMachine read(Path file, long bytes) throws IOException {
        try (BoltReader database = new BoltReader(file, bytes)) {
            StoreDraft draft = new StoreDraft(compacted(database));
            database.read(LEASES, (id, value) -> {
                Lease lease = Lease.parseFrom(value);
                long ttl = Math.max(1, Math.min(lease.getTTL(), dev.seaworthy.kv.Lease.TTL_SECONDS_MAX));
                draft.addLease(lease.getID(), ttl);
            });
            if (!database.read(KEYS, (revision, value) -> add(draft, revision, value))) {
                throw new IOException("it is no database of etcd: it has no bucket '" + KEYS + "'");
            }
            EtcdUsers.read(database, draft);
            return draft.finish();
        } catch (InvalidProtocolBufferException | IllegalArgumentException | StatusRuntimeException e) {
            throw new IOException("it is damaged: " + e.getMessage(), e);
        }
    }

    private static long compacted(BoltReader database) throws IOException {
        long[] compacted = {0};
        database.read(META, (name, value) -> {
            String text = new String(name, StandardCharsets.UTF_8);
            if (text.equals(COMPACTED) || text.equals(COMPACTING)) {
                compacted[0] = Math.max(compacted[0], revision(value));
            }
        });
        return compacted[0];
    }

    private static long revision(byte[] bytes) {
        boolean isMarked = bytes.length == REVISION_BYTES + 1 && bytes[REVISION_BYTES] == 't';
        long revision = bytes.length < Long.BYTES ? -1 : ByteBuffer.wrap(bytes).getLong();
        if (bytes.length != REVISION_BYTES && !isMarked || revision < 0) {
            throw new IllegalArgumentException("a revision of " + bytes.length + " bytes");
        }
        return revision;
    }

    private static void add(StoreDraft draft, byte[] revision, byte[] value) throws IOException {
        var pair = dev.seaworthy.etcd.mvccpb.KeyValue.parseFrom(value);
        byte[] key = pair.getKey().toByteArray();
        long at = revision(revision);
        if (revision.length > REVISION_BYTES) {
            draft.delete(key, at);
        } else if (pair.getModRevision() == at) {
            draft.put(new KeyValue(
                    key,
                    pair.getValue().toByteArray(),
                    pair.getCreateRevision(),
                    at,
                    pair.getVersion(),
                    pair.getLease()));
        } else {
            throw new IllegalArgumentException("revision " + pair.getModRevision() + " among those of " + at);
        }
    }

    /**
     * Writes a database.
     *
     * @param file an empty file, open for writing
     */
    static void write(FileChannel file, StoreView store) throws IOException {
        BoltWriter database = new BoltWriter(file);
        for (String bucket : EMPTY) {
            database.write(bucket, entries -> {});
        }
        EtcdUsers.write(database, store.auth());
        database.write(KEYS, entries -> writeKeys(store, entries));
        database.write(LEASES, entries -> {
            List<dev.seaworthy.kv.Lease> leases = new ArrayList<>(store.leases());
            leases.removeIf(lease -> lease.id() == Standby.LEASE);
            leases.sort((a, b) -> Long.compareUnsigned(a.id(), b.id()));
            for (var lease : leases) {
                Lease value = Lease.newBuilder()
                        .setID(lease.id())
                        .setTTL(lease.ttlSeconds())
                        .build();
                entries.entry(number(lease.id()), value.toByteArray());
            }
        });
        database.write(META, entries -> {
            entries.entry(INDEX.getBytes(StandardCharsets.UTF_8), number(1));
            if (store.compacted() > 0) {
                byte[] compacted = revision(store.compacted(), 0, false);
                entries.entry(COMPACTED.getBytes(StandardCharsets.UTF_8), compacted);
                entries.entry(COMPACTING.getBytes(StandardCharsets.UTF_8), compacted);
            }
        });
        database.finish();
    }

    private static void writeKeys(StoreView store, BoltReader.Entries entries) throws IOException {
        Changes changes = new Changes(entries);
        List<KeyValue> kept = new ArrayList<>();
        if (store.compacted() > 0) {
            store.visit(KeyRange.all(), store.compacted(), kept::add);
        }
        kept.sort(
                Comparator.comparingLong(KeyValue::modRevision).thenComparing(KeyValue::key, Arrays::compareUnsigned));
        for (KeyValue pair : kept) {
            changes.write(pair.modRevision(), pair.key(), pair);
        }
        List<dev.seaworthy.kv.Event> events = new ArrayList<>();
        store.visitEvents(store.compacted() + 1, events::add);
        for (var event : events) {
            changes.write(event.revision(), event.key(), event.after());
        }
    }

    /** Numbers the changes of each revision. Ours have no order among them, so that of the keys is as good as any. */
    private static final class Changes {
        private final BoltReader.Entries entries;
        private long revision;
        private long number;

        Changes(BoltReader.Entries entries) {
            this.entries = entries;
        }

        /** @param pair null if the key was removed */
        void write(long at, byte[] key, KeyValue pair) throws IOException {
            number = at == revision ? number + 1 : 0;
            revision = at;
            var value = pair == null
                    ? dev.seaworthy.etcd.mvccpb.KeyValue.newBuilder()
                            .setKey(ByteString.copyFrom(key))
                            .build()
                    : ToEtcd.pair(pair);
            entries.entry(revision(at, number, pair == null), value.toByteArray());
        }
    }

    private static byte[] revision(long revision, long number, boolean removed) {
        ByteBuffer bytes = ByteBuffer.allocate(REVISION_BYTES + (removed ? 1 : 0));
        bytes.putLong(revision).put((byte) '_').putLong(number);
        return (removed ? bytes.put((byte) 't') : bytes).array();
    }

    private static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
