package dev.seaworthy.sim.member;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.disk.LevelDbModel;
import dev.seaworthy.sim.disk.SimBlobs;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.member.storage.NodeStorage;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.log.HardStateCopies;
import dev.seaworthy.storage.records.HardStateRecord;
import dev.seaworthy.storage.records.KeyLayout;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Damages a machine's disk while the machine is down: loses entries, flips bits. The simulated world knows what the
 * next start must detect; the process does not. If no process may start from the damaged disk, the refusal is checked
 * at once, and the machine gets a new disk. Not thread safe.
 */
final class DiskCorruptionInjector {
    private static final int SUFFIX = 2;
    private static final int WHAT = 3;
    private static final int WHERE = 4;
    private static final int BIT = 5;
    private static final int OTHER_BIT = 6;
    private static final int COUNT = 7;
    private static final int LAYER = 10;
    private static final int FILE_PERCENT = 60;
    private static final int INTERRUPTED_START_PERCENT = 30;
    private static final int REPETITIONS_MAX = 2;
    private static final int WRITES_OF_START_MAX = 6;
    private static final int TABLES_UNTIL_COMPACTION_MAX = 4;

    /**
     * One in this many holes is a missing batch header, as left by a lost batch whose entries have all been rewritten
     * since.
     */
    private static final long HOLES_PER_LOST_HEADER = 4;

    private static final int ENTRY_PERCENT = 45;
    private static final int HEADER_PERCENT = 60;
    private static final int MARK_PERCENT = 70;
    private static final int BOTH_COPIES_PERCENT = 76;
    private static final int HEAD_PERCENT = 80;
    private static final int SNAPSHOT_PERCENT = 86;

    private static final byte[] BEFORE_ALL = {};
    private static final byte[] FIRST_ENTRY = KeyLayout.entryKey(0);

    private final SimNode node;
    private final World world;
    private final MemberCluster cluster;

    private enum Loss {
        HEADER,
        UNMARKED_SUFFIX,
        OTHER
    }

    /** What the next start must detect. */
    private final Set<Loss> losses = EnumSet.noneOf(Loss.class);

    /** The keys and bits that have been flipped since the last start. */
    private final Set<String> flipped = new TreeSet<>();
    /** Whether it may conclude that entries are lost, because the evidence to the contrary is gone. */
    private boolean doubtful;

    /** Whether a cut of the log file has taken an acknowledged entry. */
    private boolean mustRecover;

    DiskCorruptionInjector(SimNode node, MemberCluster cluster) {
        this.node = node;
        this.cluster = cluster;
        world = cluster.world;
    }

    /**
     * The machine loses power, and its disk loses the end of the log.
     *
     * @param cause keys the draw of how many entries are lost
     */
    void loseSuffix(int cause) {
        node.powerDown();
        long first = storage().firstIndex();
        long last = storage().lastIndex();
        if (last < first) {
            return;
        }
        // Short suffixes are more likely than long ones.
        long count = world.draws().logUniform(1, last - first + 1, RandomStream.DAMAGE, node.id, cause, SUFFIX);
        long from = firstLostWith(last - count + 1);
        Loss loss = from > storage().acknowledgedIndex() || from > storage().markedIndex()
                ? Loss.UNMARKED_SUFFIX
                : Loss.OTHER;
        if (mayLeaveNoTrace(loss)) {
            return;
        }
        world.emit(() -> new DiskEvent.EntriesLost(node.id, from, last, 0));
        losesFrom(from, loss);
        storage().loseFrom(from);
        cluster.oracles.onDurable(node.id);
    }

    /**
     * The machine loses power, and its disk loses a write that is older than some that survive: an unsynced batch, or
     * durable entries, or the header of a durable batch.
     */
    void loseFromTheMidst(int cause) {
        List<Integer> places = disk().inTheMidst(KeyLayout.logStartKey());
        if (!places.isEmpty()) {
            int place = places.get((int) below(places.size(), cause, WHERE));
            world.emit(() -> new DiskEvent.BatchLost(node.id));
            List<byte[]> changed = disk().loseUnsynced(place);
            node.powerDownKeepingAll();
            // Nothing is lost if later batches have replaced all that this one wrote to the log.
            if (changed.stream().anyMatch(this::belongsToTheLog)) {
                // It is unknown here which entries the later batches depend on, so the whole log may be affected.
                losesFrom(storage().firstIndex(), Loss.OTHER);
            }
            cluster.oracles.onDurable(node.id);
            return;
        }
        node.powerDown();
        List<byte[]> headers = headers();
        if (headers.size() > 1 && below(HOLES_PER_LOST_HEADER, cause, WHAT) == 0 && !mayLeaveNoTrace(Loss.HEADER)) {
            byte[] key = headers.get((int) below(headers.size(), cause, WHERE));
            world.emit(() -> new DiskEvent.HeaderLost(node.id));
            losesFrom(storage().firstIndex(), Loss.HEADER);
            disk().erase(key, Arrays.copyOf(key, key.length + 1));
            cluster.oracles.onDurable(node.id);
            return;
        }
        long first = storage().firstIndex();
        long last = storage().lastIndex();
        if (last <= first) {
            return;
        }
        long from = firstLostWith(first + below(last - first, cause, WHERE));
        long count = world.draws().logUniform(1, last - from, RandomStream.DAMAGE, node.id, cause, COUNT);
        if (world.scenario().disk().store() != null
                && disk().keys(KeyLayout.entryKey(from), KeyLayout.entryKey(from + count))
                        .isEmpty()) {
            // These entries are only a part of one pack.
            return;
        }
        world.emit(() -> new DiskEvent.EntriesLost(node.id, from, from + count - 1, last));
        losesFrom(cutAt(from), Loss.OTHER);
        disk().erase(KeyLayout.entryKey(from), KeyLayout.entryKey(from + count));
        cluster.oracles.onDurable(node.id);
    }

    /** Whether there is damage that no process has seen yet. */
    boolean isUnjudged() {
        return !losses.isEmpty() || doubtful;
    }

    /** The power may fail during a start. If that one finds a loss, the next may find none, but must still recover. */
    void interruptStart(int incarnation) {
        DrawSequence draws = world.draws(RandomStream.CRASH, -node.id, incarnation);
        boolean repeats =
                world.scenario().replica().has(Variation.INTERRUPTED_STARTS) && !isUnjudged() && disk().unsynced() == 0;
        if (losses.isEmpty() && !repeats
                || disk().files().hasDamagedBlock()
                || world.faults().suffers(node.id, FaultKind::liesInWait)
                || !draws.percent(INTERRUPTED_START_PERCENT)) {
            return;
        }
        for (int attempt = repeats ? 1 + draws.below(REPETITIONS_MAX) : 0; attempt >= 0; attempt--) {
            if (repeats) {
                // A start first writes and syncs each copy of the hard state.
                disk().interruptAfter(1 + 2 * draws.below(2));
            } else {
                disk().failAfter(draws.below(WRITES_OF_START_MAX));
            }
            var _ = storage().refusal();
            world.machine(node.id).failPower(incarnation - (attempt << Short.SIZE));
        }
        mustRecover |= !repeats;
        doubtful |= !repeats;
        losses.clear();
    }

    /** Checks the verdict of a process that starts. */
    void checkVerdict(Verdict verdict, Restored restored) {
        if (mustRecover && !restored.hardState().recovering()) {
            world.report(
                    "Recovery", "CUT_UNNOTICED", node(node.id), " lost the end of its log file, but does not recover");
        }
        boolean damaged = verdict instanceof Verdict.Damaged;
        boolean lost = !losses.isEmpty();
        if (lost != damaged && !(doubtful && damaged)) {
            world.report(
                    "Recovery",
                    "WRONG_VERDICT",
                    node(node.id),
                    lost ? " lost entries" : " lost nothing",
                    ", but judges its disk ",
                    verdict);
        }
        reset();
    }

    /** The damage so far no longer matters to the next start. */
    void reset() {
        losses.clear();
        flipped.clear();
        doubtful = false;
        mustRecover = false;
    }

    /**
     * A batch that has no durable mark yet, and loses both its header and its entries, is gone as if the power had
     * failed a moment earlier. No start can detect that.
     */
    private boolean mayLeaveNoTrace(Loss next) {
        Set<Loss> all = EnumSet.of(next);
        all.addAll(losses);
        return all.equals(EnumSet.of(Loss.HEADER, Loss.UNMARKED_SUFFIX));
    }

    /** The disk may have lost entries from {@code index} (inclusive) on. */
    private void losesFrom(long index, Loss loss) {
        cluster.oracles.onLost(node.id, index);
        losses.add(loss);
    }

    /** Whether a key is not that of a compacted entry that only waits for its deletion. */
    private boolean belongsToTheLog(byte[] key) {
        return !KeyLayout.isEntryKey(key) || KeyLayout.indexOf(key) >= storage().firstIndex();
    }

    /** The machine loses power, and part of the data on its disk rots. */
    void injectBitRot(int cause) {
        node.powerDown();
        if (world.scenario().disk().store() != null && below(100, cause, LAYER) < FILE_PERCENT) {
            rotFile(cause);
            return;
        }
        long percent = below(100, cause, WHAT);
        long first = storage().firstIndex();
        long last = storage().lastIndex();
        if (percent < ENTRY_PERCENT && first <= last) {
            List<byte[]> entries = disk().keys(KeyLayout.entryKey(first), KeyLayout.entryKey(last + 1));
            rotEntry(KeyLayout.indexOf(entries.get((int) below(entries.size(), cause, WHERE))), cause);
        } else if (percent >= ENTRY_PERCENT && percent < HEADER_PERCENT) {
            rotHeader(cause);
        } else if (percent >= HEADER_PERCENT && percent < MARK_PERCENT) {
            Slot mark = below(2, cause, WHERE) == 0 ? Slot.MARK_A : Slot.MARK_B;
            emitBitRot("the file " + mark.fileName());
            doubtful = true;
            flipBit(mark, cause, BIT);
        } else if (percent >= MARK_PERCENT && percent < BOTH_COPIES_PERCENT) {
            corrupt("both copies of the hard state", () -> {
                flipBit(Slot.HARD_STATE_A, cause, BIT);
                flipBit(Slot.HARD_STATE_B, cause, OTHER_BIT);
            });
        } else if (percent >= BOTH_COPIES_PERCENT && percent < HEAD_PERCENT) {
            boolean start = storage().durable().start() != null && below(2, cause, WHERE) == 0;
            byte[] key = start ? KeyLayout.logStartKey() : KeyLayout.configurationKey();
            corrupt(start ? "the log's beginning" : "the first configuration", () -> flipBit(key, cause));
        } else if (percent >= HEAD_PERCENT
                && percent < SNAPSHOT_PERCENT
                && storage().durable().start() != null) {
            rotSnapshot(SnapshotArchive.nameOf(storage().durable().start().snapshot()), cause);
        } else {
            rotOneCopy(cause);
        }
        cluster.oracles.onDurable(node.id);
    }

    private void rotFile(int cause) {
        LevelDbModel files = disk().files();
        if (files.batchesInLogFile() == 0 || below(2, cause, WHAT) == 0) {
            List<byte[]> keys = disk().keys(BEFORE_ALL, KeyLayout.entryKey(Long.MAX_VALUE));
            emitBitRot("a block of a table");
            files.damageBlock(
                    keys.get((int) below(keys.size(), cause, WHERE)),
                    2 + (int) below(TABLES_UNTIL_COMPACTION_MAX, cause, COUNT));
            return;
        }
        long batches =
                world.draws().logUniform(1, files.batchesInLogFile(), RandomStream.DAMAGE, node.id, cause, COUNT);
        emitBitRot("the log file, " + batches + " batches before its end");
        cutLogFile((int) batches, /* evident= */ true);
    }

    /** See {@link LevelDbModel#cutLogFile}. */
    void cutLogFile(int batches, boolean evident) {
        long acknowledged = Math.min(storage().acknowledgedIndex(), storage().lastIndex());
        cluster.oracles.onDamaged(node.id);
        disk().files().cutLogFile(batches, evident);
        doubtful = true;
        mustRecover |= storage().durable().lastIndex() < acknowledged;
        LogStart start = storage().durable().start();
        if (start != null && !blobs().isDurable(SnapshotArchive.nameOf(start.snapshot()))) {
            corrupt("the record of its only snapshot", () -> {});
        }
    }

    /** A pack is lost as a whole. */
    private long firstLostWith(long index) {
        return Math.max(
                storage().firstIndex(), Math.min(index, storage().durable().firstStoredWith(index)));
    }

    private void rotEntry(long index, int cause) {
        emitBitRot("entry " + index);
        losesFrom(cutAt(firstLostWith(index)), Loss.OTHER);
        flipBit(KeyLayout.entryKey(index), cause);
    }

    /**
     * The index from which entries may be lost if this one is; the start of the log if the snapshot covers the entry.
     */
    private long cutAt(long index) {
        LogStart start = storage().durable().start();
        return start == null || index > start.snapshot().last().index()
                ? index
                : storage().firstIndex();
    }

    private void rotHeader(int cause) {
        List<byte[]> headers = headers();
        byte[] key = headers.get((int) below(headers.size(), cause, WHERE));
        emitBitRot("the header of a batch");
        losesFrom(storage().firstIndex(), Loss.OTHER);
        flipBit(key, cause);
    }

    private List<byte[]> headers() {
        return disk().keys(BEFORE_ALL, FIRST_ENTRY).stream()
                .filter(key -> key.length > 1)
                .toList();
    }

    private void rotSnapshot(String name, int cause) {
        corrupt("the snapshot", () -> blobs().flipBit(name, below((long) blobs().size(name) * Byte.SIZE, cause, BIT)));
    }

    /** One copy of the hard state rots while the other one is intact, which must have no visible effect. */
    private void rotOneCopy(int cause) {
        HardStateRecord a = HardStateRecord.decodeOrNull(disk().durableValue(Slot.HARD_STATE_A));
        HardStateRecord b = HardStateRecord.decodeOrNull(disk().durableValue(Slot.HARD_STATE_B));
        boolean first = below(2, cause, WHERE) == 0;
        if (a == null || b == null) {
            return;
        }
        if (a.sequence() != b.sequence()) {
            // The older copy: an interrupted save has left a newer one, which was already observed to be durable.
            first = a.sequence() < b.sequence();
        }
        Slot slot = first ? Slot.HARD_STATE_A : Slot.HARD_STATE_B;
        emitBitRot("the file " + slot.fileName());
        flipBit(slot, cause, BIT);
        byte[] copyA = disk().durableValue(Slot.HARD_STATE_A);
        byte[] copyB = disk().durableValue(Slot.HARD_STATE_B);
        assert HardStateCopies.newest(copyA, copyB) != null : "one copy is left";
    }

    /** A record that the member cannot do without rots: no process may start from the disk. */
    private void corrupt(String what, Runnable damage) {
        emitBitRot(what);
        requireRefusal("bit rot in " + what, damage);
    }

    /** The next start may conclude that entries are lost. */
    void onEvidenceLost() {
        doubtful = true;
    }

    /** No process may start after this damage. The machine gets a new disk. */
    void requireRefusal(String what, Runnable damage) {
        node.replaceDisk(() -> {
            damage.run();
            String refusal = storage().refusal();
            if (refusal == null) {
                world.report("Recovery", "ROT_UNNOTICED", node.place(), " starts from a disk with ", what);
            } else {
                world.emit(() -> new MachineEvent.StartRefused(node.id, refusal));
            }
        });
    }

    private void flipBit(byte[] key, int cause) {
        long bits = (long) disk().durableValue(key).length * Byte.SIZE;
        long bit = below(bits, cause, BIT);
        // Flipping the same bit again would repair the record.
        while (!flipped.add(Arrays.toString(key) + bit)) {
            bit = (bit + 1) % bits;
        }
        disk().flip(key, bit);
    }

    private void flipBit(Slot slot, int cause, int what) {
        byte[] content = disk().durableValue(slot);
        boolean isHardState = slot == Slot.HARD_STATE_A || slot == Slot.HARD_STATE_B;
        // An interrupted write may have left bytes after the record, where a flip would damage nothing.
        int used = isHardState ? HardStateRecord.BYTES : content.length;
        while (used > 1 && content[used - 1] == 0) {
            used--;
        }
        disk().flip(slot, below((long) used * Byte.SIZE, cause, what));
    }

    private long below(long bound, int cause, int what) {
        return world.draws().below(bound, RandomStream.DAMAGE, node.id, cause, what);
    }

    private void emitBitRot(String what) {
        world.emit(() -> new DiskEvent.Rotted(node.id, what));
    }

    private NodeStorage storage() {
        return node.storage;
    }

    private SimDisk disk() {
        return node.storage.disk();
    }

    private SimBlobs blobs() {
        return node.storage.blobs();
    }
}
