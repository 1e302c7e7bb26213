package dev.seaworthy.sim.group;

import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.PartitionShape;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntConsumer;

/** Injects the faults of a scenario into hosts. Each ends by itself, at the heal at the latest. */
final class HostFaults {
    private static final int JUMP_TIMEOUTS_MAX = 20;

    private final GroupWorld world;
    private final DataLossInjector losses;

    HostFaults(GroupWorld world) {
        this.world = world;
        losses = new DataLossInjector(world);
    }

    static long groupOf(Fault fault) {
        return Objects.requireNonNullElse(fault.group(), GroupWorld.NO_GROUP);
    }

    void inject(Fault fault) {
        DrawSequence draws = world.draws(RandomStream.DAMAGE, fault.id(), 0);
        SimHost host = world.target(fault.node(), groupOf(fault), draws);
        boolean ofAllLinks = SimNetwork.handles(fault.kind()) && fault.node() == 0 && fault.group() == null;
        int node = ofAllLinks ? 0 : host.id;
        world.count(fault.kind().name().toLowerCase(Locale.ROOT), counterOf(fault));
        FaultEvent.Struck struck = FaultEvent.Struck.of(fault.id(), fault.kind(), fault.shape(), node);
        world.emit(GroupWorld.NO_GROUP, () -> new FaultEvent.Begun(struck));
        world.after(
                world.untilHeal(fault.forNanos()),
                () -> world.emit(GroupWorld.NO_GROUP, () -> new FaultEvent.Ended(struck)));
        if (SimNetwork.handles(fault.kind())) {
            onNetwork(fault, node);
            return;
        }
        switch (fault.kind()) {
            case BIT_ROT, LOSE_SUFFIX, WIPE -> losses.inject(fault, host, draws);
            case SLOW_DISK -> during(fault, change -> host.slowDisks += change);
            case STALL_DISK -> during(fault, change -> host.stalledDisks += change);
            case FULL_DISK ->
                fillDisk(
                        fault,
                        host,
                        draws.percent(50) ? 0 : world.spec.storage().fullBytes() - 1);
            default -> {
                if (host.process != null) {
                    onProcess(fault, host.process, draws);
                }
            }
        }
    }

    private static String counterOf(Fault fault) {
        return switch (fault.kind()) {
            case CRASH -> "power_failure";
            case STALL_DISK -> "stalled_disk";
            case BIT_ROT -> "bit_flip";
            case BIT_FLIP -> "damaged_bundles";
            case LOSE_SUFFIX -> "lost_commits";
            case WIPE -> "lost_disk";
            default ->
                fault.shape() == PartitionShape.MUTE || fault.shape() == PartitionShape.DEAF
                        ? "one_way_partition"
                        : fault.kind().name().toLowerCase(Locale.ROOT);
        };
    }

    /** @param change gets 1 now, and -1 at the end */
    private void during(Fault fault, IntConsumer change) {
        world.disturbances.begin();
        change.accept(1);
        world.after(world.untilHeal(fault.forNanos()), () -> {
            world.disturbances.end();
            change.accept(-1);
        });
    }

    private void onNetwork(Fault fault, int node) {
        during(fault, change -> {
            if (change > 0) {
                world.network.begin(world.now(), fault, node);
            } else {
                world.network.end(fault);
            }
        });
        if (fault.shape() == PartitionShape.ISOLATE_FROM_PEERS || fault.shape() == PartitionShape.MUTE) {
            world.timing.onHostLost(node);
        }
    }

    private void fillDisk(Fault fault, SimHost host, long usableBytes) {
        during(fault, change -> {
            host.fullDisks += change;
            host.disk.setUsableBytes(host.fullDisks > 0 ? usableBytes : Long.MAX_VALUE);
        });
    }

    private void onProcess(Fault fault, HostProcess process, DrawSequence draws) {
        SimHost host = process.machine;
        switch (fault.kind()) {
            case PAUSE -> pause(fault, process, draws.percent(50));
            case CLOCK_JUMP ->
                jump(process, draws.logUniform(1 + world.timeoutNanos / 100, JUMP_TIMEOUTS_MAX * world.timeoutNanos));
            case WRITE_ERROR -> {
                process.expectsWriteError = true;
                arm(fault, process, change -> host.disk.failAfter(change > 0 ? draws.below(8) : -1));
            }
            case READ_ERROR -> {
                process.expectsReadError = true;
                host.hadReadError = true;
                arm(fault, process, change -> host.disk.failNextRead(change > 0));
            }
            case KILL -> host.kill();
            default -> host.failPower();
        }
        if (fault.kind().endsProcess()) {
            host.startAfter(world.untilHeal(fault.forNanos()));
        }
    }

    private void jump(HostProcess process, long nanos) {
        SimHost host = process.machine;
        world.disturbances.occur();
        host.emit(() -> new MachineEvent.ClockJumped(host.id, nanos));
        host.clock = host.clock.stepped(nanos);
        process.snapshotRate.onClockJumped(nanos);
        process.execute(it -> {});
    }

    private void arm(Fault fault, HostProcess process, IntConsumer error) {
        during(fault, change -> {
            if (!process.hasEnded()) {
                error.accept(change);
            }
        });
    }

    private void pause(Fault fault, HostProcess process, boolean timersFirst) {
        during(fault, change -> {
            if (change > 0) {
                process.pause();
            } else {
                process.resume(timersFirst);
            }
        });
        world.timing.onHostLost(process.machine.id);
    }
}
