package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.server.watch.WatchBufferLimits;
import dev.seaworthy.server.watch.WatchReply;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks that the unread events of a process's watch streams are bounded, and that only stalled streams are aborted.
 */
public final class WatchBufferOracle {
    private final ClusterFacts cluster;
    private final int node;
    private final WatchBufferLimits limits;

    /** By stream, a lower bound on the size of the batch that has used up its credit. */
    private final Map<StreamOracle, Long> unread = new LinkedHashMap<>();

    public WatchBufferOracle(ClusterFacts cluster, int node, WatchBufferLimits limits) {
        this.cluster = cluster;
        this.node = node;
        this.limits = limits;
    }

    /** @param credit how many replies flow control allows, this one included */
    public void onEvents(StreamOracle stream, WatchReply.Events reply, long credit) {
        unread.remove(stream);
        long others = unread.values().stream().mapToLong(Long::longValue).sum();
        if (others >= limits.bytesMax()) {
            cluster.report("Memory", "WATCH_BUFFERS", node(node), " sends events, with " + others + " bytes unread");
        }
        if (credit <= 1) {
            long bytes =
                    reply.events().stream().mapToLong(it -> it.key().length).sum();
            unread.put(stream, Math.min(bytes, limits.bulkBytesMax()));
        }
    }

    /** The stream has credit again, or has ended. */
    public void onRead(StreamOracle stream) {
        unread.remove(stream);
    }

    /** @param blockedNanos for how long the stream has had no credit */
    public void onAborted(StreamOracle stream, long blockedNanos) {
        unread.remove(stream);
        if (cluster.machine(node).clock().advanceMax(blockedNanos) < limits.stallNanos()) {
            cluster.report(WatchOracle.WATCHES, "ABORTED_EARLY", node(node), " aborts a stream that is not stalled");
        }
    }
}
