package dev.seaworthy.sim.server;

import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.watch.ViewQueue;
import dev.seaworthy.server.watch.WatchBufferLimits;
import dev.seaworthy.server.watch.WatchCore;
import dev.seaworthy.server.watch.WatchLimits;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.server.oracle.WatchBufferOracle;
import dev.seaworthy.sim.world.MachineClock;
import java.util.ArrayDeque;
import java.util.function.LongConsumer;

/** Runs the watch core of a process as its own thread does: in order, and some time behind the replica. */
final class WatchThread {
    private static final int STALL_PERCENT = 3;

    /** One event with a short value. */
    private static final int TINY_BATCH_BYTES = 120;

    /** From so much on, each part of the memory has at least one byte. */
    private static final int SCARCE_BYTES_MIN = 16;

    /** A few events. */
    private static final int SCARCE_BYTES_MAX = 1_000;

    private final Environment world;
    private final SimServer server;
    private final DrawSequence draws;
    private final MachineClock clock;
    private final ViewQueue views;

    /** The core, which only tasks may call. */
    final WatchCore core;

    final WatchBufferOracle oracle;
    private final ArrayDeque<LongConsumer> tasks = new ArrayDeque<>();

    /** When the next turn is scheduled, and when the work became due for which it is. */
    private long turnNanos = Long.MAX_VALUE;

    private long dueNanos = Long.MAX_VALUE;

    private long delayNanos;

    WatchThread(Environment world, SimServer server, StoreView first, DrawSequence draws) {
        this.world = world;
        this.server = server;
        this.draws = draws;
        clock = world.machine(server.node).clock();
        views = new ViewQueue(first);
        WatchLimits limits = world.spec().watchLimits();
        // In proportion to the drawn limits, so that slow readers reach both.
        long bytesMax = 2L * limits.turnBatchesMax() * limits.batchBytes();
        if (world.scenario().replica().has(Variation.STALLED_WATCHERS)) {
            bytesMax = new DrawSequence(world.draws(), RandomStream.WATCH, server.node, 0)
                    .logUniform(SCARCE_BYTES_MIN, SCARCE_BYTES_MAX);
        }
        WatchBufferLimits buffers =
                WatchBufferLimits.of(bytesMax, 1 + limits.lingerNanos() / 4, TINY_BATCH_BYTES, limits.batchBytes());
        core = new WatchCore(views, limits, buffers);
        oracle = new WatchBufferOracle(world, server.node, buffers);
    }

    void onStoreChanged(StoreView before, StoreView now) {
        if (views.offer(before, now)) {
            post(core::onStoreChanged);
        }
    }

    /** Queues a task, which gets the time of the machine's clock. */
    void post(LongConsumer task) {
        tasks.add(task);
        schedule();
    }

    /** Makes sure that the thread gets a turn when it has something to do. */
    void schedule() {
        long deadline = tasks.isEmpty() ? core.nextDeadlineNanos() : 0;
        if (deadline == WatchCore.NEVER) {
            return;
        }
        long due = deadline == 0 ? world.now() : Math.max(world.now(), clock.trueAt(deadline));
        if (due < dueNanos) {
            long meanNanos = world.spec().workerMeanNanos() * (draws.percent(STALL_PERCENT) ? 10 : 1);
            long at = due + 1 + draws.exponential(meanNanos);
            dueNanos = due;
            turnNanos = at;
            server.schedule(at, () -> runOnce(at));
        }
    }

    private void runOnce(long at) {
        if (at != turnNanos) {
            return;
        }
        if (!world.isPaused(server.node)) {
            delayNanos = at - dueNanos;
            long now = clock.now();
            while (!tasks.isEmpty()) {
                tasks.remove().accept(now);
            }
            core.onTime(now);
            if (tasks.isEmpty()
                    && core.nextDeadlineNanos() > now
                    && views.latest().hasPairs()) {
                oracle.onIdle(views.latest().revision());
            }
        }
        turnNanos = Long.MAX_VALUE;
        dueNanos = Long.MAX_VALUE;
        // A paused process calls schedule when it runs again.
        if (!world.isPaused(server.node)) {
            schedule();
        }
    }

    /** For how long the simulator has held up the current turn. */
    long delayNanos() {
        return delayNanos;
    }

    boolean isIdle() {
        return tasks.isEmpty() && core.isIdle();
    }
}
