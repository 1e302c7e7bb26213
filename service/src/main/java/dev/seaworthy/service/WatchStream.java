package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.kv.watch.Watcher;
import dev.seaworthy.service.ops.Meters;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * One client's stream of watches. Sends only as fast as the client reads, and reads its next request only when it has
 * taken the answers to earlier ones. Runs on the {@link Watching} thread.
 */
final class WatchStream {
    /** Stands for no watch, or for all of them. */
    private static final long NO_ID = -1;

    private static final int BATCH_BYTES = 1 << 20;
    /** How many watches of one stream are served before other streams have their turn. */
    private static final int TURN = 128;

    private static final byte[] FIRST_KEY = {0};
    // As etcd's clients know them.
    private static final String INVALID_TOKEN =
            "rpc error: code = Unauthenticated desc = " + EtcdErrors.INVALID_TOKEN.getDescription();
    private static final String USER_EMPTY =
            "rpc error: code = InvalidArgument desc = " + EtcdErrors.USER_EMPTY.getDescription();
    private static final String DENIED =
            "rpc error: code = PermissionDenied desc = " + EtcdErrors.PERMISSION_DENIED.getDescription();

    private final Watching watching;
    private final ServerCallStreamObserver<WatchResponse> client;
    private final Outbox<WatchResponse> outbox;
    private final Headers headers;
    /** Who watches; null if nobody has said. */
    private final Identity caller;

    private final boolean hasInvalidToken;
    private final Meters meters;
    private final TreeMap<Long, Served> watches = new TreeMap<>();
    /** The watches that may have events, in the order of their turns. */
    private final ArrayDeque<Served> ready = new ArrayDeque<>();

    private long nextId;
    /** Whether the client has asked how far it has seen everything. */
    private boolean progressAsked;
    /** Whether the next request may be read. */
    private boolean listens;

    private boolean halfClosed;
    private boolean ended;

    /** A watch, with what its client wants to be sent. */
    private static final class Served {
        private final long id;
        private final WatchCreateRequest wish;
        private Watcher watcher;
        /** Whether something was sent since the last look at idle watches. */
        private boolean busy;

        Served(long id, WatchCreateRequest wish) {
            this.id = id;
            this.wish = wish;
        }
    }

    /**
     * Must be called where the client's call begins, which tells who watches.
     *
     * @param connection the thread of the client's connection
     */
    WatchStream(
            Watching watching,
            ServerCallStreamObserver<WatchResponse> client,
            Executor connection,
            Headers headers,
            Meters meters) {
        this.watching = watching;
        this.client = client;
        this.headers = headers;
        this.meters = meters;
        outbox = new Outbox<>(client, connection, () -> watching.execute(this::send));
        caller = Callers.current();
        hasInvalidToken = Callers.hasInvalidToken();
    }

    void handle(WatchRequest request) {
        if (ended) {
            return;
        }
        if (request.hasCreateRequest()) {
            create(request.getCreateRequest());
        } else if (request.hasCancelRequest()) {
            Served cancelled = watches.remove(request.getCancelRequest().getWatchId());
            if (cancelled != null) {
                remove(cancelled);
                outbox.add(response(cancelled.id).setCanceled(true).build());
            }
        } else if (request.hasProgressRequest()) {
            watching.follow();
            progressAsked = true;
        }
        listens = true;
        send();
    }

    private void create(WatchCreateRequest wish) {
        String objection = objection(wish);
        if (objection != null) {
            refuse(objection);
            return;
        }
        long id = wish.getWatchId();
        while (id == 0 && watches.containsKey(nextId)) {
            nextId++;
        }
        Served served = new Served(id == 0 ? nextId++ : id, wish);
        boolean puts = !wish.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT);
        boolean deletes = !wish.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE);
        served.watcher = watching.add(new Watch(keys(wish), wish.getStartRevision(), puts, deletes), caller, () -> {
            // If others are ready already, they are about to be sent, or wait for the client.
            boolean first = ready.isEmpty();
            ready.add(served);
            if (first) {
                watching.execute(this::send);
            }
        });
        if (watching.isDenied(served.watcher)) {
            watching.remove(served.watcher);
            refuse(denial());
            return;
        }
        watches.put(served.id, served);
        if (served.watcher.hasMore()) {
            ready.add(served);
        }
        outbox.add(response(served.id).setCreated(true).build());
    }

    /** Lets a client tell whether logging in would help. */
    private String denial() {
        return caller == null ? USER_EMPTY : DENIED;
    }

    private void refuse(String reason) {
        outbox.add(response(NO_ID)
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(reason)
                .build());
    }

    private String objection(WatchCreateRequest wish) {
        if (hasInvalidToken) {
            return INVALID_TOKEN;
        }
        if (wish.getStartRevision() < 0) {
            return EtcdErrors.COMPACTED.getDescription();
        }
        byte[] end = wish.getRangeEnd().toByteArray();
        boolean isRange = end.length > 0 && !Arrays.equals(end, FIRST_KEY);
        if (isRange && Arrays.compareUnsigned(keys(wish).first(), end) >= 0) {
            return "mvcc: watcher range is empty";
        }
        return watches.containsKey(wish.getWatchId()) && wish.getWatchId() != 0
                ? "mvcc: duplicate watch ID provided on the WatchStream"
                : null;
    }

    private static KeyRange keys(WatchCreateRequest wish) {
        ByteString first = wish.getKey();
        return new KeyRange(
                first.isEmpty() ? FIRST_KEY : first.toByteArray(),
                wish.getRangeEnd().toByteArray());
    }

    private void remove(Served served) {
        ready.remove(served);
        watching.remove(served.watcher);
    }

    /** Sends what there is, as long as the client takes it. */
    void send() {
        collect();
        outbox.flush();
    }

    private void collect() {
        for (int turn = 0; !ended && outbox.hasRoom(); turn++) {
            listen();
            Served next = ready.poll();
            if (next == null) {
                tellProgress();
                return;
            } else if (turn == TURN) {
                ready.addFirst(next);
                watching.execute(this::send);
                return;
            }
            serve(next);
        }
    }

    private void serve(Served next) {
        boolean denied = watching.isDenied(next.watcher);
        long compacted = watching.compacted(next.watcher);
        if (denied || compacted != 0) {
            watches.remove(next.id);
            watching.remove(next.watcher);
            outbox.add(response(next.id)
                    .setCanceled(true)
                    .setCancelReason(denied ? denial() : "")
                    .setCompactRevision(compacted)
                    .build());
            return;
        }
        List<Event> events = watching.take(next.watcher, BATCH_BYTES);
        if (next.watcher.hasMore()) {
            ready.add(next);
        }
        send(next, events);
    }

    private void send(Served watch, List<Event> events) {
        if (events.isEmpty()) {
            return;
        }
        watch.busy = true;
        meters.sentEvents(events.size());
        WatchResponse.Builder response = response(watch.id);
        events.forEach(event -> response.addEvents(watching.message(event, watch.wish.getPrevKv())));
        if (watch.wish.getFragment()) {
            sendFragments(response.build());
        } else {
            outbox.add(response.build());
        }
    }

    /** Splits a response that exceeds the size of a request, as etcd does. */
    private void sendFragments(WatchResponse whole) {
        if (whole.getSerializedSize() < watching.fragmentBytes() || whole.getEventsCount() == 1) {
            outbox.add(whole);
            return;
        }
        WatchResponse.Builder part = whole.toBuilder().clearEvents();
        long bytes = 0;
        for (dev.seaworthy.etcd.mvccpb.Event event : whole.getEventsList()) {
            if (part.getEventsCount() > 0 && bytes + event.getSerializedSize() >= watching.fragmentBytes()) {
                outbox.add(part.setFragment(true).build());
                part.clearEvents();
                bytes = 0;
            }
            bytes += event.getSerializedSize();
            part.addEvents(event);
        }
        outbox.add(part.setFragment(false).build());
    }

    /** Reads the next request, even if events never end: it may be the one that cancels their watch. */
    private void listen() {
        if (listens) {
            listens = false;
            client.request(1);
        }
    }

    /** Everything has been sent. */
    private void tellProgress() {
        if (progressAsked) {
            progressAsked = false;
            if (watches.values().stream().noneMatch(this::isAhead)) {
                outbox.add(response(NO_ID).build());
            }
        }
    }

    /** Whether news of this member's revision would set a client back, which then would get events twice. */
    private boolean isAhead(Served served) {
        return served.wish.getStartRevision() > watching.revision() + 1;
    }

    /** Notes that the client sends no more requests. */
    void halfClose() {
        halfClosed = true;
    }

    /** Whether there is no watch, and none can be added. */
    boolean isOver() {
        return halfClosed && watches.isEmpty();
    }

    /** Tells idle watches that want it how far they have seen everything. To be called at long intervals. */
    void notifyOfProgress() {
        for (Served served : watches.values()) {
            boolean idle = !served.busy && !served.watcher.hasMore() && !isAhead(served);
            if (served.wish.getProgressNotify() && idle && outbox.hasRoom()) {
                outbox.add(response(served.id).build());
            }
            served.busy = false;
        }
        outbox.flush();
    }

    private WatchResponse.Builder response(long id) {
        return WatchResponse.newBuilder()
                .setHeader(headers.at(watching.revision()))
                .setWatchId(id);
    }

    /** Ends the stream; with a failure unless {@code reason} is OK. */
    void end(Status reason) {
        if (ended) {
            return;
        }
        ended = true;
        watches.values().forEach(this::remove);
        watches.clear();
        outbox.end(reason);
    }
}
