package dev.seaworthy.service.application;

import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the listeners of a server in order, on a thread of its own. Thread-safe. */
public final class ListenerThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerThread.class);
    private static final long CLOSE_SECONDS = 10;

    private final long nodeId;
    private final ExecutorService executor;
    /** Null until the first task. */
    private volatile Thread thread;

    /** Creates an instance, whose thread starts with the first task. */
    public ListenerThread(long nodeId) {
        this.nodeId = nodeId;
        executor = Executors.newSingleThreadExecutor(body -> {
            thread = DaemonThreads.daemon("seaworthy-listeners-" + nodeId, body);
            return thread;
        });
    }

    /** Runs a task after the earlier ones. Does nothing after closing. */
    public synchronized void post(Runnable task) {
        if (!executor.isShutdown()) {
            executor.execute(task);
        }
    }

    /** Calls a listener from a task, and logs what it throws. */
    public void call(Runnable listener) {
        try {
            listener.run();
        } catch (Exception | Error e) {
            LOG.error("node {}: a listener has thrown an exception", nodeId, e);
        }
    }

    /** Ends the thread after the tasks that it has already. */
    public synchronized void shutdown() {
        executor.shutdown();
    }

    /** Also waits for the calls that are due, unless a listener itself is the caller. */
    @Override
    public void close() {
        shutdown();
        if (thread != null
                && !thread.equals(Thread.currentThread())
                && !DaemonThreads.join(thread, () -> TimeUnit.SECONDS.toNanos(CLOSE_SECONDS))) {
            LOG.warn("node {}: a listener has not returned within {} s", nodeId, CLOSE_SECONDS);
        }
    }
}
