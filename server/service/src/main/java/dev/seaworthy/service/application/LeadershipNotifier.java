package dev.seaworthy.service.application;

import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls users' leadership listeners in order, on a thread of its own. Thread-safe. */
public final class LeadershipNotifier implements LeadershipListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipNotifier.class);
    private static final long CLOSE_SECONDS = 10;

    private final long nodeId;
    private final ExecutorService executor;
    /** Null until the first task. */
    private volatile Thread thread;

    // Only that thread uses what follows.
    private final List<LeadershipListener> listeners = new ArrayList<>();
    /** 0 while the member does not lead. */
    private long ledTerm;

    /** Creates a notifier without listeners. */
    public LeadershipNotifier(long nodeId) {
        this.nodeId = nodeId;
        executor = Executors.newSingleThreadExecutor(body -> {
            thread = DaemonThreads.daemon("seaworthy-leadership-" + nodeId, body);
            return thread;
        });
    }

    /** Adds a listener, which also learns of a leadership that began earlier. Does nothing after closing. */
    public void add(LeadershipListener listener) {
        post(() -> {
            listeners.add(listener);
            if (ledTerm != 0) {
                call(() -> listener.onLeadershipGained(ledTerm));
            }
        });
    }

    @Override
    public void onLeadershipGained(long term) {
        post(() -> {
            ledTerm = term;
            listeners.forEach(listener -> call(() -> listener.onLeadershipGained(term)));
        });
    }

    @Override
    public void onLeadershipLost(long term) {
        post(() -> {
            ledTerm = 0;
            listeners.forEach(listener -> call(() -> listener.onLeadershipLost(term)));
        });
    }

    private synchronized void post(Runnable task) {
        if (!executor.isShutdown()) {
            executor.execute(task);
        }
    }

    private void call(Runnable listener) {
        try {
            listener.run();
        } catch (Exception | Error e) {
            LOG.error("node {}: a leadership listener has thrown an exception", nodeId, e);
        }
    }

    /** Waits for the calls that are due, unless a listener itself is the caller. */
    @Override
    public void close() {
        synchronized (this) {
            executor.shutdown();
        }
        if (thread != null
                && !thread.equals(Thread.currentThread())
                && !DaemonThreads.join(thread, () -> TimeUnit.SECONDS.toNanos(CLOSE_SECONDS))) {
            LOG.warn("node {}: a leadership listener has not returned within {} s", nodeId, CLOSE_SECONDS);
        }
    }
}
