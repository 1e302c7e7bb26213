package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.group.served.JoinRequests;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.LocalClock;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.MachineSpec;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.StoreException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/** One machine, through all its processes and disks. */
final class SimHost {

    private static final int INTERRUPTED_START_PERCENT = 10;
    private static final int WRITES_OF_START_MAX = 16;

    final int id;
    LocalClock clock;

    /** Decides what crashes leave behind. */
    final DrawSequence draws;

    SharedDisk disk;
    LifeCycleOracle lifeCycle;
    HostApplications applications;

    /** Null while the machine is down. */
    HostProcess process;

    // The number of active faults of each kind.
    int slowDisks;
    int stalledDisks;
    int fullDisks;

    boolean hadReadError;

    private final GroupWorld world;

    /** False before it is added to the cluster, and after it was removed. */
    private boolean inService;

    private boolean commissioned;
    private int starts;

    /** Null unless the disk is empty, and no host has admitted it yet. */
    private JoinRequests joining;

    SimHost(GroupWorld world, int id, Configuration hosts) {
        this.world = world;
        this.id = id;
        draws = world.draws(RandomStream.CRASH, id, 0);
        MachineSpec spec = world.scenario.machines().get(id - 1);
        clock = new LocalClock(spec.offsetNanos(), spec.driftPpm());
        format(MemberName.first(id), hosts);
    }

    private void format(Member member, Configuration hosts) {
        disk = new SharedDisk(member, hosts);
        lifeCycle = new LifeCycleOracle(world, disk);
        applications = new HostApplications(world, this);
        stopJoining();
        joining = hosts.contains(member) ? null : new JoinRequests(world.clients, member, this::onAdmitted);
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

    Member member() {
        return disk.member;
    }

    boolean isInService() {
        return inService;
    }

    boolean hasRun() {
        return starts > 0;
    }

    boolean wasCommissioned() {
        return commissioned;
    }

    void commission() {
        inService = true;
        commissioned = true;
        world.disturbances.begin();
        start();
    }

    void decommission() {
        kill();
        stopJoining();
        inService = false;
        world.disturbances.end();
    }

    void receive(ByteBuffer frame) {
        if (process != null) {
            process.execute(host -> host.receive(frame));
        }
    }

    void startAfter(long nanos) {
        world.after(nanos, this::start);
    }

    /** Starts a process unless there is one. With an empty disk, it does so when it has been admitted. */
    void start() {
        if (process != null || !inService) {
            return;
        }
        if (joining != null) {
            joining.begin();
            return;
        }
        if (starts > 0 && draws.percent(INTERRUPTED_START_PERCENT)) {
            interruptStart();
        }
        HostProcess started = new HostProcess(world, this, ++starts);
        try {
            started.open();
        } catch (AmnesiaException refusal) {
            disk.close();
            lifeCycle.onCatalogUnusable(refusal.getMessage());
            replaceDisk();
            start();
            return;
        }
        trace("starts");
        world.disturbances.endSilently();
        process = started;
        started.start();
    }

    private void interruptStart() {
        disk.failAfter(draws.below(WRITES_OF_START_MAX));
        try {
            disk.open(world.spec, (lane, work, done) -> {});
        } catch (StoreException interrupted) {
            // A refusal of the data is repeated by the next start, which reports it.
        }
        trace("loses power while it starts");
        disk.failPower(world.spec, draws);
    }

    /** The machine, which is down, gets an empty disk and is another member from now on. */
    void replaceDisk() {

        world.disturbances.occur();
        format(new Member(id, member().diskId() + 1), Configuration.NONE);
        emit(() -> new MachineEvent.DiskReplaced(id, MemberName.in(member())));
    }

    void kill() {
        if (process != null) {
            emit(() -> new MachineEvent.Killed(id, 0));
            end(false);
            disk.close();
        }
    }

    void failPower() {

        if (process != null) {
            end(true);
        }
        MachineEvent.Crashed crashed = disk.failPower(world.spec, draws);
        emit(() -> crashed);
        lifeCycle.onDiskChanged();
    }

    private void end(boolean powerFails) {
        world.disturbances.begin();
        world.timing.onHostLost(id);
        HostProcess ended = process;
        process = null;
        ended.end(powerFails);
    }

    void trace(String what) {
        world.trace(id, GroupWorld.NO_GROUP, () -> what);
    }

    void emit(Supplier<RunEvent> event) {
        world.emit(GroupWorld.NO_GROUP, event);
    }
}
