package dev.seaworthy.typed.outbox;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of the relays of one server. They are daemons and end when idle, so they need no closing. */
public final class RelayThreads {
    private static final int HANDLERS_MAX = 64;
    private static final long IDLE_SECONDS = 10;

    /** The one thread that changes the state of the relays. It never blocks. */
    final ScheduledThreadPoolExecutor steps =
            new ScheduledThreadPoolExecutor(1, task -> daemon(task, "seaworthy-relay"));

    /** Its queue has at most one task per outbox and group. */
    final Executor handlers;

    public RelayThreads() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                HANDLERS_MAX,
                HANDLERS_MAX,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> daemon(task, "seaworthy-outbox"));
        for (ThreadPoolExecutor threads : List.of(steps, pool)) {
            threads.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
            threads.allowCoreThreadTimeOut(true);
        }
        handlers = pool;
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
