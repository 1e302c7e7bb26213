package dev.seaworthy.sim.world;

import dev.seaworthy.engine.host.ShutdownSequence;
import dev.seaworthy.sim.event.MachineEvent;
import java.util.function.BiConsumer;

/** Runs production's {@link ShutdownSequence} in virtual time, until its process ends. */
public final class SimShutdown {
    private final World world;
    private final BiConsumer<Long, Runnable> tasks;
    private final BiConsumer<ShutdownSequence.Phase, Runnable> process;
    private final ShutdownSequence sequence;

    private SimShutdown(World world, int node, long phaseNanos, BiConsumer<ShutdownSequence.Phase, Runnable> process) {
        this.world = world;
        this.process = process;
        tasks = world.machine(node).tasksOfProcess();
        sequence = new ShutdownSequence(world.now(), phaseNanos, 2 * phaseNanos);
    }

    /**
     * Begins a shutdown in which each phase has so much time.
     *
     * @param process begins a phase, and calls back when that is done: at once, later or never
     */
    public static void begin(
            World world, int node, long phaseNanos, BiConsumer<ShutdownSequence.Phase, Runnable> process) {
        world.emit(() -> new MachineEvent.ShutdownBegun(node));
        new SimShutdown(world, node, phaseNanos, process).perform();
    }

    private void perform() {
        ShutdownSequence.Phase phase = sequence.phase();
        Runnable end = () -> {
            if (sequence.advance(phase, world.now())) {
                perform();
            }
        };
        if (sequence.deadlineNanos() != Long.MAX_VALUE) {
            tasks.accept(sequence.deadlineNanos() - world.now(), end);
        }
        process.accept(phase, () -> tasks.accept(0L, end));
    }
}
