package dev.seaworthy.service;

import dev.seaworthy.node.transport.Sockets;
import dev.seaworthy.server.port.Workers;
import dev.seaworthy.service.watch.WatchDispatcher;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads on which a member serves clients, all of them daemons. Thread-safe.
 *
 * @param clients handle clients' connections; must not block
 * @param queries runs queries that take long
 * @param watchers serves watchers, one piece of work after another
 * @param files accesses files, which may take long
 */
record ServerThreads(
        EventLoopGroup clients,
        ExecutorService queries,
        ScheduledExecutorService watchers,
        ExecutorService passwords,
        ScheduledExecutorService files) {
    /** Half of the processors handle clients' connections; the replica and its disk need the others. */
    static final int CLIENT_THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    static final int QUERY_THREADS = CLIENT_THREADS;

    /** How many passwords the core lets be hashed at once. */
    static final int PASSWORD_THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());

    private static final long END_SECONDS = 1;

    ServerThreads(long nodeId) {
        this(
                Sockets.eventLoops(CLIENT_THREADS, DaemonThreads.factory("seaworthy-clients-" + nodeId)),
                Executors.newFixedThreadPool(QUERY_THREADS, DaemonThreads.factory("seaworthy-queries-" + nodeId)),
                WatchDispatcher.newExecutor(DaemonThreads.factory("seaworthy-watchers-" + nodeId)),
                Executors.newCachedThreadPool(DaemonThreads.factory("seaworthy-passwords-" + nodeId)),
                new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("seaworthy-files-" + nodeId)));
    }

    /** The thread of {@link #clients} that calls this, or any of them if called by another thread. */
    ScheduledExecutorService currentClientThread() {
        EventExecutor current = callingClientThread();
        return current == null ? clients.next() : current;
    }

    private EventExecutor callingClientThread() {
        for (EventExecutor thread : clients) {
            if (thread.inEventLoop()) {
                return thread;
            }
        }
        return null;
    }

    /**
     * Returns an executor for the thread of {@link #clients} that calls this. It runs a task directly if it is on that
     * thread already, if that has stopped, or if this is called by another thread.
     */
    Executor returnToCaller() {
        EventExecutor caller = callingClientThread();
        return task -> {
            if (caller == null || caller.inEventLoop()) {
                task.run();
                return;
            }
            try {
                caller.execute(task);
            } catch (RejectedExecutionException stopped) {
                task.run();
            }
        };
    }

    /** Runs the core's jobs of one kind. */
    Executor workers(Workers.Kind kind) {
        return kind == Workers.Kind.PASSWORD ? passwords : queries;
    }

    /** Shuts all threads down. Waits only for a file that is being written, which the next start may write, too. */
    void shutdown() {
        files.shutdown();
        queries.shutdown();
        watchers.shutdown();
        passwords.shutdown();
        var _ = clients.shutdownGracefully(0, END_SECONDS, TimeUnit.SECONDS);
        try {
            boolean unusedEnded = files.awaitTermination(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
