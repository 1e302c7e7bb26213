package dev.seaworthy.client;

import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.retry.ClusterChoice;
import dev.seaworthy.retry.FailureKind;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Names the cluster of a {@link ClusterChoice} in every call of a client, so that a server of another cluster refuses
 * the call. Calls wait until the choice is made. Thread-safe.
 */
final class ClusterGuard implements ClientInterceptor {
    private static final long QUESTION_SECONDS = 10;

    private final long originNanos = System.nanoTime();
    private final Supplier<List<MemberChannel>> endpoints;
    private final ScheduledExecutorService thread;

    /** The value of the header; null until the choice is made. */
    private volatile String chosen;

    // Only the thread uses these.
    private final ClusterChoice choice = new ClusterChoice();
    private CompletableFuture<Void> round;

    ClusterGuard(Supplier<List<MemberChannel>> endpoints, ScheduledExecutorService thread) {
        this.endpoints = endpoints;
        this.thread = thread;
    }

    /** For a client that knows its cluster. */
    static ClientInterceptor naming(long clusterId) {
        return MetadataUtils.newAttachHeadersInterceptor(ClusterHeader.of(Long.toString(clusterId)));
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        String id = chosen;
        Admission admission = id == null ? new Admission(awaitRound()) : null;
        return new SimpleForwardingClientCall<>(
                next.newCall(method, id == null ? options.withCallCredentials(admission) : options)) {
            @Override
            public void start(Listener<R> answer, Metadata headers) {
                if (id != null) {
                    headers.put(ClusterHeader.KEY, id);
                }
                super.start(
                        new SimpleForwardingClientCallListener<>(answer) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                if (trailers.containsKey(ClusterHeader.KEY)) {
                                    CompletableFuture<Void> _ = awaitRound();
                                }
                                super.onClose(
                                        admission == null || admission.refusal == null ? status : admission.refusal,
                                        trailers);
                            }
                        },
                        headers);
            }
        };
    }

    /** gRPC asks it once the connection is ready, and holds the call back until it has answered. */
    private final class Admission extends CallCredentials {
        private final CompletableFuture<Void> awaited;

        /** Kept, because gRPC replaces most status codes of credentials. */
        private volatile Status refusal;

        Admission(CompletableFuture<Void> awaited) {
            this.awaited = awaited;
        }

        @Override
        public void applyRequestMetadata(RequestInfo call, Executor executor, MetadataApplier applier) {
            CompletableFuture<Void> _ = awaited.thenRunAsync(
                    () -> {
                        refusal = choice.conflict()
                                .map(Status.INVALID_ARGUMENT::withDescription)
                                .orElse(null);
                        if (refusal == null) {
                            applier.apply(ClusterHeader.of(Long.toString(choice.clusterId())));
                        } else {
                            applier.fail(refusal);
                        }
                    },
                    thread);
        }
    }

    /** Begins a round unless one is under way. The result fails if the client is closed. */
    private CompletableFuture<Void> awaitRound() {
        return CompletableFuture.completedFuture(null)
                .thenComposeAsync(_ -> choice.isAsking() ? round : beginRound(), thread);
    }

    private CompletableFuture<Void> beginRound() {
        round = new CompletableFuture<>();
        List<MemberChannel> asked = endpoints.get();
        long number = choice.beginRound(asked.size());
        for (MemberChannel endpoint : asked) {
            CompletableFuture<Void> _ = ask(endpoint)
                    .thenAcceptAsync(
                            id -> {
                                if (id == null) {
                                    choice.onFailure(number);
                                } else {
                                    choice.onAnswer(now(), number, endpoint.address(), id);
                                }
                                afterEvent();
                            },
                            thread);
        }
        return round;
    }

    /**
     * No cluster has the id that this call names, so a server refuses it with its own. etcd answers it instead.
     *
     * @return null if the endpoint cannot be reached
     */
    private static CompletableFuture<Long> ask(MemberChannel endpoint) {
        endpoint.channel().resetConnectBackoff();
        return UnaryCall.send(
                        ClientInterceptors.intercept(endpoint.channel(), naming(ClusterChoice.UNKNOWN)),
                        ClusterGrpc.getMemberListMethod(),
                        CallOptions.DEFAULT
                                .withOption(LoginInterceptor.ANONYMOUS, true)
                                .withDeadlineAfter(QUESTION_SECONDS, TimeUnit.SECONDS),
                        MemberListRequest.getDefaultInstance())
                .handle((list, failure) -> {
                    if (failure == null) {
                        return list.getHeader().getClusterId();
                    }
                    long id = GroupTrailers.nodeId(failure, ClusterHeader.KEY);
                    boolean isSilent = id == ClusterChoice.UNKNOWN
                            && StatusTable.classify(Status.fromThrowable(failure)) == FailureKind.TRANSIENT;
                    return isSilent ? null : Long.valueOf(id);
                });
    }

    private void afterEvent() {
        choice.onTime(now());
        if (!choice.isAsking()) {
            chosen = choice.isMade() ? Long.toString(choice.clusterId()) : null;
            round.complete(null);
        } else if (choice.nextDeadlineNanos() != Long.MAX_VALUE) {
            ScheduledFuture<?> _ =
                    thread.schedule(this::afterEvent, choice.nextDeadlineNanos() - now(), TimeUnit.NANOSECONDS);
        }
    }

    private long now() {
        return System.nanoTime() - originNanos;
    }
}
