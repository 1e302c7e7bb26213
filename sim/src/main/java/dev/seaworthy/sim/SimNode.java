package dev.seaworthy.sim;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.disk.BackingStoreException;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.StoredEntries;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.MachineSpec;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.storage.StoreException;

/**
 * One simulated machine: a disk and a clock that outlive crashes, and the processes that come and go on it. A machine
 * that loses its disk continues as a new member.
 */
final class SimNode {
    private static final int CRASH_KEEP = 1;

    private final int id;
    private final World world;
    private final MachineClock clock;
    private final NodeMonitor monitor;
    private final NodeStorage storage;
    private final DiskCorruptionInjector damage;

    private int incarnation;
    private int disks;
    private Member member;
    private int capabilities;

    /** Null while the machine is down. */
    private NodeProcess process;

    /** The configuration that the replica uses, or last used if the process is down. */
    private Configuration configuration = Configuration.NONE;

    private long configurationIndex;

    SimNode(int id, World world) {
        this.id = id;
        this.world = world;
        MachineSpec spec = world.scenario().machines().get(id - 1);
        clock = new MachineClock(id, world);
        capabilities = spec.capabilities();
        member = MemberName.first(id);
        monitor = new NodeMonitor(this, world);
        storage = new NodeStorage(this, world);
        damage = new DiskCorruptionInjector(this, world);
    }

    int id() {
        return id;
    }

    /** The member that the machine is with its current disk. */
    Member member() {
        return member;
    }

    NodeStorage storage() {
        return storage;
    }

    DiskCorruptionInjector damage() {
        return damage;
    }

    NodeMonitor monitor() {
        return monitor;
    }

    /** The capabilities of the machine's release. */
    int capabilities() {
        return capabilities;
    }

    /** Null with a server, or for a plain state machine. */
    NodeApplication application() {
        return world.application() == null ? null : world.application().node(id);
    }

    boolean hasDatabase() {
        return application() != null && application().isDurable();
    }

    boolean isNewest() {
        return capabilities == Capabilities.ALL;
    }

    boolean isUp() {
        return process != null && process.replica() != null;
    }

    boolean isLeader() {
        return isUp() && replica().core().role() == RoleName.LEADER;
    }

    RaftCore core() {
        return replica().core();
    }

    Replica replica() {
        return process.replica();
    }

    /** The process that runs or is starting; null if there is none. */
    NodeProcess process() {
        return process;
    }

    MachineClock clock() {
        return clock;
    }

    /** Lets the process, if there is one, handle what has arrived. */
    void run() {
        if (isUp()) {
            process.run();
        }
    }

    long appliedIndex() {
        return isUp() ? replica().appliedIndex() : 0;
    }

    Configuration configuration() {
        return configuration;
    }

    long configurationIndex() {
        return configurationIndex;
    }

    /** Whether the disk has lost entries that the replica has not recovered yet. */
    boolean isRecovering() {
        return damage.isUnjudged() || storage.durable().hardState().recovering();
    }

    /** Initializes the empty disk. */
    void format(Configuration initial) {
        storage.format(initial);
        configuration = initial;
        configurationIndex = 0;
    }

    /** A process starts, for the first time or again, with what the disk holds. */
    void start() {
        assert !isUp() : "n" + id + " runs already";
        incarnation++;
        Restored restored;
        try {
            restored = storage.open();
            damage.checkVerdict(storage.verdict());
            process = new NodeProcess(this, world, incarnation);
            process.restore(restored);
        } catch (StoreException | IllegalArgumentException | BackingStoreException e) {
            world.report(
                    "Recovery", "CANNOT_START", node(id), " cannot start from the data on its disk: ", e.getMessage());
            return;
        }
        if (world.isTraced()) {
            world.emit(StoredEntries.started(id, storage.withAllPayloads(restored), world.history()::describe));
        }
        process.start();
        noteConfiguration();
        storage.checkFreeSpace();
        if (restored.hardState().recovering()) {
            world.onEvent(TriggerEvent.RECOVERY_BEGAN, id);
        }
        process.scheduleTimer();
    }

    /** The machine loses power: the process ends, and any number of unsynced writes are lost. */
    void crash() {
        if (!isUp()) {
            return;
        }
        endApplication(true);
        int unsynced = storage.unsynced();
        int keep = (int) world.draws().below(unsynced + 1L, RandomStream.CRASH, id, incarnation, CRASH_KEEP);
        int lost = unsynced - keep;
        long bytes = storage.blobs().unsyncedBytes();
        world.emit(() -> new MachineEvent.Crashed(id, lost, unsynced, bytes));
        storage.crash(keep, incarnation);
        end();
        // A crash may make unsynced writes durable: the restarted process builds on whatever survived.
        world.oracles().onDurable(id);
    }

    /**
     * The machine loses power, and its clock restarts, possibly at an earlier reading.
     *
     * @param cause keys the draw of the new reading
     */
    void reboot(int cause) {
        crash();
        clock.restart(cause);
    }

    /**
     * The clock leaps forward, whether or not the process is running.
     *
     * @param cause keys the draw of the distance
     */
    void jumpClock(int cause) {
        clock.jumpForward(cause);
        if (isUp()) {
            process.scheduleTimer();
        }
    }

    /** The process is asked to exit. It does so at once, or after it has drained its calls. */
    void terminate() {
        if (isUp() && !process.beginDraining()) {
            kill();
        }
    }

    /** A process that is still draining its calls has no more time for that. */
    void endDraining() {
        if (isUp() && process.isDraining()) {
            kill();
        }
    }

    /** The process is killed. The machine keeps what the process wrote, but its pending syncs are no longer awaited. */
    void kill() {
        if (isUp()) {
            process.shutDown();
        }
        if (!isUp()) {
            return;
        }
        endApplication(false);
        world.emit(() -> new MachineEvent.Killed(id, storage.unsynced()));
        storage.kill();
        end();
    }

    /** The machine loses its process and its disk, gets an empty disk, and continues as a new member. */
    void wipe() {
        crash();
        replaceDisk(() -> {});
    }

    /**
     * The machine, which must be down, gets an empty disk and continues as a new member.
     *
     * @param end the last use of the old disk, run after the oracles have learned that it is lost
     */
    void replaceDisk(Runnable end) {
        disks++;
        Member fresh = new Member(id, id * MemberName.DISKS_PER_NODE + disks);
        world.emit(() -> new MachineEvent.DiskReplaced(id, MemberName.in(fresh)));
        world.oracles().onWiped(id, fresh);
        end.run();
        member = fresh;
        damage.reset();
        storage.replaceDisk();
        if (application() != null) {
            application().wipe();
        }
        format(Configuration.NONE);
    }

    /** Makes sure that the machine has lost power; afterwards nothing on its disk is unsynced. */
    void powerDown() {
        if (isUp()) {
            crash();
        } else {
            // A killed process may have left unsynced writes.
            powerDownKeepingAll();
        }
    }

    /** The machine loses power right after everything written has reached the disk. */
    void powerDownKeepingAll() {
        endApplication(true);
        storage.crash(storage.unsynced(), incarnation);
        if (isUp()) {
            end();
        }
    }

    /** The disk has failed: the replica halts, and the process ends. */
    void onStorageFailed(String evidence) {
        world.emit(() -> new DiskEvent.Failed(id, evidence));
        replica().storageFailed(evidence);
        run();
        crash();
        world.faults().onProcessStopped(this);
    }

    /** The next start runs the newest release. */
    void upgrade() {
        if (application() != null) {
            application().upgrade();
        }
        capabilities = Capabilities.ALL;
    }

    void beginStall() {
        world.emit(() -> new DiskEvent.Stalled(id));
        storage.work().stall();
    }

    private void endApplication(boolean powerFails) {
        if (isUp() && application() != null) {
            application().onProcessEnding(powerFails, incarnation);
        }
    }

    private void end() {
        world.oracles().onCrashed(id);
        world.outcomes().ended(id);
        if (process.server() != null) {
            process.server().end();
            world.served().disturb();
        }
        process = null;
        clock.forgetSleep();
    }

    /** Pauses the process, and stops the clock until {@link #wake}. */
    void sleep() {
        if (isUp() && clock.fallAsleep()) {
            world.emit(() -> new MachineEvent.Suspended(id));
            process.pause();
        }
    }

    /** The clock continues from where it stopped; the process must be resumed separately. */
    void wake() {
        clock.resume();
    }

    void pause() {
        if (isUp()) {
            process.pause();
        }
    }

    void resume() {
        if (isUp()) {
            process.resume();
        }
    }

    String place() {
        return "n" + id;
    }

    void noteConfiguration() {
        configuration = core().configuration();
        configurationIndex = core().configurationIndex();
    }

    /** The reading of the machine's clock. */
    long localNow() {
        return clock.now();
    }
}
