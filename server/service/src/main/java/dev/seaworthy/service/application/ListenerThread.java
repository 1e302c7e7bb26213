package dev.seaworthy.service.application;

import dev.seaworthy.client.concurrent.ElasticPool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the listeners of a server in order, on a thread of its own. If groups are independent, further threads take
 * over the calls for other groups while one blocks. Thread-safe.
 */
public final class ListenerThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerThread.class);
    private static final long CLOSE_SECONDS = 10;
    private static final int THREADS_MAX = 1_024;
    private static final Duration BLOCKED = Duration.ofMillis(100);

    private final long nodeId;
    private final boolean groupsAreIndependent;
    private final ElasticPool pool;
    private final ThreadLocal<Boolean> isListener = ThreadLocal.withInitial(() -> false);

    /** By group, the calls that have not returned. The first one runs, or waits for a thread. */
    private final Map<Long, ArrayDeque<Runnable>> queues = new HashMap<>();

    private boolean isShutDown;

    /** Creates an instance, whose thread starts with the first call. */
    public ListenerThread(long nodeId, boolean groupsAreIndependent) {
        this.nodeId = nodeId;
        this.groupsAreIndependent = groupsAreIndependent;
        pool = new ElasticPool("seaworthy-listeners-" + nodeId, 1, groupsAreIndependent ? THREADS_MAX : 1, BLOCKED);
    }

    /** Calls a listener after the earlier ones of its group, and logs what it throws. Does nothing after closing. */
    public synchronized void post(long groupId, Runnable call) {
        if (isShutDown) {
            return;
        }
        long key = groupsAreIndependent ? groupId : 0;
        ArrayDeque<Runnable> queue = queues.computeIfAbsent(key, first -> new ArrayDeque<>());
        queue.add(call);
        if (queue.size() == 1) {
            pool.execute(() -> drain(key, call));
        }
    }

    private void drain(long key, Runnable first) {
        isListener.set(true);
        for (Runnable call = first; call != null; call = next(key)) {
            try {
                call.run();
            } catch (Exception | Error e) {
                LOG.error("node {}: a listener has thrown an exception", nodeId, e);
            }
        }
    }

    private synchronized Runnable next(long key) {
        ArrayDeque<Runnable> queue = queues.get(key);
        queue.remove();
        if (queue.isEmpty()) {
            queues.remove(key);
        }
        return queue.peek();
    }

    /** Ends the threads after the calls that they have already. */
    public synchronized void shutdown() {
        isShutDown = true;
        pool.shutdown();
    }

    /** Also waits for the calls that are due, unless a listener itself is the caller. */
    @Override
    public void close() {
        shutdown();
        if (!isListener.get() && !pool.awaitTermination(Duration.ofSeconds(CLOSE_SECONDS))) {
            LOG.warn("node {}: a listener has not returned within {} s", nodeId, CLOSE_SECONDS);
        }
    }
}
