package dev.seaworthy.service.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.node.HostListener;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.application.ListenerThread;
import dev.seaworthy.service.ops.HostMetrics;
import java.util.concurrent.CompletableFuture;

/** Passes a host's events to the metrics, and to a user's listener on a thread of its own. Thread-safe. */
public final class HostEventForwarder implements HostListener {
    private final HostListener listener;
    private final HostMetrics metrics;
    private final ListenerThread thread;
    private final CompletableFuture<NodeHalt> halt;

    /** @param halt is completed when the host halts */
    public HostEventForwarder(
            ListenerThread thread, HostListener listener, HostMetrics metrics, CompletableFuture<NodeHalt> halt) {
        this.halt = halt;
        this.listener = listener;
        this.metrics = metrics;
        this.thread = thread;
    }

    @Override
    public void onLeaderChanged(long groupId, long leaderId, long term) {
        if (leaderId != 0) {
            metrics.recordLeaderChange();
        }
        forward(groupId, () -> listener.onLeaderChanged(groupId, leaderId, term));
    }

    @Override
    public void onGroupHalted(long groupId, NodeHalt why) {
        forward(groupId, () -> listener.onGroupHalted(groupId, why));
    }

    @Override
    public void onGroupRemoved(long groupId) {
        forward(groupId, () -> listener.onGroupRemoved(groupId));
    }

    @Override
    public void onHalt(NodeHalt why) {
        forward(GroupCatalog.GROUP_ID, () -> listener.onHalt(why));
        halt.complete(why);
    }

    private void forward(long groupId, Runnable event) {
        if (!listener.equals(NONE)) {
            thread.post(groupId, event);
        }
    }
}
