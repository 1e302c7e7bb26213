package dev.seaworthy.service;

import dev.seaworthy.client.Login;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.node.transport.HostPort;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A watch that outlives members: when one fails or loses the leader, it goes on at the next, from the event after the
 * last one, so that none is lost or comes twice. Thread-safe.
 */
public final class KvWatch implements AutoCloseable {
    private static final Executor LATER = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);
    /** Runs what ends the attempt to reach a member that hangs. */
    private static final Executor MUCH_LATER = CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS);

    private final List<Map.Entry<HostPort, ManagedChannel>> members;
    private final WatchCreateRequest what;
    private final Predicate<WatchResponse> listener;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    // This object's lock also guards everything below.
    private int asked;
    /** The revision from which to go on; 0 before the first answer if the watch begins now. */
    private long next;
    /** How many events of that revision the listener has got, if they come in several fragments. */
    private int delivered;

    /** The cluster whose revisions these are; 0 before the first answer. */
    private long clusterId;

    private ClientCall<WatchRequest, WatchResponse> call;
    /** Whether the current member has answered. */
    private boolean answered;

    KvWatch(
            List<Map.Entry<HostPort, ManagedChannel>> members,
            WatchCreateRequest what,
            Predicate<WatchResponse> listener) {
        this.members = members;
        this.what = what;
        this.listener = listener;
        next = what.getStartRevision();
        open();
    }

    /**
     * Completes when the watch has ended: normally if it was closed, with a {@link KvClientException} if a member has
     * refused it, the revision from which it has to go on has been compacted, or another cluster answers, as after a
     * restore, or with what the listener has thrown. Unreachable members do not end it.
     */
    public CompletableFuture<Void> end() {
        return end;
    }

    private synchronized void open() {
        if (end.isDone()) {
            return;
        }
        Map.Entry<HostPort, ManagedChannel> member = members.get(asked++ % members.size());
        // A channel that could not connect for long would not try again for up to two minutes.
        member.getValue().resetConnectBackoff();
        ClientCall<WatchRequest, WatchResponse> opened =
                CallMarks.requiringLeader(member.getValue()).newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        call = opened;
        answered = false;
        MUCH_LATER.execute(() -> requireAnswer(opened));
        StreamObserver<WatchRequest> requests =
                ClientCalls.asyncBidiStreamingCall(opened, new Responses(opened, member.getKey()));
        requests.onNext(WatchRequest.newBuilder()
                // Without news of progress, a watch that sees nothing would have to go on from a compacted revision.
                .setCreateRequest(what.toBuilder().setStartRevision(next).setProgressNotify(true))
                .build());
    }

    private synchronized void requireAnswer(ClientCall<?, ?> opened) {
        if (opened.equals(call) && !answered) {
            opened.cancel("no answer", null);
        }
    }

    private final class Responses implements StreamObserver<WatchResponse> {
        private final ClientCall<?, ?> from;
        private final HostPort member;
        /** How many events of revision {@link #next} this member has sent. */
        private int received;

        Responses(ClientCall<?, ?> from, HostPort member) {
            this.from = from;
            this.member = member;
        }

        @Override
        public void onNext(WatchResponse response) {
            WatchResponse news = accept(response);
            if (news.getCanceled()) {
                fail(Status.OUT_OF_RANGE.withDescription(news.getCancelReason()).asRuntimeException());
                close();
            } else if (news.getEventsCount() > 0 && !wantsMore(news)) {
                close();
            }
        }

        private boolean wantsMore(WatchResponse news) {
            try {
                return listener.test(news);
            } catch (RuntimeException | Error failure) {
                // gRPC would only cancel the call, and the watch would go on after the events that were not taken.
                end.completeExceptionally(failure);
                return false;
            }
        }

        /**
         * Notes how far the watch has come. Returns what is new of the response; nothing if it is from an earlier
         * member.
         */
        private WatchResponse accept(WatchResponse response) {
            synchronized (KvWatch.this) {
                if (!from.equals(call) || end.isDone()) {
                    return WatchResponse.getDefaultInstance();
                }
                answered = true;
                long answering = response.getHeader().getClusterId();
                clusterId = clusterId == 0 ? answering : clusterId;
                if (answering != 0 && answering != clusterId) {
                    return cancellation(KvClientException.clusterReplaced(clusterId, answering)
                            + ", so the watch cannot continue at revision " + next
                            + ": read the keys again, and watch from there");
                }
                if (response.getCanceled() && response.getCompactRevision() != 0) {
                    return cancellation("the events from revision " + next + " on have been compacted up to "
                            + response.getCompactRevision() + ": read the keys, and watch from there");
                }
                if (response.getEventsCount() == 0) {
                    if (next == 0 || !response.getCreated()) {
                        next = Math.max(next, response.getHeader().getRevision() + 1);
                    }
                    return response;
                }
                WatchResponse.Builder news = response.toBuilder().clearEvents();
                for (Event event : response.getEventsList()) {
                    if (event.getKv().getModRevision() > next) {
                        goOnFrom(event.getKv().getModRevision());
                    }
                    received++;
                    if (received > delivered) {
                        delivered = received;
                        news.addEvents(event);
                    }
                }
                if (!response.getFragment()) {
                    goOnFrom(next + 1);
                }
                return news.build();
            }
        }

        private WatchResponse cancellation(String reason) {
            return WatchResponse.newBuilder()
                    .setCanceled(true)
                    .setCancelReason(reason)
                    .build();
        }

        private void goOnFrom(long revision) {
            next = revision;
            delivered = 0;
            received = 0;
        }

        private void fail(StatusRuntimeException failure) {
            end.completeExceptionally(KvClientException.of(Map.of(member, failure), failure, true, true));
        }

        @Override
        public void onError(Throwable failure) {
            Status status = Status.fromThrowable(failure);
            boolean refused = status.getCode() == Status.Code.UNIMPLEMENTED
                    || status.getCode() == Status.Code.UNAUTHENTICATED && !Login.isOutdated(status)
                    || status.getCause() instanceof OutOfMemoryError;
            if (refused) {
                fail(status.asRuntimeException());
            } else {
                LATER.execute(KvWatch.this::open);
            }
        }

        @Override
        public void onCompleted() {
            LATER.execute(KvWatch.this::open);
        }
    }

    @Override
    public void close() {
        end.complete(null);
        synchronized (this) {
            call.cancel("closed", null);
        }
    }
}
