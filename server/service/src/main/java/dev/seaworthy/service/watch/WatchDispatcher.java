package dev.seaworthy.service.watch;

import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.watch.StoreFeed;
import dev.seaworthy.server.watch.ViewQueue;
import dev.seaworthy.server.watch.WatchBufferLimits;
import dev.seaworthy.server.watch.WatchCore;
import dev.seaworthy.server.watch.WatchLimits;
import dev.seaworthy.service.ops.Meters;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a member's {@link WatchCore} on the watch thread, and hands it the events of other threads. Thread-safe. */
public final class WatchDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(WatchDispatcher.class);

    private final ScheduledExecutorService thread;
    private final Meters meters;
    private final SharedFeed feed;
    private final long originNanos = System.nanoTime();
    private final WatchBufferMeters buffers;

    // Confined to the watch thread.
    private final WatchCore core;
    private final EventMessages messages = new EventMessages();
    private Future<?> timer;
    private long timerDueNanos = WatchCore.NEVER;

    /**
     * @param store the state before the first call of {@link #onStoreChanged}
     * @param thread has a single thread; see {@link #newExecutor}
     */
    public WatchDispatcher(
            StoreView store,
            ScheduledExecutorService thread,
            WatchLimits limits,
            WatchBufferMeters buffers,
            Meters meters) {
        this.thread = thread;
        this.meters = meters;
        feed = new SharedFeed(new ViewQueue(store));
        this.buffers = buffers;
        core = new WatchCore(feed, limits, WatchBufferLimits.of(buffers.bytesMax()));
    }

    /** Returns a watch thread whose {@code shutdown()} runs the queued events and does not wait for the timer. */
    public static ScheduledExecutorService newExecutor(ThreadFactory threads) {
        ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, threads);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    /** Called by the replica's thread after each change of the store. Never waits for a watcher. */
    public void onStoreChanged(StoreView before, StoreView now) {
        if (feed.offer(before, now)) {
            submit(WatchCore::onStoreChanged);
        }
    }

    /** Passes the core and its current time to {@code event}, on the watch thread. Does nothing after shutdown. */
    void submit(ObjLongConsumer<WatchCore> event) {
        try {
            thread.execute(() -> run(event));
        } catch (RejectedExecutionException stopped) {
            // The connections end with the server.
        }
    }

    /** The cache that all streams share. For the watch thread. */
    EventMessages messages() {
        return messages;
    }

    Meters meters() {
        return meters;
    }

    WatchBufferMeters buffers() {
        return buffers;
    }

    private void run(ObjLongConsumer<WatchCore> event) {
        try {
            event.accept(core, nowNanos());
        } catch (RuntimeException | Error e) {
            // A scheduled executor would hide it in a future.
            LOG.error("serving a watch stream failed", e);
        }
        buffers.record(core.bufferedBytes());
        meters.recordWatches(core.streams(), core.watches());
        if (core.watches() == 0) {
            messages.clear();
        }
        armTimer();
    }

    /** A timer that fires too early is harmless, so it is replaced only by an earlier one. */
    private void armTimer() {
        long dueNanos = core.nextDeadlineNanos();
        if (dueNanos >= timerDueNanos) {
            return;
        }
        if (timer != null) {
            timer.cancel(false);
        }
        timerDueNanos = dueNanos;
        try {
            timer = thread.schedule(this::onTimer, dueNanos - nowNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopped) {
            // The connections end with the server.
        }
    }

    private void onTimer() {
        timer = null;
        timerDueNanos = WatchCore.NEVER;
        run(WatchCore::onTime);
    }

    private long nowNanos() {
        return System.nanoTime() - originNanos;
    }

    /** The only state that the replica's thread shares with the watch thread. */
    private record SharedFeed(ViewQueue views) implements StoreFeed {
        synchronized boolean offer(StoreView before, StoreView now) {
            return views.offer(before, now);
        }

        @Override
        public synchronized StoreView latest() {
            return views.latest();
        }

        @Override
        public synchronized List<StoreView> poll() {
            return views.poll();
        }

        @Override
        public synchronized void unsubscribe() {
            views.unsubscribe();
        }
    }
}
