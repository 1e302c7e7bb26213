package dev.seaworthy.sim.member;

import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.sim.durable.DurableNode;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.log.HardStateCopies;
import dev.seaworthy.storage.records.HardStateRecord;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Loses one kind of a member's files, or replaces it by an older copy, while the others stay. The member must refuse to
 * start, recover, or be unaffected, depending on what is gone. Not thread safe.
 */
final class FileLossInjector {
    private static final byte[] EMPTY_SLOT = new byte[SlotStore.SLOT_BYTES];

    private final World world;
    private final SimNode node;
    private final DiskCorruptionInjector damage;

    // Copies from the last start.
    private final Map<Slot, byte[]> slots = new EnumMap<>(Slot.class);
    private Runnable restoreSnapshots;

    private boolean unjudged;

    FileLossInjector(World world, SimNode node, DiskCorruptionInjector damage) {
        this.world = world;
        this.node = node;
        this.damage = damage;
    }

    /** A process is about to start, or the disk is new. */
    void takeCopies() {
        for (Slot slot : Slot.values()) {
            slots.put(slot, disk().durableValue(slot));
        }
        restoreSnapshots = node.storage.blobs().backUp();
        unjudged = false;
    }

    /** Whether files are lost, and no process has started since. Further damage might then leave no evidence. */
    boolean isUnjudged() {
        return unjudged;
    }

    void inject(DrawSequence draws) {
        node.powerDown();
        if (damage.isUnjudged()) {
            return;
        }
        unjudged = true;
        boolean hasCopy = draws.percent(60);
        switch (draws.below(node.hasDatabase() ? 8 : 4)) {
            case 0 -> loseLog(hasCopy, draws);
            case 1 -> loseHardState(hasCopy, draws);
            case 2 -> loseMarks(hasCopy);
            case 3 -> loseSnapshots(hasCopy);
            default -> loseDatabase(draws);
        }
    }

    private void loseLog(boolean hasCopy, DrawSequence draws) {
        int batches =
                world.scenario().disk().store() == null ? 0 : disk().files().batchesInLogFile();
        // The loss of batches without a durable mark leaves no evidence.
        if (hasCopy && batches > 1 && node.storage.markedIndex() == node.storage.lastIndex()) {
            trace("log", true);
            damage.cutLogFile((int) draws.logUniform(2, batches), /* evident= */ false);
        } else {
            damage.requireRefusal(trace("log", false), () -> disk().erase(new byte[0], new byte[] {-1}));
        }
    }

    /** Only an entry of a later term shows that both copies are outdated. */
    private void loseHardState(boolean hasCopy, DrawSequence draws) {
        HardStateRecord old = HardStateCopies.newest(slots.get(Slot.HARD_STATE_A), slots.get(Slot.HARD_STATE_B));
        if (draws.percent(50)
                && (!hasCopy || old.state().term() < node.storage.durable().termAt(node.storage.lastIndex()))) {
            damage.requireRefusal(
                    trace("hard state", hasCopy), () -> replace(hasCopy, Slot.HARD_STATE_A, Slot.HARD_STATE_B));
        } else if (Arrays.equals(disk().durableValue(Slot.HARD_STATE_A), disk().durableValue(Slot.HARD_STATE_B))) {
            Slot slot = draws.oneOf(List.of(Slot.HARD_STATE_A, Slot.HARD_STATE_B));
            trace("file " + slot.fileName(), hasCopy);
            replace(hasCopy, slot);
        }
    }

    private void loseMarks(boolean hasCopy) {
        trace("marks", hasCopy);
        damage.onEvidenceLost();
        replace(hasCopy, Slot.MARK_A, Slot.MARK_B);
    }

    private void replace(boolean hasCopy, Slot... lost) {
        for (Slot slot : lost) {
            disk().overwrite(slot, hasCopy ? slots.get(slot) : EMPTY_SLOT);
        }
    }

    private void loseSnapshots(boolean hasCopy) {
        String what = trace("snapshots", hasCopy);
        LogStart start = node.storage.durable().start();
        int neededBytes = durableBytes(start);
        if (hasCopy) {
            restoreSnapshots.run();
        } else {
            node.storage.blobs().loseAll();
        }
        // The copy may have a torn file of the same name.
        if (start != null && (durableBytes(start) < 0 || durableBytes(start) < neededBytes)) {
            damage.requireRefusal(what, () -> {});
        }
    }

    /** The size of the snapshot that the log begins after; -1 if there is none. */
    private int durableBytes(LogStart start) {
        String name = start == null ? null : SnapshotArchive.nameOf(start.snapshot());
        return name != null && node.storage.blobs().isDurable(name)
                ? node.storage.blobs().size(name)
                : -1;
    }

    private void loseDatabase(DrawSequence draws) {
        DurableNode database = node.application().database;
        database.loseFiles(draws);
        LogStart start = node.storage.durable().start();
        if (start != null && !database.hasSynced(start.snapshot().last().index())) {
            node.requireRefusalOfDatabase();
        }
    }

    private String trace(String files, boolean hasCopy) {
        String what = (hasCopy ? "an older copy of its " : "no ") + files;
        world.emit(() -> new MachineEvent.ApplicationStep(node.id, "is left with " + what));
        return what;
    }

    private SimDisk disk() {
        return node.storage.disk();
    }
}
