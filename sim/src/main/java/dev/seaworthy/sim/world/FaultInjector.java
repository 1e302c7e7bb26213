package dev.seaworthy.sim.world;

import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.PartitionShape;
import dev.seaworthy.sim.scenario.Trigger;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Begins the faults of a scenario, at their times or when their triggers fire, and ends them; at the heal time it ends
 * them all.
 */
public final class FaultInjector {
    // The last number of a draw's key: what is drawn.
    private static final int ERROR = 8;
    private static final int FULL = 9;

    private static final long WRITES_BEFORE_ERROR = 12;

    /** These can make the confirmations of several reads in a row late. */
    private static final Set<FaultKind> DELAYING = EnumSet.of(
            FaultKind.DELAY,
            FaultKind.BANDWIDTH,
            FaultKind.ECHO,
            FaultKind.STALE,
            FaultKind.SLOW_DISK,
            FaultKind.STALL_DISK);

    /** @param node 0 for all */
    private record Active(Fault fault, int node) {
        boolean affects(int id) {
            return node == 0 || node == id;
        }

        /** The only machine that it disturbs, or all. */
        int disturbed() {
            PartitionShape shape = fault.shape();
            return shape != null && (!shape.isAboutANode() || shape == PartitionShape.BRIDGE) ? Disturbances.ALL : node;
        }

        FaultEvent.Struck struck() {
            return FaultEvent.Struck.of(fault.id(), fault.kind(), fault.shape(), node);
        }
    }

    private final World world;
    private final List<Fault> faults;
    private final TriggerRegistry triggers = new TriggerRegistry();

    /** By position in the scenario. */
    private final TreeMap<Integer, Active> active = new TreeMap<>();

    private final EnumMap<FaultKind, Long> counts = new EnumMap<>(FaultKind.class);
    private final EnumMap<FaultKind, Long> endedNanos = new EnumMap<>(FaultKind.class);
    private Cluster cluster;
    private boolean healed;

    /** See {@link #lasting}; null if it may have changed. */
    private List<String> lasting;

    FaultInjector(World world) {
        this.world = world;
        faults = new ArrayList<>(world.scenario().faults());
    }

    /**
     * Schedules the timed faults and the heal, and registers the triggers of the other faults. A later call only
     * changes their target.
     */
    public void start(Cluster target) {
        boolean isStarted = cluster != null;
        cluster = target;
        if (isStarted) {
            return;
        }
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            if (fault.trigger() == null) {
                schedule(fault.atNanos(), i, (int) fault.node());
            } else {
                triggers.add(fault.trigger(), i);
            }
        }
        world.schedule(world.scenario().healNanos(), EventKind.HEAL, 0, 0, this::heal);
    }

    private void schedule(long atNanos, int i, int node) {
        world.attempt(atNanos, EventKind.FAULT_BEGIN, node, i, () -> begin(i, cluster.target(faults.get(i), node)));
    }

    /** An event has happened at a node; it may trigger faults. */
    public void onEvent(TriggerEvent event, int node) {
        if (!healed) {
            triggers.onEvent(event, node, this::onTriggerFired);
        }
    }

    private void onTriggerFired(int i, int node, Trigger trigger) {
        Fault fault = faults.get(i);
        world.emit(() -> new MachineEvent.TriggerPulled(node, fault.id()));
        schedule(world.now() + trigger.delayNanos(), i, fault.node() == 0 ? node : (int) fault.node());
    }

    /** Begins a fault that the operator causes. It has the number 0. */
    public void inject(FaultKind kind, int node, long forNanos) {
        faults.add(new Fault(0, kind, null, node, world.now(), null, forNanos));
        begin(faults.size() - 1, node);
    }

    /** Ends the active faults of such kinds. */
    public void endAll(Predicate<FaultKind> kinds) {
        List.copyOf(active.keySet()).stream()
                .filter(i -> kinds.test(faults.get(i).kind()))
                .forEach(this::end);
    }

    /** Ends the active faults of a cluster whose processes have all ended, without starting any. */
    void cancelActive() {
        for (Active fault : clearActive()) {
            world.emit(() -> new FaultEvent.Ended(fault.struck()));
            victims(fault.node()).forEach(id -> repair(fault.fault().kind(), id));
        }
    }

    private List<Active> clearActive() {
        List<Active> ended = List.copyOf(active.values());
        active.clear();
        lasting = null;
        world.network().endAll();
        world.diskTimes.endAll();
        return ended;
    }

    private boolean begin(int i, int node) {
        Fault fault = faults.get(i);
        FaultKind kind = fault.kind();
        if (healed || kind.disturbs() && isActive(FaultKind.LULL) || !isLegal(kind, node)) {
            return false;
        }
        // A process that is already down can be neither ended nor paused.
        boolean needsProcess = !kind.losesData() && (kind.endsProcess() || kind.stopsProcess());
        if (!kind.liesInWait() && kind != FaultKind.ROLLBACK && (!needsProcess || isAnyUp(node))) {
            countFault(kind);
        }
        active.put(i, new Active(fault, node));
        lasting = null;
        if (DELAYING.contains(kind)) {
            world.outcomes().onDelays(world.untilHeal(fault.forNanos()) + TimeBound.RETRIES.nanos(world.scenario()));
        }
        if (kind.disturbs()) {
            world.disturbances().begin(active.get(i).disturbed());
        }
        world.emit(() -> new FaultEvent.Begun(active.get(i).struck()));
        if (SimNetwork.handles(kind)) {
            world.network().begin(world.now(), fault, node);
        } else if (kind == FaultKind.SLOW_DISK) {
            world.diskTimes.begin(fault, node);
        } else if (kind == FaultKind.LULL) {
            endAll(FaultKind::disturbs);
        } else {
            victims(node).forEach(id -> strike(fault, id));
        }
        cluster.onFaultBegun(fault, node);
        world.attempt(world.now() + fault.forNanos(), EventKind.FAULT_END, node, i, () -> end(i));
        return true;
    }

    /** Whether the engine must be able to tolerate the fault now. */
    private boolean isLegal(FaultKind kind, int node) {
        // Leases assume that clock rates differ by no more than a bound; a clock step or a sleep exceeds any bound.
        boolean leased = world.scenario().replica().hasLeases();
        return switch (kind) {
            case CLOCK_JUMP -> !leased || !isAnyUp(node);
            case SUSPEND -> !leased;
            default -> !kind.losesData() || cluster.toleratesLoss(kind, node);
        };
    }

    private void strike(Fault fault, int id) {
        Machine machine = world.machine(id);
        Node node = cluster.node(id);
        switch (fault.kind()) {
            case CRASH -> node.crash();
            case KILL, UPGRADE -> node.terminate();
            case WIPE, LOSE_SUFFIX, BIT_ROT, HOLE, LOSE_FILES -> node.loseData(fault);
            case ROLLBACK -> new RollbackInjector(world, cluster, id).begin(fault);
            case PAUSE -> node.pause();
            case SUSPEND -> {
                if (node.isUp() && machine.clock().fallAsleep()) {
                    world.emit(() -> new MachineEvent.Suspended(id));
                    node.pause();
                }
            }
            case REBOOT -> {
                node.crash();
                machine.clock().restart(fault.id());
            }
            case CLOCK_JUMP -> node.onClockJumped(machine.clock().jumpForward(fault.id()));
            case STALL_DISK -> {
                world.emit(() -> new DiskEvent.Stalled(id));
                machine.work().stall();
            }
            case STALL_DATABASE -> machine.database().stall();
            case SLOW_DATABASE ->
                machine.database()
                        .setDelayNanos(world.draws()
                                .logUniform(
                                        1 + world.timeoutNanos() / 20,
                                        2 * world.timeoutNanos(),
                                        RandomStream.STORM,
                                        fault.id(),
                                        0,
                                        0));
            case READ_ERROR, WRITE_ERROR, SNAPSHOT_ERROR -> arm(fault, id);
            case FULL_DISK, LOW_SPACE -> {
                // Completely, or until only the reserve for writes in progress is left.
                long bytes = fault.kind() == FaultKind.FULL_DISK && draw(2, fault, id, FULL) == 0
                        ? 0
                        : StorageLimits.DEFAULT.fullBytes() - 1;
                machine.volume().setUsableBytes(bytes);
                world.emit(() -> new DiskEvent.SpaceLeft(id, bytes));
                node.onSpaceChanged();
            }
            case FILE_SHORTAGE -> machine.volume().blobs().setLacksDescriptors(true);
            default -> {}
        }
    }

    private void arm(Fault fault, int id) {
        if (!cluster.node(id).isUp()) {
            return;
        }
        int writes = draw(WRITES_BEFORE_ERROR, fault, id, ERROR);
        if (fault.kind() == FaultKind.SNAPSHOT_ERROR) {
            world.machine(id).volume().blobs().failAfter(writes / 2);
        } else if (fault.kind() == FaultKind.WRITE_ERROR) {
            world.machine(id).volume().keys().failAfter(writes);
        }
        cluster.node(id).onErrorArmed(fault.kind());
    }

    private int draw(long bound, Fault fault, int id, int what) {
        return (int) world.draws().below(bound, RandomStream.DAMAGE, id, fault.id(), what);
    }

    /** Returns false if the heal or a lull has already ended the fault. */
    private boolean end(int i) {
        Active ended = active.remove(i);
        lasting = null;
        if (ended == null) {
            return false;
        }
        world.emit(() -> new FaultEvent.Ended(ended.struck()));
        world.network().end(ended.fault());
        world.diskTimes.end(ended.fault());
        victims(ended.node()).forEach(id -> release(ended.fault().kind(), id));
        endDisturbance(ended);
        return true;
    }

    private void endDisturbance(Active ended) {
        FaultKind kind = ended.fault().kind();
        endedNanos.put(kind, world.now());
        if (kind.endsProcess()) {
            world.disturbances().endSilently(ended.disturbed());
        } else if (kind.disturbs()) {
            world.disturbances().end(ended.disturbed());
        }
    }

    /** Undoes a fault at one node, as far as no other fault has the same effect there. */
    private void release(FaultKind kind, int id) {
        Node node = cluster.node(id);
        if (!suffers(id, kind::equals)) {
            repair(kind, id);
        }
        boolean disarms = kind.liesInWait() && !suffers(id, FaultKind::liesInWait);
        if (disarms) {
            disarm(id);
        } else if (kind.endsProcess()) {
            node.prepareRestart(kind == FaultKind.UPGRADE);
        } else if (kind.stopsProcess() && !suffers(id, FaultKind::stopsProcess)) {
            node.resume();
        }
        if ((disarms || kind.endsProcess()) && !node.isUp() && !suffers(id, FaultKind::endsProcess)) {
            node.start();
        }
    }

    private void repair(FaultKind kind, int id) {
        Machine machine = world.machine(id);
        switch (kind) {
            case STALL_DISK -> machine.work().endStall();
            case STALL_DATABASE -> machine.database().endStall();
            case SLOW_DATABASE -> machine.database().setDelayNanos(0);
            case FULL_DISK, LOW_SPACE -> {
                if (machine.volume().usableBytes() < Long.MAX_VALUE
                        && !suffers(id, it -> it == FaultKind.FULL_DISK || it == FaultKind.LOW_SPACE)) {
                    machine.volume().setUsableBytes(Long.MAX_VALUE);
                    cluster.node(id).onSpaceChanged();
                }
            }
            case FILE_SHORTAGE -> machine.volume().blobs().setLacksDescriptors(false);
            case SUSPEND -> machine.clock().resume();
            default -> {}
        }
    }

    private void disarm(int id) {
        world.machine(id).volume().disarm();
        cluster.node(id).onErrorsDisarmed();
    }

    /**
     * A process has ended because its disk failed. It restarts when the fault ends, or at once if the fault is already
     * over: a stalled disk reports its errors late.
     */
    public void onProcessStopped(int id) {
        if (!suffers(id, kind -> kind.liesInWait() || kind.endsProcess())) {
            cluster.node(id).start();
        }
    }

    /** From now on all nodes run the newest release, and all disks and links work. */
    private void heal() {
        healed = true;
        List<Active> ended = clearActive();
        // A paused process runs below, and may still report one of them.
        ended.forEach(it -> endedNanos.put(it.fault().kind(), world.now()));
        world.emit(FaultEvent.Healed::new);
        victims(0).forEach(id -> {
            Node node = cluster.node(id);
            disarm(id);
            Stream.of(
                            FaultKind.STALL_DISK,
                            FaultKind.STALL_DATABASE,
                            FaultKind.SLOW_DATABASE,
                            FaultKind.FULL_DISK,
                            FaultKind.FILE_SHORTAGE)
                    .forEach(kind -> repair(kind, id));
            node.prepareRestart(true);
            repair(FaultKind.SUSPEND, id);
            if (node.isUp()) {
                node.resume();
            } else {
                node.start();
            }
        });
        ended.forEach(this::endDisturbance);
        cluster.onHealed();
    }

    /** Whether a fault of this kind has begun and not ended. */
    public boolean isActive(FaultKind kind) {
        return active.values().stream().anyMatch(it -> it.fault().kind() == kind);
    }

    /** The sorted names of the active faults that last for longer than an election may take. */
    List<String> lasting() {
        if (lasting == null) {
            lasting = active.values().stream()
                    .map(Active::fault)
                    .filter(it -> it.kind().disturbs() && it.forNanos() > TimeBound.ELECTION.nanos(world.scenario()))
                    .map(it -> it.kind().name().toLowerCase(Locale.ROOT))
                    .sorted()
                    .toList();
        }
        return lasting;
    }

    /** When one was last active; negative if none ever was. */
    public long lastActiveNanos(FaultKind kind) {
        return isActive(kind) ? world.now() : endedNanos.getOrDefault(kind, -1L);
    }

    /** When a disk was last short of space; negative if none ever was. */
    public long diskFullNanos() {
        return Math.max(lastActiveNanos(FaultKind.FULL_DISK), lastActiveNanos(FaultKind.LOW_SPACE));
    }

    /** Whether a fault of such a kind is active at a machine. */
    public boolean suffers(int id, Predicate<FaultKind> kinds) {
        for (Active it : active.values()) {
            if (it.affects(id) && kinds.test(it.fault().kind())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a machine has a fault of these kinds, and for so long has had no other, nor has one ended anywhere. */
    public boolean hasSufferedOnly(int id, Set<FaultKind> kinds, long nanos) {
        return suffers(id, kinds::contains)
                && active.values().stream()
                        .allMatch(it -> it.disturbed() != id
                                || kinds.contains(it.fault().kind()))
                && endedNanos.values().stream().allMatch(it -> it < world.now() - nanos);
    }

    /** Whether a fault keeps a machine from all its peers, in at least one direction. */
    public boolean isCutOff(int id) {
        return active.values().stream()
                .filter(it -> it.disturbed() == id)
                .map(Active::fault)
                .anyMatch(it ->
                        it.kind() == FaultKind.CLOG || it.shape() != null && it.shape() != PartitionShape.CLIENTS);
    }

    /** Counts a fault that has struck. */
    public void countFault(FaultKind kind) {
        counts.merge(kind, 1L, Long::sum);
    }

    /** How often each kind of fault struck, and what happened to messages in the network, by name. */
    public SortedMap<String, Long> counts() {
        SortedMap<String, Long> byName = new TreeMap<>();
        for (FaultKind kind : FaultKind.values()) {
            byName.put(kind.name().toLowerCase(Locale.ROOT), counts.getOrDefault(kind, 0L));
        }
        byName.putAll(world.network().counts().byName());
        return byName;
    }

    private boolean isAnyUp(int node) {
        return victims(node).anyMatch(id -> cluster.node(id).isUp());
    }

    private IntStream victims(int node) {
        return node == 0 ? IntStream.rangeClosed(1, world.scenario().nodes()) : IntStream.of(node);
    }
}
