package dev.seaworthy.service.move;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.service.remote.KvWatch;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The revisions of a cluster, one after another, from a watch on all keys. What has not been taken yet waits in memory,
 * up to a quarter of the heap; then the watched cluster has to wait. To be used by one thread.
 */
final class RevisionStream implements AutoCloseable {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final int UNIT_BYTES = 1 << 10;

    private final int unitsMax =
            (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 4 / UNIT_BYTES);
    private final Semaphore permits = new Semaphore(unitsMax);
    private final LinkedBlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
    private final KvWatch watch;
    /** Of a response that comes in several parts, by revision and key: after a failure, parts come again. */
    private final TreeMap<Long, Map<ByteString, Event>> partial = new TreeMap<>();

    private final ArrayDeque<Revision> complete = new ArrayDeque<>();
    private final long present;
    private long last;

    /** @param first the first revision wanted, which the new cluster has already */
    RevisionStream(KvClient cluster, long first) {
        present = first;
        last = first - 1;
        WatchCreateRequest all = WatchCreateRequest.newBuilder()
                .setKey(ZERO)
                .setRangeEnd(ZERO)
                .setStartRevision(first)
                .setFragment(true)
                .build();
        watch = cluster.watch(all, response -> {
            permits.acquireUninterruptibly(permitsFor(response));
            return responses.add(response);
        });
    }

    private int permitsFor(WatchResponse response) {
        return Math.min(unitsMax, 1 + response.getSerializedSize() / UNIT_BYTES);
    }

    /**
     * Returns the next revision, or null if there is none within this time.
     *
     * @throws KvClientException if the watch has ended, as when the next revision has been compacted
     * @throws MoveException if a revision after the first one changes a key twice
     */
    Revision next(long millis) throws InterruptedException {
        while (complete.isEmpty()) {
            WatchResponse response = responses.poll(millis, TimeUnit.MILLISECONDS);
            if (response == null) {
                requireWatch();
                return null;
            }
            permits.release(permitsFor(response));
            add(response);
        }
        return complete.remove();
    }

    private void add(WatchResponse response) {
        for (Event event : response.getEventsList()) {
            long revision = event.getKv().getModRevision();
            if (revision > last) {
                Event before = partial.computeIfAbsent(revision, any -> new LinkedHashMap<>())
                        .put(event.getKv().getKey(), event);
                boolean isChangedTwice = before != null && before.getType() != event.getType();
                if (isChangedTwice && revision == present) {
                    // It came with the snapshot and need not be copied.
                    partial.remove(revision);
                    last = revision;
                } else if (isChangedTwice) {
                    throw new MoveException("revision " + revision + " both deletes and puts a key, which only a"
                            + " snapshot can carry over" + MoveException.ANEW);
                }
            }
        }
        if (!response.getFragment() && !partial.isEmpty()) {
            partial.forEach((revision, events) -> complete.add(new Revision(revision, List.copyOf(events.values()))));
            last = partial.lastKey();
            partial.clear();
        }
    }

    private void requireWatch() {
        try {
            var _ = watch.end().getNow(null);
        } catch (CompletionException e) {
            throw e.getCause() instanceof KvClientException refused ? refused : e;
        }
    }

    @Override
    public void close() {
        watch.close();
        // A listener that still waits for capacity must not keep its thread blocked.
        permits.release(unitsMax);
    }
}
