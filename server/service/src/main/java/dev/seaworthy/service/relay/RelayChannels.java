package dev.seaworthy.service.relay;

import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.client.UnaryCall;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.node.transport.Diagnosis;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.protocol.EtcdErrors;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections to the client ports of leaders that take no forwarded frames. Calls on them are marked, so that they
 * are not relayed again. Thread-safe.
 *
 * <p>A connection can go silent without being closed, for example if a firewall has forgotten it. Requests that were
 * sent on it end with an unknown outcome; later ones use a new connection.
 */
public final class RelayChannels implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RelayChannels.class);

    /** Present on a request that another member has forwarded: the id of its cluster, or "true" from 0.1.0. */
    public static final Metadata.Key<String> RELAYED =
            Metadata.Key.of("seaworthy-forwarded", Metadata.ASCII_STRING_MARSHALLER);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** How long a member may take to answer anything before further requests use a new connection. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A channel to a member. */
    private static final class Route {
        private static final long NONE = 0;

        private final ManagedChannel channel;
        /** When the first request was sent after the last sign of life, or {@link #NONE}. */
        private final AtomicLong unansweredSinceNanos = new AtomicLong(NONE);

        Route(ManagedChannel channel) {
            this.channel = channel;
        }

        void onRequestSent() {
            unansweredSinceNanos.compareAndSet(NONE, System.nanoTime() | 1);
        }

        void onResponse() {
            unansweredSinceNanos.set(NONE);
        }

        boolean isSilent() {
            long since = unansweredSinceNanos.get();
            return since != NONE && System.nanoTime() - since > SILENCE_NANOS;
        }
    }

    private final LongFunction<HostPort> clientAddresses;
    private final Function<HostPort, ManagedChannel> connect;
    private final Map<HostPort, Route> routes = new ConcurrentHashMap<>();
    /** Silent channels with requests that have not ended. */
    private final Set<ManagedChannel> replaced = ConcurrentHashMap.newKeySet();

    private final Complaints complaints = new Complaints(System::nanoTime, LOG::warn);
    private final Metadata mark = new Metadata();
    private final AtomicLong lastHurriedNanos = new AtomicLong(System.nanoTime() - PAUSE_NANOS);

    /** @param clientAddresses returns the address on which a node listens for clients, or null if unknown */
    public RelayChannels(
            long clusterId, LongFunction<HostPort> clientAddresses, Function<HostPort, ManagedChannel> connect) {
        this.clientAddresses = clientAddresses;
        this.connect = connect;
        mark.put(RELAYED, Long.toString(clusterId));
    }

    /**
     * Forwards a request.
     *
     * @param token null if the request is anonymous
     * @return the response, or a {@link StatusRuntimeException}: the original status with the trailer
     *     {@link ExecutionTracker#NOT_EXECUTED} if the request was certainly not executed ("no leader" if certificates
     *     prevent a connection), otherwise {@link EtcdErrors#OUTCOME_UNKNOWN}
     */
    public <Q, R> CompletableFuture<R> send(
            long leaderId, MethodDescriptor<Q, R> method, Q request, String token, long timeoutNanos) {
        HostPort address = clientAddresses.apply(leaderId);
        if (address == null) {
            return CompletableFuture.failedFuture(ExecutionTracker.notExecuted(EtcdErrors.NO_LEADER));
        }
        Metadata relayHeaders = relayHeaders(token);
        Route route = routes.compute(address, this::usable);
        resetBackoff(route.channel);
        ExecutionTracker certainty = new ExecutionTracker();
        CallOptions options =
                certainty.withTracer(CallOptions.DEFAULT.withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS));
        CompletableFuture<R> answer = new CompletableFuture<>();
        route.onRequestSent();
        Channel marked =
                ClientInterceptors.intercept(route.channel, MetadataUtils.newAttachHeadersInterceptor(relayHeaders));
        // A request continues when its client disconnects: code that must undo it, such as a lock queue entry, needs
        // the outcome.
        Context.ROOT.run(() -> {
            CompletableFuture<R> _ = UnaryCall.send(marked, method, options, request)
                    .whenComplete((value, failure) -> {
                        if (failure == null
                                || Status.fromThrowable(failure).getCode() != Status.Code.DEADLINE_EXCEEDED) {
                            route.onResponse();
                        }
                        if (failure == null) {
                            answer.complete(value);
                        } else {
                            answer.completeExceptionally(classifyFailure(failure, certainty, leaderId, address));
                        }
                    });
        });
        return answer;
    }

    private Metadata relayHeaders(String token) {
        if (token == null) {
            return mark;
        }
        Metadata both = new Metadata();
        both.merge(mark);
        both.put(LoginInterceptor.TOKEN, token);
        return both;
    }

    private Route usable(HostPort address, Route before) {
        if (before != null && !before.isSilent()) {
            return before;
        }
        if (before != null) {
            LOG.info("{} does not answer: further requests use a new connection", address);
            replaced.removeIf(ManagedChannel::isTerminated);
            replaced.add(before.channel.shutdown());
        }
        return new Route(connect.apply(address));
    }

    /**
     * Ends the pause of a channel that could not connect. The pause grows up to two minutes, which is too long if the
     * member has come back and leads. Limited to the rate at which requests look for a leader.
     */
    private void resetBackoff(ManagedChannel channel) {
        long now = System.nanoTime();
        long last = lastHurriedNanos.get();
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE
                && now - last >= PAUSE_NANOS
                && lastHurriedNanos.compareAndSet(last, now)) {
            channel.resetConnectBackoff();
        }
    }

    private StatusRuntimeException classifyFailure(
            Throwable failure, ExecutionTracker certainty, long leaderId, HostPort address) {
        StatusRuntimeException status = failure instanceof StatusRuntimeException received
                ? ExecutionTracker.translateOversized(received)
                : null;
        if (status == null || !certainty.isNotExecuted(status)) {
            return EtcdErrors.OUTCOME_UNKNOWN.withCause(failure).asRuntimeException();
        }
        String text = String.valueOf(status.getStatus().getDescription());
        String explained = EtcdErrors.noLeader("").getDescription();
        if (text.startsWith(explained)) {
            warn(text.substring(explained.length()));
        }
        Throwable innermost = Diagnosis.rootCause(failure);
        Optional<String> certificate = Diagnosis.ofCertificates(innermost, "this node's certificate");
        if (certificate.isEmpty()) {
            return ExecutionTracker.notExecuted(status.getStatus());
        }
        warn("node " + leaderId + " leads, and cannot be reached at " + address + ": " + certificate.get());
        return ExecutionTracker.notExecuted(EtcdErrors.NO_LEADER);
    }

    private void warn(String why) {
        complaints.say(why, "requests cannot be forwarded: " + why);
    }

    @Override
    public void close() {
        routes.values().forEach(it -> it.channel.shutdownNow());
        replaced.forEach(ManagedChannel::shutdownNow);
    }
}
