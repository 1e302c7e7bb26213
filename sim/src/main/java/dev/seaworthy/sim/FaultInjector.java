package dev.seaworthy.sim;

import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.Trigger;
import dev.seaworthy.sim.scenario.TriggerEvent;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Begins the faults of a scenario, at their times or when their triggers fire, and ends them; at the heal time it ends
 * them all.
 */
final class FaultInjector {
    private final World world;
    private final DataLossLimiter guard;
    private final List<Fault> faults;
    private final TriggerRegistry triggers = new TriggerRegistry();
    /** Per fault, whether it is active. */
    private final boolean[] on;

    /** Per fault, the node that it has struck. */
    private final int[] affectedNodes;
    /** Per node, how many active faults keep it down, paused or asleep, or its disk stalled, full or about to fail. */
    private final int[] downs;

    private final int[] pauses;
    private final int[] sleeps;
    private final int[] stalls;
    private final int[] fills;
    private final int[] errors;
    private final int[] shortages;
    private final EnumMap<FaultKind, Long> counts = new EnumMap<>(FaultKind.class);
    private boolean healed;

    FaultInjector(World world) {
        this.world = world;
        guard = new DataLossLimiter(world);
        faults = world.scenario().faults();
        on = new boolean[faults.size()];
        affectedNodes = new int[faults.size()];
        int nodes = world.scenario().nodes();
        downs = new int[nodes + 1];
        pauses = new int[nodes + 1];
        sleeps = new int[nodes + 1];
        stalls = new int[nodes + 1];
        fills = new int[nodes + 1];
        errors = new int[nodes + 1];
        shortages = new int[nodes + 1];
    }

    DataLossLimiter guard() {
        return guard;
    }

    /** Schedules the timed faults and the heal, and registers the triggers of the other faults. */
    void start() {
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            if (fault.trigger() == null) {
                world.queue().schedule(fault.atNanos(), EventKind.FAULT_BEGIN, (int) fault.node(), i, null);
            } else {
                triggers.add(fault.trigger(), i);
            }
        }
        world.queue().schedule(world.scenario().healNanos(), EventKind.HEAL, 0, 0, null);
    }

    /** An event has happened at a node; it may trigger faults. */
    void onEvent(TriggerEvent event, int node) {
        if (!healed) {
            triggers.onEvent(event, node, this::onTriggerFired);
        }
    }

    private void onTriggerFired(int i, int node, Trigger trigger) {
        int victim = faults.get(i).node() == 0 ? node : (int) faults.get(i).node();
        world.emit(() -> new MachineEvent.TriggerPulled(node, faults.get(i).id()));
        world.queue().schedule(world.now() + trigger.delayNanos(), EventKind.FAULT_BEGIN, victim, i, null);
    }

    /** Begins fault number {@code i} of the scenario; false if it is not allowed now, or if everything has healed. */
    boolean begin(int i, int node) {
        Fault fault = faults.get(i);
        if (healed || fault.kind().disturbs() && isActive(FaultKind.LULL) || !isLegal(fault.kind(), node)) {
            return false;
        }
        if (!fault.kind().liesInWait() && findsItsVictim(fault, node)) {
            countFault(fault.kind());
        }
        on[i] = true;
        affectedNodes[i] = node;
        if (fault.kind().disturbs()) {
            world.calm().faultBegins();
        }
        world.emit(() -> new FaultEvent.Begun(struck(fault, node)));
        if (SimNetwork.handles(fault.kind())) {
            world.network().begin(world.now(), fault, node);
        } else if (fault.kind().disturbs()) {
            inject(fault, node);
        } else if (fault.kind() == FaultKind.LULL) {
            endDisturbances();
        }
        world.queue().schedule(world.now() + fault.forNanos(), EventKind.FAULT_END, node, i, null);
        return true;
    }

    private void endDisturbances() {
        for (int i = 0; i < on.length; i++) {
            if (faults.get(i).kind().disturbs()) {
                end(i, affectedNodes[i]);
            }
        }
    }

    /** Whether a fault of this kind has begun and not ended. */
    boolean isActive(FaultKind kind) {
        for (int i = 0; i < on.length && !healed; i++) {
            if (on[i] && faults.get(i).kind() == kind) {
                return true;
            }
        }
        return false;
    }

    /** Whether the engine must be able to tolerate the fault now. */
    private boolean isLegal(FaultKind kind, int node) {
        if (kind == FaultKind.WIPE
                && world.served() != null
                && world.served().spec().memberPpm() > 0) {
            // A server that promotes or removes a member cannot know that another has just lost its disk.
            return false;
        }
        if (kind.losesData()) {
            return guard.allows(world.node(node).member());
        }
        // Leases assume that clock rates differ by no more than a bound; a clock step or a sleep exceeds any bound.
        boolean leased = world.scenario().replica().hasLeases();
        return switch (kind) {
            case CLOCK_JUMP -> !leased || victims(node).stream().noneMatch(SimNode::isUp);
            case SUSPEND -> !leased;
            default -> true;
        };
    }

    /** Counts a fault that struck. */
    void countFault(FaultKind kind) {
        counts.merge(kind, 1L, Long::sum);
    }

    /** Ends fault number {@code i} of the scenario; false if the heal or a lull has already ended it. */
    boolean end(int i, int node) {
        if (healed || !on[i]) {
            return false;
        }
        on[i] = false;
        Fault fault = faults.get(i);
        world.emit(() -> new FaultEvent.Ended(struck(fault, node)));
        world.network().end(fault);
        world.diskTimes().end(fault);
        for (SimNode victim : victims(node)) {
            end(fault, victim);
        }
        if (fault.kind().disturbs()) {
            world.calm().faultEnds();
        }
        return true;
    }

    private void end(Fault fault, SimNode victim) {
        if (fault.kind().endsProcess()) {
            victim.endDraining();
        }
        if (fault.kind() == FaultKind.UPGRADE) {
            victim.upgrade();
        }
        if (fault.kind().endsProcess()) {
            if (--downs[victim.id()] == 0) {
                victim.start();
            }
        } else if (fault.kind().stopsProcess()) {
            if (fault.kind() == FaultKind.SUSPEND && --sleeps[victim.id()] == 0) {
                victim.wake();
            }
            if (--pauses[victim.id()] == 0) {
                victim.resume();
            }
        } else if (fault.kind() == FaultKind.STALL_DISK && --stalls[victim.id()] == 0) {
            victim.storage().work().endStall();
        } else if (fault.kind() == FaultKind.FULL_DISK && --fills[victim.id()] == 0) {
            victim.storage().freeDisk();
        } else if (fault.kind() == FaultKind.FILE_SHORTAGE && --shortages[victim.id()] == 0) {
            victim.storage().blobs().setLacksDescriptors(false);
        } else if (fault.kind().liesInWait() && --errors[victim.id()] == 0) {
            victim.storage().errors().disarm();
            if (!victim.isUp() && downs[victim.id()] == 0) {
                victim.start();
            }
        }
    }

    /**
     * A process has ended because its disk failed. It restarts when the fault ends, or at once if the fault is already
     * over: a stalled disk reports its errors late.
     */
    void onProcessStopped(SimNode node) {
        if (healed || errors[node.id()] == 0 && downs[node.id()] == 0) {
            node.start();
        }
    }

    /** A replica has halted because its disk failed to read the snapshot that the replica had to restore. */
    void lostRead(SimNode node) {
        countFault(FaultKind.READ_ERROR);
        node.crash();
        onProcessStopped(node);
    }

    /** Ends every fault: from now on all nodes run the newest release, and all disks and links work. */
    void heal() {
        healed = true;
        world.emit(FaultEvent.Healed::new);
        world.network().endAll();
        world.diskTimes().endAll();
        for (SimNode node : world.nodes()) {
            node.storage().work().endStall();
            node.storage().errors().disarm();
            node.storage().freeDisk();
            node.storage().blobs().setLacksDescriptors(false);
            node.endDraining();
            if (!node.isNewest()
                    || node.application() != null && node.application().runsPreviousCode()) {
                // The heal completes the rolling upgrade.
                node.kill();
                node.upgrade();
            }
            node.wake();
            if (!node.isUp()) {
                node.start();
            } else {
                node.resume();
            }
        }
    }

    /** How often each kind of fault struck, and what happened to messages in the network, by name. */
    SortedMap<String, Long> counts() {
        SortedMap<String, Long> byName = new TreeMap<>();
        for (FaultKind kind : FaultKind.values()) {
            byName.put(kind.name().toLowerCase(Locale.ROOT), counts.getOrDefault(kind, 0L));
        }
        byName.putAll(world.network().counts().byName());
        return byName;
    }

    private void inject(Fault fault, int node) {
        if (fault.kind() == FaultKind.SLOW_DISK) {
            world.diskTimes().begin(fault, node);
            return;
        }
        if (fault.kind() == FaultKind.MALFORMED_COMMANDS) {
            world.malformedCommands().propose(fault.id());
            return;
        }
        for (SimNode victim : victims(node)) {
            if (fault.kind().endsProcess()) {
                downs[victim.id()]++;
            }
            switch (fault.kind()) {
                case CRASH -> victim.crash();
                case KILL, UPGRADE -> victim.terminate();
                case WIPE -> victim.wipe();
                case LOSE_SUFFIX -> victim.damage().loseSuffix(fault.id());
                case BIT_ROT -> victim.damage().injectBitRot(fault.id());
                case HOLE -> victim.damage().loseFromTheMidst(fault.id());
                case PAUSE -> {
                    pauses[victim.id()]++;
                    victim.pause();
                }
                case SUSPEND -> {
                    pauses[victim.id()]++;
                    sleeps[victim.id()]++;
                    victim.sleep();
                }
                case REBOOT -> victim.reboot(fault.id());
                case CLOCK_JUMP -> victim.jumpClock(fault.id());
                case STALL_DISK -> {
                    stalls[victim.id()]++;
                    victim.beginStall();
                }
                case READ_ERROR, WRITE_ERROR, SNAPSHOT_ERROR -> {
                    errors[victim.id()]++;
                    if (victim.isUp()) {
                        victim.storage().errors().arm(fault);
                    }
                }
                case FULL_DISK -> {
                    fills[victim.id()]++;
                    victim.storage().fillDisk(fault.id());
                }
                case FILE_SHORTAGE -> {
                    shortages[victim.id()]++;
                    victim.storage().blobs().setLacksDescriptors(true);
                }
                default -> throw new IllegalStateException(fault.kind() + " strikes no machine");
            }
        }
    }

    /** Whether the fault has any effect: a process that is already down can be neither ended nor paused. */
    private boolean findsItsVictim(Fault fault, int node) {
        if (fault.kind().losesData()
                || !fault.kind().endsProcess() && !fault.kind().stopsProcess()) {
            return true;
        }
        return victims(node).stream().anyMatch(SimNode::isUp);
    }

    private List<SimNode> victims(int node) {
        return node == 0 ? world.nodes() : List.of(world.node(node));
    }

    private static FaultEvent.Struck struck(Fault fault, int node) {
        return FaultEvent.Struck.of(fault.id(), fault.kind(), fault.shape(), node);
    }
}
