package dev.seaworthy.service.remote;

import com.google.protobuf.Message;
import dev.seaworthy.client.ClientLoop;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.client.HostChannels;
import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.client.MemberChannel;
import dev.seaworthy.client.Rpc;
import dev.seaworthy.client.UnaryCall;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.Sockets;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.retry.RetryPolicy;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A blocking client for etcd's messages, which the command line uses. It fails over between members, and never repeats
 * a mutation that may have been executed. Applications use {@link dev.seaworthy.client.SeaworthyClient}, which runs on
 * the same core. Thread-safe.
 */
public final class KvClient implements AutoCloseable {
    private static final long SEND_SECONDS = 6;

    private static final long CLOSE_SECONDS = 1;

    /** Not gRPC's shared threads, which outlast the client: a JVM's exit waits 0.3 s for a thread in a system call. */
    private final EventLoopGroup network = Sockets.eventLoops(1, DaemonThreads.factory("seaworthy-kv-client"));

    private final Map<HostPort, ManagedChannel> channels = new LinkedHashMap<>();
    private final List<HostPort> endpoints;
    private final Duration timeout;
    private final ClientLoop loop;
    private final Function<HostPort, ManagedChannel> connector;

    /** Only the calls of the service {@code Groups} use these two, so that a client of members learns no addresses. */
    private final HostChannels hosts;

    private final ClientLoop hostLoop;

    /** For the calls to one of the {@link #unlistedHosts}. */
    private final Map<HostPort, ManagedChannel> unlisted = new ConcurrentHashMap<>();

    /** A client that is anonymous, or the user of its certificate; otherwise like the constructor below. */
    public KvClient(List<HostPort> endpoints, Optional<TlsFiles> tls, Duration timeout) throws IOException {
        this(endpoints, tls, timeout, Optional.empty());
    }

    /**
     * @param endpoints the addresses on which members listen for clients; at least one
     * @param timeout how long a request may take in total
     * @param credentials the user as whom to log in; only used if the cluster has enabled authentication
     * @throws IOException if the certificates cannot be read
     */
    public KvClient(
            List<HostPort> endpoints, Optional<TlsFiles> tls, Duration timeout, Optional<Credentials> credentials)
            throws IOException {
        Optional<LoginInterceptor> login = credentials.map(LoginInterceptor::new);
        this.endpoints = endpoints.stream().distinct().toList();
        this.timeout = timeout;
        try {
            connector = GrpcEndpoints.connector(tls, login, network);
            this.endpoints.forEach(it -> channels.put(it, connector.apply(it)));
        } catch (IOException | RuntimeException e) {
            closeNetwork();
            throw e;
        }
        loop = loopFor(List.copyOf(channels.entrySet()));
        hosts = newHostChannels();
        hostLoop = new ClientLoop(hosts);
    }

    /** A client with the options of a {@link dev.seaworthy.client.SeaworthyClient}. */
    public KvClient(ConnectOptions options) {
        Optional<LoginInterceptor> login = options.user().map(LoginInterceptor::new);
        endpoints = options.members().stream().map(HostPort::parse).distinct().toList();
        timeout = options.timeout();
        connector = it -> GrpcEndpoints.connect(it, options.security(), login, network);
        try {
            endpoints.forEach(it -> channels.put(it, connector.apply(it)));
        } catch (RuntimeException e) {
            closeNetwork();
            throw e;
        }
        loop = loopFor(List.copyOf(channels.entrySet()));
        hosts = newHostChannels();
        hostLoop = new ClientLoop(hosts);
    }

    private HostChannels newHostChannels() {
        return new HostChannels(wrap(channels.entrySet()), it -> connector.apply(HostPort.parse(it)), timeout);
    }

    static ClientLoop loopFor(List<Map.Entry<HostPort, ManagedChannel>> members) {
        return new ClientLoop(wrap(members));
    }

    private static List<MemberChannel> wrap(Collection<Map.Entry<HostPort, ManagedChannel>> members) {
        return members.stream()
                .map(it -> new MemberChannel(it.getKey().toString(), it.getValue()))
                .toList();
    }

    /**
     * Asks for the hosts of the cluster that none of the endpoints reaches. The methods that take an endpoint connect
     * to any such address, with this client's credentials. Needs no quorum, and never fails.
     *
     * @return empty also for members, for hosts that have not registered their addresses, and if no host answers
     */
    public List<HostPort> unlistedHosts() {
        List<HostPort> found = hosts.unlisted().stream().map(HostPort::parse).toList();
        unlisted.forEach((address, channel) -> {
            if (!found.contains(address) && unlisted.remove(address, channel)) {
                channel.shutdown();
            }
        });
        return found;
    }

    private ManagedChannel channelTo(HostPort endpoint) {
        return channels.containsKey(endpoint) ? channels.get(endpoint) : unlisted.computeIfAbsent(endpoint, connector);
    }

    /**
     * Sends a request that reads, or whose repetition changes nothing more, to any member.
     *
     * @throws KvClientException if no member answers in time, or the request is refused
     */
    public <Q extends Message, R extends Message> R callIdempotent(MethodDescriptor<Q, R> method, Q request) {
        return submit(Rpc.unary(method, request), RetryPolicy.IDEMPOTENT_WRITE, timeout)
                .awaitResponse(method, request, true);
    }

    /**
     * Sends a mutation to any member.
     *
     * @throws KvClientException if it was refused, no member could be reached, or the outcome is unknown
     */
    public <Q extends Message, R extends Message> R callMutating(MethodDescriptor<Q, R> method, Q request) {
        return submit(Rpc.unary(method, request), RetryPolicy.WRITE, timeout).awaitResponse(method, request, false);
    }

    BlockingRequest submit(Rpc<?, ?> rpc, RetryPolicy policy, Duration limit) {
        boolean isForHosts = GroupsGrpc.SERVICE_NAME.equals(rpc.method().getServiceName());
        return new BlockingRequest(
                isForHosts ? hostLoop : loop, (core, now, deadline) -> core.call(now, rpc, policy, deadline), limit);
    }

    /**
     * Sends a mutation to one member, once, without waiting for the outcome. What one thread sends in this way usually
     * arrives in order, but this is not guaranteed.
     *
     * @return the answer; or a {@link StatusRuntimeException}, after which the mutation may have been executed or not
     */
    public <Q extends Message, R extends Message> CompletableFuture<R> send(MethodDescriptor<Q, R> method, Q request) {
        ManagedChannel channel = channels.get(endpoints.get(loop.preferredMember()));
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(SEND_SECONDS, TimeUnit.SECONDS);
        return UnaryCall.send(channel, method, options, request);
    }

    /**
     * Reads a streamed response from the first member that begins to answer. Retries up to the timeout; there is no
     * time limit for the stream.
     *
     * @param pieces takes the messages in order; an exception from it ends the call
     * @throws KvClientException if no member answers, or the stream breaks off
     */
    public <Q extends Message, R extends Message> void read(
            MethodDescriptor<Q, R> method, Q request, Consumer<R> pieces) {
        ResponseStream<R> stream = new ResponseStream<>();
        submit(new Rpc<>(method, request, true, stream), RetryPolicy.STREAM, timeout)
                .await(request, true);
        Status end = stream.drainTo(pieces);
        if (!end.isOk()) {
            StatusRuntimeException failure = end.asRuntimeException();
            throw KvClientException.of(Map.of(endpoints.get(stream.member()), failure), failure, false, true);
        }
    }

    /** Like {@link #read}, but asks this member only, once. */
    public <Q extends Message, R extends Message> void readAt(
            HostPort endpoint, MethodDescriptor<Q, R> method, Q request, Consumer<R> pieces) {
        ClientCall<Q, R> call = channelTo(endpoint).newCall(method, CallOptions.DEFAULT);
        try {
            ClientCalls.blockingServerStreamingCall(call, request).forEachRemaining(pieces);
        } catch (StatusRuntimeException failure) {
            throw KvClientException.of(Map.of(endpoint, failure), failure, false, true);
        } finally {
            call.cancel("the reader has ended", null);
        }
    }

    /**
     * Sends a mutation that consists of many messages to this member, once, and without a time limit.
     *
     * @throws KvClientException if it was refused, or the outcome is unknown
     */
    public <Q extends Message, R extends Message> R uploadAt(
            HostPort endpoint, MethodDescriptor<Q, R> method, Iterator<Q> pieces) {
        RequestStream<Q, R> stream = new RequestStream<>();
        ClientCalls.asyncClientStreamingCall(channelTo(endpoint).newCall(method, CallOptions.DEFAULT), stream);
        try {
            return stream.send(pieces);
        } catch (StatusRuntimeException failure) {
            boolean notExecuted =
                    failure.getTrailers() != null && failure.getTrailers().containsKey(ExecutionTracker.NOT_EXECUTED);
            throw KvClientException.of(Map.of(endpoint, failure), failure, notExecuted, false);
        }
    }

    /**
     * Watches keys in the background, until the watch is closed.
     *
     * @param what the keys, the first revision and the form of the events
     * @param listener takes responses with events, one after another, on a thread that it must not block for long;
     *     returns false to end the watch. An exception ends it, too
     */
    public KvWatch watch(WatchCreateRequest what, Predicate<WatchResponse> listener) {
        return new KvWatch(List.copyOf(channels.entrySet()), what, listener);
    }

    /**
     * Opens a session, which holds locks and leaderships.
     *
     * @param ttl how long the session outlasts its process; rounded up to whole seconds, at least 2
     * @throws KvClientException if no lease could be granted
     */
    public KvSession session(Duration ttl) {
        long seconds = ttl.plusNanos(999_999_999).toSeconds();
        BlockingRequest lease =
                new BlockingRequest(loop, (core, now, deadline) -> core.lease(now, seconds, deadline), timeout);
        return new KvSession(this, lease, timeout);
    }

    /**
     * Sends a read-only request to this member only, which has the whole timeout for it.
     *
     * @throws KvClientException if it does not answer in time, or refuses
     */
    public <Q extends Message, R extends Message> R askAt(HostPort endpoint, MethodDescriptor<Q, R> method, Q request) {
        ManagedChannel channel = channelTo(endpoint);
        // After a failure, gRPC would wait for up to two minutes before it connects again.
        channel.resetConnectBackoff();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
        try {
            return ClientCalls.blockingUnaryCall(channel, method, options, request);
        } catch (StatusRuntimeException failure) {
            throw KvClientException.of(Map.of(endpoint, failure), failure, false, true);
        }
    }

    @Override
    public void close() {
        loop.close().join();
        hostLoop.close().join();
        hosts.close();
        unlisted.values().forEach(ManagedChannel::shutdownNow);
        closeNetwork();
    }

    private void closeNetwork() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        try {
            for (ManagedChannel channel : channels.values()) {
                channel.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        network.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
