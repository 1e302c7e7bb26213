package dev.seaworthy.sim.world;

import dev.seaworthy.sim.disk.CrashRandom;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.sim.disk.Volume;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.kernel.RandomStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** The hardware of one node: a clock and a disk, which outlive its processes. */
public final class Machine {
    // The last number of a draw's key: what is drawn about a power failure.
    private static final int TORN = 0;
    private static final int KEPT = 1;
    private static final int BACKING_STORE = 2;
    private static final int BLOBS = 3;

    private final int id;
    private final World world;
    private final MachineClock clock;
    private final DiskQueue work;
    private final DiskQueue database;
    private final Map<String, LongSupplier> budgets = new TreeMap<>();
    private Volume volume;
    private int endedProcesses;
    private boolean isInSnapshotLoad;

    Machine(int id, World world) {
        this.id = id;
        this.world = world;
        clock = new MachineClock(id, world);
        work = new DiskQueue(id, world);
        database = new DiskQueue(id, world);
    }

    public MachineClock clock() {
        return clock;
    }

    /** The operations in progress on its disk. */
    public DiskQueue work() {
        return work;
    }

    /** The calls of its databases, which can hang while the disk works. */
    public DiskQueue database() {
        return database;
    }

    /** The content of its disk. */
    public Volume volume() {
        return volume;
    }

    /** Installs a disk with these keys and no snapshots. */
    public Volume replaceDisk(SimDisk keys) {
        keys.files().configure(world.scenario().disk().store());
        volume = new Volume(
                keys,
                world.scenario().hosts() != null || world.scenario().disk().limitsSnapshots());
        return volume;
    }

    /** The present process must have returned all bytes of this budget when it is at rest. */
    public void watchBudget(String name, LongSupplier heldBytes) {
        budgets.put(name, heldBytes);
    }

    /** Describes a budget that is not back at zero; empty if all are. */
    public Optional<String> heldBudget() {
        return budgets.entrySet().stream()
                .filter(it -> it.getValue().getAsLong() != 0)
                .findFirst()
                .map(it ->
                        "n" + id + " holds " + it.getValue().getAsLong() + " bytes of its budget for " + it.getKey());
    }

    /** Returns what runs a task after a delay, unless the present process has ended by then. */
    public BiConsumer<Long, Runnable> tasksOfProcess() {
        int ended = endedProcesses;
        return (nanos, task) -> world.schedule(world.now() + nanos, EventKind.SERVER_TASK, id, 0, () -> {
            if (ended == endedProcesses) {
                task.run();
            }
        });
    }

    /** The power fails, and any number of unsynced writes are lost. The key selects the draws. */
    public void failPower(int key) {
        int unsynced = volume.keys().unsynced();
        int kept = (int) world.draws().below(unsynced + 1L, RandomStream.CRASH, id, key, KEPT);
        world.emit(() -> new MachineEvent.Crashed(
                id, unsynced - kept, unsynced, volume.blobs().unsyncedBytes()));
        failPower(key, kept);
    }

    /** The same, where so many unsynced writes survive, and a random part of the unsynced snapshot data. */
    public void failPower(int key, int kept) {
        boolean torn = world.draws().below(2, RandomStream.CRASH, id, key, TORN) == 0;
        volume.keys().crash(kept, torn, chanceOf(key, BACKING_STORE));
        volume.blobs().crash(chanceOf(key, BLOBS));
        endProcess();
    }

    private CrashRandom chanceOf(int key, int part) {
        return (bound, what) -> world.draws().below(bound, RandomStream.CRASH, id, key, what << 2 | part);
    }

    /** The process is gone. The machine keeps what it has written, but its pending syncs are no longer awaited. */
    public void endProcess() {
        endedProcesses++;
        budgets.clear();
        volume.close();
        work.onProcessEnded();
        database.onProcessEnded();
        clock.forgetSleep();
        world.outcomes().ended(id);
    }

    /** Runs a task that production runs on the thread that loads snapshots. */
    public void runSnapshotLoad(Runnable task) {
        isInSnapshotLoad = true;
        try {
            task.run();
        } finally {
            isInSnapshotLoad = false;
        }
    }

    /** Whether the caller is such a task. */
    public boolean isInSnapshotLoad() {
        return isInSnapshotLoad;
    }
}
