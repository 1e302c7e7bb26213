package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.server.watch.WatchBufferLimits;
import dev.seaworthy.server.watch.WatchReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the unread events of a process's watch streams are bounded, that only stalled streams are aborted, and
 * that a stream with credit does not wait while a reserve has space for its events, or only for stalled streams.
 */
public final class WatchBufferOracle {
    private static final int PAIR_BYTES = 72;

    private final ClusterFacts cluster;
    private final int node;
    private final WatchBufferLimits limits;

    /** By stream, a lower bound on the size of the batch that has used up its credit. */
    private final Map<StreamOracle, Long> unread = new LinkedHashMap<>();

    private final Map<StreamOracle, Progress> streams = new LinkedHashMap<>();

    /** @param earlierBytes how much its stream had sent before it */
    private record Batch(long bytes, long earlierBytes) {
        boolean mayUse(WatchBufferLimits.Reserve reserve) {
            return bytes <= reserve.batchBytesMax() && earlierBytes >= reserve.readBytesMin();
        }
    }

    /** What a stream has sent, and what of that may still be in memory. */
    private static final class Progress {
        private final List<Batch> inMemory = new ArrayList<>();
        private long sentBytes;

        /** When it last sent events, on the clock of its machine. */
        private long sentNanos;

        private boolean hasCredit = true;
        private boolean hasEnded;
    }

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
        Progress progress = streams.computeIfAbsent(stream, any -> new Progress());
        Batch batch = new Batch(
                reply.events().stream()
                        .mapToLong(it -> sizeOf(it.key(), it.after(), reply.previous() ? it.before() : null))
                        .sum(),
                progress.sentBytes);
        progress.inMemory.add(batch);
        progress.sentBytes += batch.bytes();
        progress.sentNanos = cluster.machine(node).clock().now();
        if (credit <= 1) {
            long bytes =
                    reply.events().stream().mapToLong(it -> it.key().length).sum();
            unread.put(stream, Math.min(bytes, limits.bulkBytesMax()));
        }
    }

    /** The size that the limits give an event. Either pair may be null. */
    static long sizeOf(byte[] key, KeyValue after, KeyValue previous) {
        long bytes = PAIR_BYTES + (long) key.length + (after == null ? 0 : after.value().length);
        return previous == null ? bytes : bytes + sizeOf(key, previous, null);
    }

    /** The stream has passed its replies, if any, to the network. */
    public void onFlushed(StreamOracle stream, boolean hasCredit) {
        streams.computeIfAbsent(stream, any -> new Progress()).hasCredit = hasCredit;
        if (hasCredit) {
            streams.get(stream).inMemory.clear();
        }
    }

    /** The stream has credit again, or its replies are gone. */
    public void onRead(StreamOracle stream) {
        unread.remove(stream);
        if (streams.containsKey(stream) && streams.get(stream).hasEnded) {
            streams.remove(stream);
        } else if (streams.containsKey(stream)) {
            onFlushed(stream, true);
        }
    }

    /** The stream gets no further events. */
    public void onEnded(StreamOracle stream) {
        if (streams.containsKey(stream)) {
            streams.get(stream).hasEnded = true;
        }
    }

    /** The same, if the watch core has ended it without an error. */
    public void onCompleted(StreamOracle stream) {
        unread.remove(stream);
        onEnded(stream);
    }

    /** The watch core knows this revision, and has nothing to do for now. */
    public void onIdle(long revision) {
        List<Batch> inMemory =
                streams.values().stream().flatMap(it -> it.inMemory.stream()).toList();
        streams.forEach((stream, progress) -> {
            if (!inMemory.isEmpty() && progress.hasCredit && !progress.hasEnded) {
                Batch due = new Batch(stream.bytesDue(revision), progress.sentBytes);
                boolean isLarge = due.bytes() > cluster.spec().watchLimits().largeResponseBytes();
                if (due.bytes() > 0
                        && !isLarge
                        && limits.reserves().stream().anyMatch(it -> hasSpace(it, due, inMemory))) {
                    cluster.report(
                            WatchOracle.WATCHES,
                            "READER_WAITS",
                            node(node),
                            " withholds " + due.bytes() + " bytes from a watcher that reads, because others do not");
                } else if (due.bytes() > 0
                        && streams.values().stream().allMatch(it -> it.inMemory.isEmpty() || isStalled(it))) {
                    cluster.report(
                            WatchOracle.WATCHES,
                            "STALLED_STREAM_KEPT",
                            node(node),
                            " withholds " + due.bytes()
                                    + " bytes from a watcher that reads, but aborts no stalled stream");
                }
            }
        });
    }

    /** Whether its client has used up the time that {@link WatchBufferLimits#stallNanos} allows for its events. */
    private boolean isStalled(Progress progress) {
        long bytes = progress.inMemory.stream().mapToLong(Batch::bytes).sum();
        long allowedNanos = limits.stallNanos()
                * (1 + 2 * bytes / cluster.spec().watchLimits().batchBytes());
        return cluster.machine(node).clock().now() - progress.sentNanos > allowedNanos;
    }

    private static boolean hasSpace(WatchBufferLimits.Reserve reserve, Batch batch, List<Batch> inMemory) {
        long usedBytes = inMemory.stream()
                .filter(it -> it.mayUse(reserve))
                .mapToLong(Batch::bytes)
                .sum();
        return batch.mayUse(reserve) && usedBytes + reserve.batchBytesMax() <= reserve.bytes();
    }

    /** @param blockedNanos for how long the stream has had no credit */
    public void onAborted(StreamOracle stream, long blockedNanos) {
        unread.remove(stream);
        streams.remove(stream);
        if (cluster.machine(node).clock().advanceMax(blockedNanos) < limits.stallNanos()) {
            cluster.report(WatchOracle.WATCHES, "ABORTED_EARLY", node(node), " aborts a stream that is not stalled");
        }
    }
}
