package dev.seaworthy.service.group;

import dev.seaworthy.node.HostListener;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.ops.HostMetrics;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes a host's events to the metrics, and to a user's listener on a thread of its own. Thread-safe. */
public final class HostEventForwarder implements HostListener {
    private static final Logger LOG = LoggerFactory.getLogger(HostEventForwarder.class);

    private final long nodeId;
    private final HostListener listener;
    private final HostMetrics metrics;
    private final ExecutorService thread;
    private final CompletableFuture<NodeHalt> halt = new CompletableFuture<>();

    /** Creates a forwarder, whose thread starts with the first event. */
    public HostEventForwarder(long nodeId, HostListener listener, HostMetrics metrics) {
        this.nodeId = nodeId;
        this.listener = listener;
        this.metrics = metrics;
        thread = Executors.newSingleThreadExecutor(DaemonThreads.factory("seaworthy-events-" + nodeId));
    }

    /** Completed when the host halts. Callbacks must not block. */
    public CompletableFuture<NodeHalt> halt() {
        return halt;
    }

    @Override
    public void onLeaderChanged(long groupId, long leaderId, long term) {
        if (leaderId != 0) {
            metrics.recordLeaderChange();
        }
        forward(() -> listener.onLeaderChanged(groupId, leaderId, term));
    }

    @Override
    public void onGroupHalted(long groupId, NodeHalt why) {
        forward(() -> listener.onGroupHalted(groupId, why));
    }

    @Override
    public void onGroupRemoved(long groupId) {
        forward(() -> listener.onGroupRemoved(groupId));
    }

    @Override
    public void onHalt(NodeHalt why) {
        forward(() -> listener.onHalt(why));
        halt.complete(why);
    }

    private synchronized void forward(Runnable event) {
        if (!listener.equals(NONE) && !thread.isShutdown()) {
            thread.execute(() -> {
                try {
                    event.run();
                } catch (RuntimeException e) {
                    LOG.error("host {}: the listener has thrown an exception", nodeId, e);
                }
            });
        }
    }

    /** Ends the thread after the events that it has already. */
    public synchronized void close() {
        thread.shutdown();
    }
}
