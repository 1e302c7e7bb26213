package dev.seaworthy.service.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.seaworthy.etcd.leasepb.Lease;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.members.StateSummary;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.kv.store.StoreBuilder;
import dev.seaworthy.server.recovery.Standby;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.bolt.BoltReader;
import dev.seaworthy.service.bolt.BoltWriter;
import dev.seaworthy.service.protocol.FromEtcd;
import dev.seaworthy.service.protocol.Passwords;
import dev.seaworthy.service.protocol.ToEtcd;
import io.grpc.StatusRuntimeException;
import io.netty.util.collection.LongObjectHashMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The database in which etcd 3 keeps its state, and which its snapshots consist of. Keys with their revisions, past
 * versions, the last compaction and the leases are the same on both sides. Leases begin anew with their full time to
 * live, as after an election in etcd. {@link EtcdUsers} has the users and roles. What concerns the members of the
 * cluster is of no use to another one.
 *
 * <pre>
 *   key    revision (64 bits), "_", number of the change in the revision (64 bits), "t" if the key was removed;
 *          the pair, of which only the key counts if it was removed; or nothing, where only the revision counts,
 *          as after "snapshot restore --bump-revision"
 *   lease  id (64 bits); the lease
 *   meta   "finishedCompactRev" and "scheduledCompactRev"; a revision as in "key"
 *          "storageVersion"; the release of etcd that defined the schema, as text
 * </pre>
 */
public final class EtcdSnapshot {
    private static final String KEYS = "key";
    private static final String LEASES = "lease";
    private static final String META = "meta";
    private static final String COMPACTED = "finishedCompactRev";
    /** A compaction that may still be under way. What it has left of the revisions before it cannot be read. */
    private static final String COMPACTING = "scheduledCompactRev";

    private static final String STORAGE_VERSION = "storageVersion";
    private static final Pattern KNOWN_VERSIONS = Pattern.compile("3\\.[0-7](\\..*)?");

    private static final String INDEX = "consistent_index";

    /** What every member of etcd creates at its first start, and its tools expect. */
    private static final List<String> EMPTY = List.of("alarm", "cluster", "members", "members_removed");

    private static final int REVISION_BYTES = 2 * Long.BYTES + 1;

    /** A member writes backups beside a store that may be full, so only a small part of the heap is for sorting. */
    private static final long SORT_BYTES = Runtime.getRuntime().maxMemory() / 24;

    private EtcdSnapshot() {}

    /**
     * Reads a database.
     *
     * @param bytes its size; a checksum may follow in the file
     * @throws IOException if it cannot be read or is damaged
     */
    public static KvStateMachine read(Path file, long bytes) throws IOException {
        return read(file, bytes, new Passwords().secret(), BackupProgress.NONE);
    }

    /** @param tokenSecret the key for tokens, which the format has no place for */
    static KvStateMachine read(Path file, long bytes, byte[] tokenSecret, BackupProgress progress) throws IOException {
        try (BoltReader database = new BoltReader(file, bytes)) {
            StoreBuilder draft = new StoreBuilder(compacted(database));
            database.read(LEASES, (id, value) -> {
                Lease lease = Lease.parseFrom(value);
                long ttl = Math.max(1, Math.min(lease.getTTL(), dev.seaworthy.kv.Lease.TTL_SECONDS_MAX));
                draft.addLease(lease.getID(), ttl);
            });
            Revision current = new Revision(draft);
            readKeys(database, progress, current::add);
            current.flush();
            EtcdUsers.read(database, draft, tokenSecret);
            return draft.finish();
        } catch (InvalidProtocolBufferException | IllegalArgumentException | StatusRuntimeException e) {
            throw new IOException("it is damaged: " + e.getMessage(), e);
        }
    }

    /**
     * Counts what a database holds. Keeps no keys or values in memory, only a 64-bit hash of each key.
     *
     * @param bytes its size; a checksum may follow in the file
     * @throws IOException if it cannot be read or is damaged
     */
    static StateSummary summarize(Path file, long bytes) throws IOException {
        try (BoltReader database = new BoltReader(file, bytes)) {
            long compacted = compacted(database);
            long[] newest = {Math.max(1, compacted)};
            LongObjectHashMap<Boolean> present = new LongObjectHashMap<>();
            MessageDigest digest = Backup.sha256();
            readKeys(database, BackupProgress.NONE, (at, key, pair) -> {
                newest[0] = Math.max(newest[0], at);
                long hash = ByteBuffer.wrap(digest.digest(key.toByteArray())).getLong();
                var _ = pair == null ? present.remove(hash) : present.put(hash, Boolean.TRUE);
            });
            return new StateSummary(newest[0], compacted, present.size(), false);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IOException("it is damaged: " + e.getMessage(), e);
        }
    }

    /** Returns the revision of the last compaction, after checking that the database has a known schema. */
    private static long compacted(BoltReader database) throws IOException {
        Map<String, byte[]> meta = new TreeMap<>();
        database.read(META, (name, value) -> meta.put(new String(name, StandardCharsets.UTF_8), value));
        // Absent before etcd 3.6, and empty during the upgrade to it.
        String version = new String(meta.getOrDefault(STORAGE_VERSION, new byte[0]), StandardCharsets.UTF_8);
        if (!version.isEmpty() && !KNOWN_VERSIONS.matcher(version).matches()) {
            throw new IOException("it has the storage version " + version + ", and this release reads those of etcd up"
                    + " to 3.7: use a later release, or downgrade the etcd to 3.7 and take another snapshot");
        }
        return Stream.of(COMPACTED, COMPACTING)
                .filter(meta::containsKey)
                .mapToLong(name -> revision(meta.get(name)))
                .max()
                .orElse(0);
    }

    private static long revision(byte[] bytes) {
        boolean isMarked = bytes.length == REVISION_BYTES + 1 && bytes[REVISION_BYTES] == 't';
        long revision = bytes.length < Long.BYTES ? -1 : ByteBuffer.wrap(bytes).getLong();
        if (bytes.length != REVISION_BYTES && !isMarked || revision < 0) {
            throw new IllegalArgumentException("a revision of " + bytes.length + " bytes");
        }
        return revision;
    }

    private interface ChangeVisitor {
        /** @param pair null if the key was removed, or if it is the empty key of a revision without changes */
        void visit(long revision, ByteString key, KeyValue pair);
    }

    private static void readKeys(BoltReader database, BackupProgress progress, ChangeVisitor visitor)
            throws IOException {
        boolean found = database.read(KEYS, (revision, value) -> {
            progress.add("loading the backup", value.length);
            var pair = dev.seaworthy.etcd.mvccpb.KeyValue.parseFrom(value);
            long at = revision(revision);
            if (revision.length > REVISION_BYTES || value.length == 0) {
                visitor.visit(at, pair.getKey(), null);
            } else if (pair.getModRevision() == at) {
                visitor.visit(at, pair.getKey(), FromEtcd.pair(pair));
            } else {
                throw new IllegalArgumentException("revision " + pair.getModRevision() + " among those of " + at);
            }
        });
        if (!found) {
            throw new IOException("it is no database of etcd: it has no bucket '" + KEYS + "'");
        }
    }

    /**
     * Collects the changes of one revision. etcd lets a transaction put a key and delete an open-ended range that
     * contains it. Only the last change of the key is visible to reads, and our store keeps only that one.
     */
    private static final class Revision {
        private final StoreBuilder draft;
        private final Map<ByteString, KeyValue> lastChanges = new LinkedHashMap<>();
        private long number;

        Revision(StoreBuilder draft) {
            this.draft = draft;
        }

        void add(long at, ByteString key, KeyValue pair) {
            if (at != number) {
                flush();
                number = at;
            }
            lastChanges.put(key, pair);
        }

        void flush() {
            lastChanges.forEach((key, pair) -> {
                if (pair == null) {
                    draft.delete(key.toByteArray(), number);
                } else {
                    draft.put(pair);
                }
            });
            lastChanges.clear();
        }
    }

    /** Writes all buckets of a database. */
    static void write(BoltWriter database, StoreView store) throws IOException {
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
    }

    private static void writeKeys(StoreView store, BoltReader.Entries entries) throws IOException {
        Changes changes = new Changes(entries);
        try {
            if (store.compacted() > 0) {
                PairsByRevision.visit(
                        store,
                        store.compacted(),
                        SORT_BYTES,
                        pair -> changes.write(pair.modRevision(), pair.key(), pair));
            }
            store.visitEvents(
                    store.compacted() + 1, event -> changes.write(event.revision(), event.key(), event.after()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        if (store.revision() > Math.max(1, changes.revision)) {
            // The last revision has left no change, and etcd would use its number again.
            entries.entry(revision(store.revision(), 0, false), new byte[0]);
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
        void write(long at, byte[] key, KeyValue pair) {
            number = at == revision ? number + 1 : 0;
            revision = at;
            var value = pair == null
                    ? dev.seaworthy.etcd.mvccpb.KeyValue.newBuilder()
                            .setKey(ByteString.copyFrom(key))
                            .build()
                    : ToEtcd.pair(pair);
            try {
                entries.entry(revision(at, number, pair == null), value.toByteArray());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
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
