package dev.seaworthy.typed.outbox;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of the relays of one server. They are daemons and end when idle, so they need no closing. */
public final class RelayThreads implements RelayScheduler {
    private static final int HANDLERS_MAX = 64;
    private static final long IDLE_SECONDS = 10;

    private final ScheduledThreadPoolExecutor steps =
            endingWhenIdle(new ScheduledThreadPoolExecutor(1, task -> daemon(task, "seaworthy-relay")));

    /** By outbox. Each queue has at most one task per group. */
    private final Map<String, Executor> handlers = new ConcurrentHashMap<>();

    @Override
    public void execute(Runnable step) {
        steps.execute(step);
    }

    @Override
    public void schedule(long millis, Runnable step) {
        var _ = steps.schedule(step, millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void runHandler(String outbox, Runnable handler) {
        handlers.computeIfAbsent(outbox, RelayThreads::newPool).execute(handler);
    }

    @Override
    public void warn(String line, Throwable cause) {
        System.getLogger(OutboxRelay.class.getName()).log(System.Logger.Level.WARNING, line, cause);
    }

    private static Executor newPool(String outbox) {
        return endingWhenIdle(new ThreadPoolExecutor(
                HANDLERS_MAX,
                HANDLERS_MAX,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> daemon(task, "seaworthy-outbox-" + outbox)));
    }

    private static <P extends ThreadPoolExecutor> P endingWhenIdle(P pool) {
        pool.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
