package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.disk.BackingStoreFactory;
import dev.seaworthy.sim.disk.LevelDbModel;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.group.disk.SharedDisk;
import dev.seaworthy.sim.group.disk.StoredReplica;
import dev.seaworthy.sim.group.served.JoinRequests;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.Machine;
import dev.seaworthy.sim.world.Node;
import dev.seaworthy.sim.world.ProcessLoop;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.group.RebuildPolicy;
import dev.seaworthy.storage.group.SharedLog;
import java.nio.ByteBuffer;
import java.util.List;

/** One machine, through all its processes and disks. */
public final class SimHost implements Node {

    private static final int INTERRUPTED_START_PERCENT = 10;
    private static final int WRITES_OF_START_MAX = 16;

    public final int id;
    public final Machine hardware;

    /** Decides what crashes leave behind. */
    final DrawSequence draws;

    public SharedDisk disk;
    public LifeCycleOracle lifeCycle;
    public EvidenceOracle evidence;
    public HostApplications applications;

    /** Null while the machine is down. */
    public HostProcess process;

    /** Whether its processes run the state machine from which the run upgrades. */
    public boolean runsPreviousCode;

    /** Whether a recovery of the catalog has excluded it. Its replica of the former catalog is not judged. */
    public boolean isFenced;

    /** Keeps it from starting. */
    public boolean isLost;

    private final World world;
    private final HostCluster cluster;

    /** False before it is added to the cluster, and after it was removed. */
    private boolean inService;

    private boolean commissioned;
    private int starts;
    private int powerFailures;

    /** Null unless the disk is empty, and no host has admitted it yet. */
    private JoinRequests joining;

    SimHost(HostCluster cluster, int id, Configuration hosts) {
        this.cluster = cluster;
        world = cluster.world;
        this.id = id;
        draws = world.draws(RandomStream.CRASH, id, 0);
        hardware = world.machine(id);
        runsPreviousCode = cluster.upgrades();
        format(MemberName.first(id), hosts);
    }

    private void format(Member member, Configuration hosts) {
        disk = new SharedDisk(
                hardware,
                member,
                hosts,
                BackingStoreFactory.ofHosts(world.scenario().seed()).create(id, member.diskId()));
        evidence = new EvidenceOracle(cluster, disk);
        lifeCycle = new LifeCycleOracle(cluster, disk, evidence::hadProof);
        applications = new HostApplications(cluster, this);
        stopJoining();
        joining = hosts.contains(member) ? null : new JoinRequests(cluster.clients, member, this::onAdmitted);
    }

    private void stopJoining() {
        if (joining != null) {
            joining.end();
        }
    }

    private void onAdmitted() {
        trace("is admitted");
        joining = null;
        start();
    }

    public Member member() {
        return disk.member;
    }

    public boolean isInService() {
        return inService;
    }

    public boolean hasRun() {
        return starts > 0;
    }

    public boolean wasCommissioned() {
        return commissioned;
    }

    public void commission() {
        inService = true;
        commissioned = true;
        world.disturbances().begin(id);
        start();
    }

    public void decommission() {
        terminate();
        stopJoining();
        inService = false;
        world.disturbances().end(id);
    }

    void receive(ByteBuffer frame) {
        if (process != null) {
            process.heardNanos = world.now();
            process.execute(host -> host.receive(frame));
        }
    }

    public void startAfter(long nanos) {
        world.after(nanos, this::start);
    }

    /** Starts a process unless there is one. With an empty disk, it does so when it has been admitted. */
    @Override
    public void start() {
        if (process != null || !inService || isLost) {
            return;
        }
        if (joining != null) {
            joining.begin();
            return;
        }
        if (starts > 0 && draws.percent(INTERRUPTED_START_PERCENT)) {
            interruptStart();
        }
        HostProcess started;
        try {
            started = RebuildPolicy.open(new Startup(), disk.rebuildRequest);
        } catch (AmnesiaException | DamagedStoreException refusal) {
            if (!refusal.getMessage().contains(LevelDbModel.BLOCK_DAMAGE)) {
                lifeCycle.onCatalogUnusable(refusal.getMessage());
            }
            replaceDisk();
            start();
            return;
        } catch (StoreException failure) {
            if (!(failure.getCause() instanceof DiskFullException) || disk.volume.usableBytes() > 0) {
                throw failure;
            }
            // The rebuild needs space.
            startAfter(world.timeoutNanos());
            return;
        }
        world.emit(() -> new MachineEvent.HostStarted(id));
        world.disturbances().endSilently(id);
        process = started;
        started.start();
    }

    /** The simulated files of a process that starts. */
    private final class Startup implements RebuildPolicy.Disk<HostProcess> {
        private final HostProcess started = new HostProcess(cluster, SimHost.this, ++starts);

        @Override
        public HostProcess open() {
            try {
                started.open();
                return started;
            } catch (StoreException e) {
                hardware.endProcess();
                throw e;
            }
        }

        @Override
        public SharedLog logOf(HostProcess opened) {
            return disk.log();
        }

        @Override
        public void close(HostProcess opened) {
            hardware.endProcess();
        }

        @Override
        public void rebuild() {
            try {
                disk.rebuild(cluster.spec, lifeCycle::onDamage);
                trace("rebuilds its log");
            } catch (StoreException e) {
                trace("cannot rebuild its log: " + e.getMessage());
                if (!disk.mayFailRebuild()) {
                    lifeCycle.onCatalogUnusable(e.getMessage());
                }
                throw e;
            }
        }

        @Override
        public void onRebuildFailed(StoreException failure) {
            trace("goes on with its damaged log");
        }
    }

    private void interruptStart() {
        disk.volume.failAfter(draws.below(WRITES_OF_START_MAX));
        try {
            disk.open(cluster.spec, (lane, work, done) -> {});
        } catch (StoreException interrupted) {
            // A refusal of the data is repeated by the next start, which reports it.
        }
        trace("loses power while it starts");
        hardware.failPower(++powerFailures);
    }

    /** The machine, which is down, gets an empty disk and is another member from now on. */
    void replaceDisk() {
        world.disturbances().occur(id);
        format(new Member(id, member().diskId() + 1), Configuration.NONE);
        world.emit(() -> new MachineEvent.DiskReplaced(id, MemberName.in(member())));
    }

    @Override
    public void terminate() {
        if (process != null) {
            world.emit(() -> new MachineEvent.Killed(id, 0));
            end(false);
            hardware.endProcess();
        }
    }

    @Override
    public void prepareRestart(boolean upgrades) {
        if (upgrades && runsPreviousCode) {
            terminate();
            runsPreviousCode = false;
        }
    }

    public void upgradeNow() {
        boolean wasUp = isUp();
        prepareRestart(true);
        if (wasUp) {
            start();
        }
    }

    @Override
    public void crash() {
        if (process != null) {
            end(true);
        }
        hardware.failPower(++powerFailures);
        lifeCycle.onDiskChanged();
    }

    private void end(boolean powerFails) {
        world.disturbances().begin(id);
        cluster.onHostLost(id);
        HostProcess ended = process;
        process = null;
        ended.end(powerFails);
    }

    @Override
    public boolean isUp() {
        return process != null;
    }

    @Override
    public ProcessLoop loop() {
        return process.loop;
    }

    @Override
    public void pause() {
        if (isUp()) {
            Node.super.pause();
            cluster.onHostLost(id);
        }
    }

    @Override
    public void loseData(Fault fault) {
        crash();
        evidence.onDataLost();
        new DataLossInjector(world).inject(fault, this, world.draws(RandomStream.DAMAGE, fault.id(), 0));
    }

    public boolean toleratesRollback() {
        return applications.owners().isEmpty()
                && cluster.groups.values().stream()
                        .allMatch(group -> !group.hasOpened(id)
                                || process.running(group.id) != null && group.oracles.toleratesRollback(id));
    }

    @Override
    public void rollBack(Runnable restore) {
        cluster.groups.values().stream().filter(it -> it.hasOpened(id)).forEach(it -> it.oracles.onRollback(id));
        List<StoredReplica> before = disk.registered();
        restore.run();
        evidence.onRolledBack(before);
        lifeCycle.onDiskRestored();
    }

    @Override
    public void onErrorArmed(FaultKind kind) {
        if (kind == FaultKind.READ_ERROR) {
            process.expectsReadError = true;
            disk.volume.failNextRead(true);
        } else {
            process.expectsWriteError = true;
        }
    }

    @Override
    public void onClockJumped(long nanos) {
        if (isUp()) {
            process.snapshotRate.onClockJumped(nanos);
            process.execute(host -> {});
        }
    }

    public void trace(String what) {
        cluster.trace(id, HostCluster.NO_GROUP, () -> what);
    }
}
