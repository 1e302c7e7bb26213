package dev.seaworthy.kv.mvcc;

import dev.seaworthy.engine.session.SnapshotInput;
import dev.seaworthy.engine.session.SnapshotOutput;
import dev.seaworthy.kv.ByteText;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.kv.tree.CountedTree;
import dev.seaworthy.kv.tree.TreeBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * The store's part of a snapshot; {@link KvStateMachine} describes the format. It does not include the changes, which
 * can be derived from the pairs.
 */
public final class HistoryCodec {
    private HistoryCodec() {}

    public static void write(SnapshotOutput out, StoreView store) throws IOException {
        out.writeLong(store.revision());
        out.writeLong(store.compacted());
        out.writeInt(store.size());
        for (StoredPair pair : store.live()) {
            write(out, pair);
        }
        out.writeInt(store.pastSize());
        Iterable<HistoricalVersion> past = () -> store.versions().past().inKeyOrder(store.live());
        for (HistoricalVersion version : past) {
            write(out, version.before());
            out.writeLong(version.revision());
        }
    }

    private static void write(SnapshotOutput out, StoredPair pair) throws IOException {
        writeCounted(out, pair.packed(), PairLayout.keyStart(pair.packed()), pair.keyLength());
        writeCounted(out, pair.valueArray(), pair.valueOffset(), pair.valueLength());
        out.writeLong(pair.createRevision());
        out.writeLong(pair.modRevision());
        if (pair.lease() == 0) {
            out.writeLong(pair.version());
        } else {
            out.writeLong(-pair.version());
            out.writeLong(pair.lease());
        }
    }

    private static void writeCounted(SnapshotOutput out, byte[] bytes, int offset, int length) throws IOException {
        out.writeInt(length);
        out.write(bytes, offset, length);
    }

    /** @param leases whether pairs may have leases */
    public static History read(SnapshotInput in, boolean leases, StoreLimits limits) throws IOException {
        long revision = in.number("revision", 1, Long.MAX_VALUE);
        long compacted = in.number("compacted revision", 0, revision);
        CountedTree<StoredPair> live = readLive(in, revision, leases, limits);
        List<HistoricalVersion> past = readPast(in, revision, compacted, leases);
        List<Change> changes = sortedByRevision(link(live, past, compacted), compacted, revision);
        return new History(revision, compacted, live, past, changes, limits);
    }

    private static CountedTree<StoredPair> readLive(SnapshotInput in, long revision, boolean leases, StoreLimits limits)
            throws IOException {
        TreeBuilder<StoredPair> live = new TreeBuilder<>(LivePairs.empty(limits));
        int count = in.size("the number of keys", 0, Integer.MAX_VALUE);
        byte[] lastKey = new byte[0];
        for (int i = 0; i < count; i++) {
            KeyValue pair = readPair(in, revision, leases);
            if (Arrays.compareUnsigned(lastKey, pair.key()) >= 0) {
                throw outOfOrder(pair.key(), lastKey);
            }
            lastKey = pair.key();
            live.add(StoredPair.of(pair));
        }
        return live.build();
    }

    private static List<HistoricalVersion> readPast(SnapshotInput in, long revision, long compacted, boolean leases)
            throws IOException {
        List<HistoricalVersion> past = new ArrayList<>();
        int count = in.size("the number of past pairs", 0, Integer.MAX_VALUE);
        HistoricalVersion last = null;
        for (int i = 0; i < count; i++) {
            KeyValue pair = readPair(in, revision, leases);
            long end = in.number("end", Math.max(compacted, pair.modRevision()) + 1, revision);
            HistoricalVersion next = new HistoricalVersion(StoredPair.of(pair), end, null);
            if (last != null && HistoricalVersion.BY_KEY.compare(last, next) >= 0) {
                throw outOfOrder(pair.key(), last.before().key());
            }
            last = next;
            past.add(next);
        }
        return past;
    }

    private static KeyValue readPair(SnapshotInput in, long revision, boolean leases) throws IOException {
        byte[] key = in.bytes("key", Integer.MAX_VALUE);
        byte[] value = in.bytes("value", Integer.MAX_VALUE);
        long createRevision = in.number("createRevision", 2, revision);
        long modRevision = in.number("modRevision", createRevision, revision);
        // A key changes at most once per revision, so its version is bounded by the revisions since its creation.
        long since = modRevision - createRevision;
        long version = in.number("version", leases ? -since - 1 : 0, since + 1);
        long lease = version < 0 ? in.number("lease", Long.MIN_VALUE, Long.MAX_VALUE) : 0;
        if (Math.abs(version) < (since == 0 ? 1 : 2) || version < 0 && lease == 0) {
            throw new IllegalArgumentException("version " + version + " with lease " + lease + " of " + ByteText.of(key)
                    + ", created at " + createRevision + " and changed at " + modRevision);
        }
        return new KeyValue(key, value, createRevision, modRevision, Math.abs(version), lease);
    }

    /**
     * Links each past pair to the pair that replaced it, and returns the changes since the compaction, by key and
     * revision. Every pair that was present after the compaction is still a current or a past one.
     */
    private static List<Change> link(CountedTree<StoredPair> live, List<HistoricalVersion> past, long compacted) {
        List<Change> changes = new ArrayList<>(live.size() + past.size());
        Iterator<StoredPair> remaining = live.iterator();
        StoredPair nextLive = remaining.hasNext() ? remaining.next() : null;
        int nextPast = 0;
        StoredPair replacement = null;
        while (nextLive != null || nextPast < past.size()) {
            boolean isPast = isPastNext(nextLive, past, nextPast);
            StoredPair pair = isPast ? past.get(nextPast++).before() : nextLive;
            if (replacement == null && pair.modRevision() > compacted) {
                changes.add(pair);
            }
            replacement = null;
            if (isPast) {
                HistoricalVersion version = past.get(nextPast - 1);
                if (isPastNext(nextLive, past, nextPast)) {
                    replacement = replacement(version, past.get(nextPast).before());
                } else if (nextLive != null) {
                    replacement = replacement(version, nextLive);
                }
                if (replacement != null) {
                    past.set(nextPast - 1, new HistoricalVersion(pair, version.revision(), replacement));
                }
                changes.add(past.get(nextPast - 1));
            } else {
                nextLive = remaining.hasNext() ? remaining.next() : null;
            }
        }
        return changes;
    }

    private static boolean isPastNext(StoredPair nextLive, List<HistoricalVersion> past, int nextPast) {
        return nextPast < past.size()
                && (nextLive == null || past.get(nextPast).before().compareKey(nextLive) <= 0);
    }

    /** Returns the pair that follows a past one if it has replaced it; null if the key was removed. */
    private static StoredPair replacement(HistoricalVersion version, StoredPair following) {
        if (version.before().compareKey(following) != 0) {
            return null;
        }
        if (version.revision() > following.modRevision()) {
            throw new IllegalArgumentException(following.pair() + " came before revision " + version.revision()
                    + ", which ended " + version.before().pair());
        }
        return version.revision() == following.modRevision() ? following : null;
    }

    /** A stable counting sort. Comparing changes is slow, because they are scattered in memory. */
    private static List<Change> sortedByRevision(List<Change> changes, long compacted, long revision) {
        // Every revision after the first has a change, unless the store was imported.
        if (revision - compacted > changes.size() + 1L) {
            changes.sort(Change.ORDER);
            return changes;
        }
        int[] starts = new int[(int) (revision - compacted) + 1];
        for (Change change : changes) {
            starts[(int) (change.revision() - compacted)]++;
        }
        for (int i = 1; i < starts.length; i++) {
            starts[i] += starts[i - 1];
        }
        Change[] sorted = new Change[changes.size()];
        for (Change change : changes) {
            sorted[starts[(int) (change.revision() - compacted) - 1]++] = change;
        }
        return Arrays.asList(sorted);
    }

    private static IllegalArgumentException outOfOrder(byte[] key, byte[] last) {
        return new IllegalArgumentException("key " + ByteText.of(key) + " does not come after " + ByteText.of(last));
    }
}
