package dev.seaworthy.storage.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.HostStorage.Stored;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.HardStateCopies;
import dev.seaworthy.storage.log.MultiplexedStore;
import dev.seaworthy.storage.log.PackedStore;
import dev.seaworthy.storage.log.PointReadFallback;
import dev.seaworthy.storage.records.HardStateRecord;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogId;
import dev.seaworthy.storage.thread.LogScheduler;
import dev.seaworthy.storage.thread.ReplicaLogQueue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The logs of all replicas of a host in one ordered store. Changes are staged, and become durable together with
 * {@link #commit}. With R for a replica's group id and replica id, 8 bytes each, the keys are:
 *
 * <pre>
 *   'G' R key   the keys of the replica's log, as for a single member
 *   'J' key     the {@link Journal}
 *   'R' R       registers the replica; empty, or its {@link RecoveryFence}
 *   'S' R slot  its hard state and marks, {@link KeyedSlots}
 *   'V'         the {@link HostRecord}
 * </pre>
 *
 * <p>Damage within a replica's keys affects only that replica, which gets the verdict that a single member would. If
 * commits are lost, any replica may have lost entries and votes. Each then starts as recovering, in a term above any it
 * has voted in and with its vote in that term spent. So does a replica whose very creation may have been lost, when the
 * catalog has it created again. A {@linkplain #recordRollback rollback} counts as such a loss.
 *
 * <p>Used by one thread at a time.
 */
public final class SharedLog implements LogScheduler.Store {
    private static final byte LOG = LogId.KIND;
    private static final byte REGISTRY = 'R';
    private static final byte SLOTS = 'S';
    private static final byte[] HOST_RECORD = {'V'};
    private static final byte[] NOTHING = {};
    private static final byte[] AFTER_ALL = {(byte) 0xFF};
    private static final int LOGS_FREED_PER_COMMIT_MAX = 4;
    private static final int PREFIX_BYTES = LogId.PREFIX_BYTES;

    private final OrderedStore store;
    private final Member self;
    private final Journal journal;
    private final Map<ReplicaId, DurableLogStore> logs = new LinkedHashMap<>();
    private final Map<Long, RecoveryFence> fences = new TreeMap<>();
    private HostRecord counters;
    private int packBytesMax;
    private boolean hasDamagedBlock;

    private SharedLog(OrderedStore store, Member self, Journal journal, HostRecord counters) {
        this.store = store;
        this.self = self;
        this.journal = journal;
        this.counters = counters;
        hasDamagedBlock = MultiplexedStore.skippedDamageOf(store).isPresent();
    }

    /**
     * Durably initializes empty stores with the replica of the catalog, once in the life of a host.
     *
     * @param hosts the initial hosts of the cluster; {@link Configuration#NONE} for a host that will join one
     */
    public static void init(OrderedStore store, SlotStore slots, Member self, Configuration hosts) {
        Journal.init(store, slots);
        Journal journal = new Journal(store, slots, new Verdict.Clean(), MarkSync.BEFORE_ACKNOWLEDGING);
        SharedLog log = new SharedLog(store, self, journal, new HostRecord(0, 0, 0, 0));
        log.create(new ReplicaId(GroupCatalog.GROUP_ID, self), hosts, 0);
        log.commit();
    }

    /**
     * Opens the stores, which the caller still has to close. {@link #openReplicas} comes next.
     *
     * @param below the verdict of the ordered store on its own files
     * @throws AmnesiaException if the host can no longer tell what it has promised
     * @throws StoreException if the stores cannot be read or written
     */
    public static SharedLog open(OrderedStore store, SlotStore slots, Member self, Verdict below, MarkSync markSync) {
        Journal journal = new Journal(store, slots, below, markSync);
        return new SharedLog(store, self, journal, HostRecord.decode(store.get(HOST_RECORD)));
    }

    /** Stores entries as a {@link PackedStore} does, unless the size is 0. To be called before a replica is opened. */
    public SharedLog withPacks(int bytesMax) {
        packBytesMax = bytesMax;
        return this;
    }

    /**
     * Verifies the log of every replica, in the order of their groups. Throws as {@link #open} does.
     *
     * @param loadedBytesMax the memory for the entries of all replicas together
     */
    List<Stored> openReplicas(long loadedBytesMax) {
        List<ReplicaId> registered = registered();
        boolean lost = journal.hasLoss();
        long lostReplicaId = Math.max(lost ? journal.replicaIdBound() : 0, counters.lostReplicaId());
        setCounters(new HostRecord(
                counters.starts() + HostStorage.BOOTS_PER_START,
                counters.catalogVersion(),
                counters.replicas(),
                lostReplicaId));
        Set<ReplicaId> marked = registered.stream()
                .filter(id -> lost || hasMissedRollback(id))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (lost || !marked.isEmpty()) {
            marked.forEach(id -> markRecovering(id, new KeyedSlots(range(SLOTS, id))));
            journal.endLoss();
            commit();
        }
        List<Stored> found = new ArrayList<>();
        for (ReplicaId id : registered) {
            try {
                long shareBytes = loadedBytesMax / registered.size();
                found.add(openLog(id, range(LOG, id), range(SLOTS, id), shareBytes, marked.contains(id)));
            } catch (AmnesiaException e) {
                found.add(unusable(id, e.verdict().why()));
            } catch (StoreException e) {
                hasDamagedBlock |= e instanceof DamagedStoreException;
                found.add(unusable(id, "its log cannot be read: " + e.getMessage()));
            }
        }
        commit();
        return found;
    }

    static Stored unusable(ReplicaId id, String why) {
        return new Stored(id, null, new Verdict.Amnesia(why).word(), why);
    }

    private List<ReplicaId> registered() {
        List<ReplicaId> ids = new ArrayList<>();
        store.scan(new byte[] {REGISTRY}, new byte[] {REGISTRY + 1}, (key, value) -> {
            if (key.length == PREFIX_BYTES) {
                ByteBuffer in = ByteBuffer.wrap(key, 1, PREFIX_BYTES - 1);
                ReplicaId id = new ReplicaId(in.getLong(), new Member(self.nodeId(), in.getLong()));
                ids.add(id);
                if (value.length > 0) {
                    fences.put(id.groupId(), RecoveryFence.decode(value));
                }
            }
        });
        if (ids.size() != counters.replicas()) {
            throw new AmnesiaException(
                    "this host has created " + counters.replicas() + " replicas, but finds " + ids.size());
        }
        return ids;
    }

    /** Whether the last loss may have taken this replica, or some of its writes. */
    private boolean mayBeLost(ReplicaId id) {
        return id.groupId() == GroupCatalog.GROUP_ID
                ? counters.lostReplicaId() == HostRecord.UNBOUNDED
                : id.member().diskId() <= counters.lostReplicaId();
    }

    /** Whether the replica has not begun its recovery, because it had halted or its process ended too early. */
    private boolean hasMissedRollback(ReplicaId id) {
        return mayBeLost(id)
                && newestIn(new KeyedSlots(range(SLOTS, id)))
                        .filter(it -> it.state().incarnation() < journal.epoch())
                        .isPresent();
    }

    private static Optional<HardStateRecord> newestIn(SlotStore slots) {
        try {
            return Optional.ofNullable(
                    HardStateCopies.newest(slots.read(Slot.HARD_STATE_A), slots.read(Slot.HARD_STATE_B)));
        } catch (StoreException unreadable) {
            return Optional.empty();
        }
    }

    private void markRecovering(ReplicaId id, SlotStore slots) {
        // Both copies are replaced, so any number will do.
        HardStateRecord old = newestIn(slots).orElse(new HardStateRecord(0, HardState.INITIAL));
        long sequence = old.sequence() + 1;
        HardState state = new HardState(
                journal.termBound(),
                id.member(),
                journal.epoch(),
                true,
                old.state().halt());
        for (Slot slot : List.of(Slot.HARD_STATE_A, Slot.HARD_STATE_B)) {
            slots.write(slot, new HardStateRecord(sequence, state).encode());
            slots.sync(slot);
        }
    }

    private Stored openLog(ReplicaId id, OrderedStore keys, OrderedStore slots, long loadedBytesMax, boolean lost) {
        OrderedStore own = new PointReadFallback(keys, () -> hasDamagedBlock = true);
        OrderedStore entries = packBytesMax == 0 ? own : new PackedStore(own, packBytesMax);
        DurableLogStore log = DurableLogStore.open(
                entries, new KeyedSlots(slots), new Verdict.Clean(), MarkSync.LATER, loadedBytesMax);
        logs.put(id, log);
        Verdict verdict = log.verdict();
        if (lost && !(verdict instanceof Verdict.Damaged)) {
            String why = journal.verdict() instanceof Verdict.Damaged damaged ? ": " + damaged.why() : "";
            verdict = new Verdict.Damaged(1, 0, "the shared log has lost writes, which may be this group's" + why);
        }
        String evidence = verdict instanceof Verdict.Damaged damaged ? damaged.why() : "";
        Stored stored = new Stored(id, log.restored(), verdict.word(), evidence);
        log.forgetRestored();
        return stored;
    }

    /** See {@link dev.seaworthy.engine.group.HostStorage#boot}. */
    long boot() {
        return journal.epoch() + counters.starts();
    }

    long catalogVersion() {
        return counters.catalogVersion();
    }

    /** See {@link dev.seaworthy.engine.group.HostStorage#accountsFor}. The result does not change afterwards. */
    LongPredicate accountedReplicaIds() {
        long lost = counters.lostReplicaId();
        long created = journal.replicaIdBound();
        return replicaId -> replicaId > lost && replicaId <= created;
    }

    /** The fences that {@link #openReplicas} has found, by group. */
    Map<Long, RecoveryFence> fences() {
        return fences;
    }

    /** Stages the fence of a registered replica; null for none. */
    void saveFence(ReplicaId id, RecoveryFence fence) {
        journal.stage(new WriteBatch().put(prefix(REGISTRY, id), fence == null ? NOTHING : fence.encode()));
    }

    /** Stages the creation of a replica. */
    Stored create(ReplicaId id, Configuration initial, long catalogVersion) {
        return create(id, initial, null, catalogVersion);
    }

    /** The same for a replica whose log starts from a durable snapshot. */
    Stored createFrom(ReplicaId id, SnapshotMeta snapshot, long catalogVersion) {
        return createFrom(id, snapshot, 0, catalogVersion);
    }

    /** The same for a replica that replaces its former self, and continues this incarnation. */
    Stored createFrom(ReplicaId id, SnapshotMeta snapshot, long incarnation, long catalogVersion) {
        long least = mayBeLost(id) ? journal.epoch() : 0;
        HardState state = new HardState(snapshot.last().term(), null, Math.max(incarnation, least), false);
        StorageBatch first = new StorageBatch(
                1, state, 1, StorageBatch.startingFrom(snapshot).start(), List.of());
        return create(id, snapshot.configuration(), first, catalogVersion);
    }

    private Stored create(ReplicaId id, Configuration initial, StorageBatch first, long catalogVersion) {
        PrefixedStore keys = range(LOG, id);
        PrefixedStore slots = range(SLOTS, id);
        keys.beginEmpty();
        slots.beginEmpty();
        DurableLogStore.init(keys, new KeyedSlots(slots), initial);
        if (first != null) {
            journal.coverTerm(first.hardState().term());
            journal.coverIncarnation(first.hardState().incarnation());
            DurableLogStore.open(keys, new KeyedSlots(slots)).write(first);
        }
        // A restored replica is created only once, so it cannot be one that was lost.
        boolean lost = first == null && mayBeLost(id);
        if (id.groupId() != GroupCatalog.GROUP_ID) {
            journal.coverReplicaId(id.member().diskId());
        }
        if (lost) {
            markRecovering(id, new KeyedSlots(slots));
        }
        Stored stored = openLog(id, keys, slots, 0, lost);
        keys.endEmpty();
        slots.endEmpty();
        journal.stage(new WriteBatch().put(prefix(REGISTRY, id), NOTHING));
        setCounters(counters.afterChange(catalogVersion, 1));
        return stored;
    }

    /** Stages the removal of a replica. Nothing else of it may be staged. */
    void remove(ReplicaId id, long catalogVersion) {
        logs.remove(id);
        if (store instanceof MultiplexedStore indexed) {
            // Without reading the entries, which could fail and would delay all groups.
            journal.stage(indexed.deletionOf(LogId.of(prefix(LOG, id))));
            range(LOG, id).deleteBefore(KeyLayout.BEFORE_ENTRIES, PointReadFallback.headKeys());
        } else {
            range(LOG, id).deleteBefore(AFTER_ALL, PointReadFallback.headKeys());
        }
        range(SLOTS, id)
                .deleteBefore(
                        AFTER_ALL,
                        Stream.of(Slot.values()).map(KeyedSlots::keyOf).toList());
        journal.stage(new WriteBatch().delete(prefix(REGISTRY, id)));
        setCounters(counters.afterChange(catalogVersion, -1));
    }

    /** Stages a new {@link #catalogVersion}, unless that is as high already. */
    void recordVersion(long catalogVersion) {
        if (catalogVersion > counters.catalogVersion()) {
            setCounters(counters.afterChange(catalogVersion, 0));
        }
    }

    /** Stages the loss, and returns the incarnation; see {@link HostStorage#recordRollback}. */
    long recordRollback(long incarnation) {
        journal.countLoss(incarnation);
        setCounters(counters.withLostReplicaId(HostRecord.UNBOUNDED));
        return journal.epoch();
    }

    /** See {@link HostStorage#boundLoss}. */
    void boundLoss(long incarnation, long catalogVersion) {
        if (unboundedLoss() == incarnation) {
            setCounters(counters.withLostReplicaId(Math.max(catalogVersion, journal.replicaIdBound())));
        }
    }

    /** See {@link HostStorage#unboundedLoss}. */
    long unboundedLoss() {
        return counters.lostReplicaId() == HostRecord.UNBOUNDED ? journal.epoch() : 0;
    }

    /** Stages a batch, at most one per replica and commit. Throws as {@link DurableLogStore#write} does. */
    void write(ReplicaId id, StorageBatch batch) {
        if (batch.hardState() != null) {
            journal.coverTerm(batch.hardState().term());
            journal.coverIncarnation(batch.hardState().incarnation());
        }
        try {
            logs.get(id).write(batch);
        } catch (ShortageException e) {
            // It could not open an older file to read an entry, and may be repeated.
            throw e;
        } catch (StoreException e) {
            // It must not fail later calls for the whole store, and the batch must not be repeated.
            logs.remove(id);
            throw new StoreException(e.getMessage(), e);
        }
    }

    /** See {@link DurableLogStore#read}. Nothing of the replica may be staged. */
    List<LogEntry> read(ReplicaId id, long firstIndex, long lastIndex) {
        return logs.get(id).read(firstIndex, lastIndex);
    }

    /** The same, but empty if the log is gone or unreadable. */
    List<LogEntry> tryRead(ReplicaId id, long firstIndex, long lastIndex) {
        try {
            return logs.containsKey(id) ? read(id, firstIndex, lastIndex) : List.of();
        } catch (StoreException unreadable) {
            return List.of();
        }
    }

    /** The log of one replica, for its queue. */
    ReplicaLogQueue.Log logOf(ReplicaId id) {
        return new ReplicaLogQueue.Log() {
            @Override
            public void write(StorageBatch merged, int batches) {
                SharedLog.this.write(id, merged);
            }

            @Override
            public List<LogEntry> read(long firstIndex, long lastIndex) {
                return SharedLog.this.read(id, firstIndex, lastIndex);
            }
        };
    }

    /** Like {@link DurableLogStore#freeSpace}, for all replicas and the removed ones. Nothing may be staged. */
    @Override
    public void freeSpace() {
        int staged = 0;
        for (DurableLogStore log : logs.values()) {
            if (freeSpace(log) && ++staged == LOGS_FREED_PER_COMMIT_MAX) {
                return;
            }
        }
        if (staged == 0) {
            store.reclaimSpace();
        }
    }

    private static boolean freeSpace(DurableLogStore log) {
        try {
            return log.freeSpace();
        } catch (StoreException damaged) {
            // It has read a damaged pack, and refuses the next request of its replica, which halts only that one.
            return false;
        }
    }

    /** Makes all staged changes durable, with one sync. After a refusal for lack of space, it may be repeated. */
    @Override
    public void commit() {
        if (journal.hasStaged()) {
            journal.commit();
        }
    }

    /** See {@link DurableLogStore#syncMark}. To be called before the stores are closed, unless a commit has failed. */
    @Override
    public void syncMark() {
        journal.syncMark();
    }

    @Override
    public boolean hasUnsyncedMark() {
        return journal.hasUnsyncedMark();
    }

    /** See {@link OrderedStore#failure}. May be called by any thread. */
    @Override
    public StoreException failure() {
        return store.failure();
    }

    /**
     * Whether the store is known to have a damaged block. A compaction fails when it reaches one; see
     * {@link LogSalvage}.
     */
    public boolean hasDamagedBlock() {
        return hasDamagedBlock || journal.hasDamagedBlock() || store.failure() instanceof DamagedStoreException;
    }

    /** The prefix of the log of the replica that a key belongs to; empty for a key of the host. */
    public static Optional<byte[]> logPrefixOf(byte[] key) {
        if (key.length < PREFIX_BYTES || key[0] != LOG && key[0] != SLOTS) {
            return Optional.empty();
        }
        byte[] prefix = Arrays.copyOf(key, PREFIX_BYTES);
        prefix[0] = LOG;
        return Optional.of(prefix);
    }

    static byte[] logPrefixOf(ReplicaId id) {
        return prefix(LOG, id);
    }

    private void setCounters(HostRecord next) {
        counters = next;
        journal.stage(new WriteBatch().put(HOST_RECORD, next.encode()));
    }

    private PrefixedStore range(byte kind, ReplicaId id) {
        return new PrefixedStore(store, prefix(kind, id), journal::stage);
    }

    private static byte[] prefix(byte kind, ReplicaId id) {
        return ByteBuffer.allocate(PREFIX_BYTES)
                .put(kind)
                .putLong(id.groupId())
                .putLong(id.member().diskId())
                .array();
    }
}
