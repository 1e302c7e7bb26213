package dev.seaworthy.sim.member;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.disk.BackingStoreException;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.member.storage.NodeStorage;
import dev.seaworthy.sim.narration.StoredEntries;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.Machine;
import dev.seaworthy.sim.world.MachineClock;
import dev.seaworthy.sim.world.Node;
import dev.seaworthy.sim.world.ProcessLoop;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.StoreException;

/**
 * One simulated machine: a disk and a clock that outlive crashes, and the processes that come and go on it. A machine
 * that loses its disk continues as a new member.
 */
final class SimNode implements Node {

    final int id;
    private final World world;
    private final MemberCluster cluster;
    private final Machine machine;
    final NodeMonitor monitor;
    final NodeStorage storage;
    private final DiskCorruptionInjector damage;
    private final FileLossInjector files;

    private int incarnation;
    private Member member;

    /** Null while the machine is down. */
    private NodeProcess process;

    /** The configuration that the replica uses, or last used if the process is down. */
    private Configuration configuration = Configuration.NONE;

    private long configurationIndex;

    SimNode(Member member, MemberCluster cluster) {
        this.member = member;
        id = (int) member.nodeId();
        this.cluster = cluster;
        world = cluster.world;
        machine = world.machine(id);
        monitor = new NodeMonitor(this, cluster);
        storage = new NodeStorage(new NodeStorageOwner(this, cluster), world);
        damage = new DiskCorruptionInjector(this, cluster);
        files = new FileLossInjector(world, this, damage);
    }

    /** The member that the machine is with its current disk. */
    Member member() {
        return member;
    }

    /** Null for the store in memory, and for a plain state machine without a server. */
    NodeApplication application() {
        return cluster.application == null ? null : cluster.application.node(id);
    }

    boolean hasDatabase() {
        return application() != null && application().database != null;
    }

    boolean answersOnWorkers() {
        return hasDatabase() || application() != null && application().hosted().evaluator() != null;
    }

    @Override
    public boolean isUp() {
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
        return machine.clock();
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

    /** The machine had another disk in a cluster that is lost, and gets the newest code. */
    void continueAfter(SimNode lost) {
        world.emit(() -> new MachineEvent.DiskReplaced(id, MemberName.in(member)));
        incarnation = lost.incarnation + ApplicationSpec.NEWEST_VERSION;
        upgrade();
    }

    /** Initializes the empty disk. */
    void format(Configuration initial) {
        storage.format(initial);
        files.takeCopies();
        configuration = initial;
        configurationIndex = 0;
    }

    @Override
    public void start() {
        assert !isUp() : "n" + id + " runs already";
        incarnation++;
        files.takeCopies();
        Restored restored;
        try {
            damage.interruptStart(incarnation);
            restored = storage.open();
            damage.checkVerdict(storage.verdict(), restored);
            process = new NodeProcess(this, cluster, incarnation);
            process.restore(restored);
        } catch (StoreException | IllegalArgumentException | BackingStoreException e) {
            world.onThrown(e);
            report("CANNOT_START", " cannot start from the data on its disk: ", e.getMessage());
            return;
        }
        world.emit(() ->
                StoredEntries.started(id, storage.durable().withAllPayloads(restored), cluster.history::describe));
        process.start();
        noteConfiguration();
        storage.checkFreeSpace();
        if (restored.hardState().recovering()) {
            cluster.onEvent(TriggerEvent.RECOVERY_BEGAN, id);
        }
        process.scheduleTimer();
    }

    @Override
    public void crash() {
        if (!isUp()) {
            return;
        }
        endApplication(true);
        machine.failPower(incarnation);
        end();
        // A crash may make unsynced writes durable: the restarted process builds on whatever survived.
        cluster.oracles.onDurable(id);
    }

    @Override
    public void terminate() {
        if (isUp() && !process.beginDraining()) {
            kill();
        }
    }

    @Override
    public void prepareRestart(boolean upgrades) {
        boolean outdated = upgrades && application() != null && application().runsPreviousCode();
        if (outdated || isUp() && process.isDraining()) {
            // At the heal, no fault accounts for this restart.
            world.disturbances().occur(id);
            kill();
        }
        if (outdated) {
            upgrade();
        }
    }

    @Override
    public void loseData(Fault fault) {
        if (files.isUnjudged()) {
            return;
        }
        switch (fault.kind()) {
            case LOSE_FILES -> files.inject(world.draws(RandomStream.DAMAGE, fault.id(), 0));
            case WIPE -> wipe();
            case LOSE_SUFFIX -> damage.loseSuffix(fault.id());
            case HOLE -> damage.loseFromTheMidst(fault.id());
            default -> damage.injectBitRot(fault.id());
        }
    }

    @Override
    public void rollBack(Runnable restore) {
        cluster.oracles.onRollback(id);
        restore.run();
    }

    @Override
    public void onErrorArmed(FaultKind kind) {
        if (kind == FaultKind.READ_ERROR) {
            storage.errors.failNextRead(true);
        }
    }

    @Override
    public void onErrorsDisarmed() {
        storage.errors.failNextRead(false);
    }

    @Override
    public void onSpaceChanged() {
        storage.checkFreeSpace();
    }

    @Override
    public void onClockJumped(long nanos) {
        if (cluster.served != null) {
            cluster.served.oracles().leases().onClockJump(world.now());
            cluster.served.oracles().retention().onClockJump(id, nanos);
        }
        if (isUp()) {
            process.scheduleTimer();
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
        world.emit(() -> new MachineEvent.Killed(id, storage.disk().unsynced()));
        storage.close();
        machine.endProcess();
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
        Member fresh = new Member(id, member.diskId() + 1);
        world.emit(() -> new MachineEvent.DiskReplaced(id, MemberName.in(fresh)));
        cluster.oracles.onWiped(id, fresh);
        end.run();
        member = fresh;
        damage.reset();
        storage.replaceDisk();
        if (application() != null) {
            application().wipe();
        }
        format(Configuration.NONE);
    }

    /** The database lacks commands that the log no longer has, so no process may start. The machine gets a new disk. */
    void requireRefusalOfDatabase() {
        try {
            Restored restored = storage.open();
            process = new NodeProcess(this, cluster, ++incarnation);
            process.restore(restored);
            report("OLD_DATABASE_UNNOTICED", " starts with a database that is behind its snapshot");
        } catch (IllegalArgumentException refusal) {
            if (!String.valueOf(refusal.getMessage()).contains("replace this member")) {
                report("CANNOT_START", " does not name its old database, but: ", refusal.getMessage());
            }
            world.emit(() -> new MachineEvent.StartRefused(id, refusal.getMessage()));
        }
        application().close();
        machine.endProcess();
        if (process != null) {
            end();
        }
        replaceDisk(() -> {});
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
        machine.failPower(incarnation, storage.disk().unsynced());
        if (isUp()) {
            end();
        }
    }

    /** The disk has failed: the replica halts, and the process ends. */
    void onStorageFailed(String evidence) {
        world.emit(() -> new DiskEvent.Failed(id, evidence));
        if (storage.disk().files().hasDamagedBlock()) {
            // The fault may have ended long ago.
            world.disturbances().occur(id);
        }
        replica().storageFailed(evidence);
        run();
        crash();
        world.faults().onProcessStopped(id);
    }

    /** The replica halts for a divergence. Its process ends, and a supervisor starts the next one. */
    void onDiverged() {
        cluster.service.divergences().onHalted(id, core().hardState());
        machine.tasksOfProcess().accept(0L, () -> {
            crash();
            world.faults().onProcessStopped(id);
        });
    }

    /** The next start runs the newest code of the application. */
    void upgrade() {
        if (application() != null) {
            application().upgrade();
        }
    }

    private void endApplication(boolean powerFails) {
        if (isUp() && application() != null) {
            application().onProcessEnding(powerFails, incarnation);
        }
    }

    private void end() {
        cluster.oracles.onCrashed(id);
        storage.onProcessEnded();
        if (process.server != null) {
            process.server.end();
        }
        cluster.service.disturb(id);
        process.loop.end();
        process = null;
    }

    @Override
    public ProcessLoop loop() {
        return process.loop;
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
        return clock().now();
    }

    private void report(String code, Object... story) {
        world.report("Recovery", code, node(id), Sentence.of(story));
    }
}
