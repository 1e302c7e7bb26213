package dev.seaworthy.service;

import com.google.protobuf.Message;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.client.Login;
import dev.seaworthy.client.UnaryCall;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A blocking client that tries one member after another until one answers. It never repeats a mutation that may have
 * been executed. Thread-safe.
 */
public final class KvClient implements AutoCloseable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(6);
    /** How long to wait for a connection before the next member is tried. This one goes on connecting meanwhile. */
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    /** A mutation is not sent again with less time than this, because an answer that comes too late leaves it open. */
    private static final long CHANGE_NANOS_MIN = 2 * Requests.ANSWER_NANOS;

    /** The status codes of a stream from a member that cannot be reached. Streams have no deadline of their own. */
    private static final Set<Status.Code> NOT_THERE = Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

    /** What ends a call that waits, if it is not the answer. */
    private static final Set<Status.Code> PASSING =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED, Status.Code.INTERNAL);

    private final Map<HostPort, ManagedChannel> channels = new LinkedHashMap<>();
    private final List<HostPort> endpoints;
    private final long timeoutNanos;
    /** The position of the member to ask. */
    private final AtomicInteger asked = new AtomicInteger();

    /** A client that is nobody, or whoever its certificate says; otherwise like the constructor below. */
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
        Optional<Login> login = credentials.map(Login::new);
        this.endpoints = List.copyOf(endpoints);
        timeoutNanos = timeout.toNanos();
        for (HostPort endpoint : endpoints) {
            channels.put(endpoint, Doors.connect(endpoint, tls, login));
        }
    }

    /**
     * Sends a request that reads, or whose repetition changes nothing more, to any member.
     *
     * @throws KvClientException if no member answers in time, or the request is refused
     */
    public <Q extends Message, R extends Message> R ask(MethodDescriptor<Q, R> method, Q request) {
        return ask(method, request, CALL_NANOS);
    }

    /** The same with a limit for each member, after which the next one is asked. */
    <Q extends Message, R extends Message> R ask(MethodDescriptor<Q, R> method, Q request, long memberNanos) {
        return callAny(method, request, true, Math.min(memberNanos, CALL_NANOS));
    }

    /**
     * Sends a mutation to any member.
     *
     * @throws KvClientException if it was refused, no member could be reached, or the outcome is unknown
     */
    public <Q extends Message, R extends Message> R change(MethodDescriptor<Q, R> method, Q request) {
        return callAny(method, request, false, CALL_NANOS);
    }

    private <Q extends Message, R extends Message> R callAny(
            MethodDescriptor<Q, R> method, Q request, boolean repeatable, long memberNanos) {
        long deadline = System.nanoTime() + timeoutNanos;
        Map<HostPort, StatusRuntimeException> failures = new LinkedHashMap<>();
        for (int attempt = 1; ; attempt++) {
            int position = asked.get();
            HostPort endpoint = endpoints.get(position);
            Certainty certainty = new Certainty();
            boolean connected = false;
            try {
                requireConnection(
                        endpoint, Math.min(Math.min(CONNECT_NANOS, memberNanos), deadline - System.nanoTime()));
                connected = true;
                return call(endpoint, method, request, certainty, Math.min(memberNanos, deadline - System.nanoTime()));
            } catch (StatusRuntimeException received) {
                StatusRuntimeException failure = Doors.translateOversized(received);
                boolean notExecuted = certainty.isNotExecuted(failure);
                // An earlier answer from this member explains more than a later timeout.
                if (failure.getStatus().getCode() != Status.Code.DEADLINE_EXCEEDED) {
                    failures.put(endpoint, failure);
                }
                failures.putIfAbsent(endpoint, failure);
                Status.Code code = failure.getStatus().getCode();
                // gRPC reports UNKNOWN for a connection that closes before anything was sent over it.
                boolean passing = code == Status.Code.UNAVAILABLE
                        || isOverloaded(failure.getStatus())
                        || Login.isOutdated(failure.getStatus())
                        || code == Status.Code.UNKNOWN
                        || (repeatable || !connected) && code == Status.Code.DEADLINE_EXCEEDED;
                long lastStart = deadline - (repeatable || !connected ? PAUSE_NANOS : CHANGE_NANOS_MIN);
                leave(position);
                if (!passing || !(notExecuted || repeatable) || System.nanoTime() > lastStart) {
                    throw KvClientException.of(failures, tooLarge(failure, request), notExecuted, repeatable);
                } else if (attempt % endpoints.size() == 0) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
    }

    /** Goes on to the next member, unless another call has: several that fail together must not come full circle. */
    private void leave(int position) {
        asked.compareAndSet(position, (position + 1) % endpoints.size());
    }

    /**
     * Waits until the member is connected, or known to be unreachable. A member that hangs, or a host that is down,
     * says neither; then nothing has been sent to it.
     *
     * @throws StatusRuntimeException if there is no connection in this time
     */
    private void requireConnection(HostPort endpoint, long nanos) {
        ManagedChannel channel = eager(endpoint);
        long start = System.nanoTime();
        ConnectivityState state = channel.getState(true);
        while (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
            if (System.nanoTime() - start >= nanos) {
                throw Status.DEADLINE_EXCEEDED.asRuntimeException();
            }
            LockSupport.parkNanos(POLL_NANOS);
            state = channel.getState(true);
        }
    }

    /**
     * A member's channel, which connects now: after a failure it would wait before it tries again, for up to two
     * minutes.
     */
    private ManagedChannel eager(HostPort endpoint) {
        ManagedChannel channel = channels.get(endpoint);
        channel.resetConnectBackoff();
        return channel;
    }

    private static boolean isOverloaded(Status told) {
        return EtcdErrors.says(told, EtcdErrors.TOO_MANY);
    }

    /** Adds the sizes, which etcd's message for an oversized request lacks. */
    private static StatusRuntimeException tooLarge(StatusRuntimeException failure, Message request) {
        Status told = failure.getStatus();
        if (!String.valueOf(EtcdErrors.TOO_LARGE.getDescription()).equals(told.getDescription())) {
            return failure;
        }
        return told.withDescription(told.getDescription() + ": it has " + request.getSerializedSize()
                        + " bytes, more than the member's --max-request-bytes")
                .asRuntimeException(failure.getTrailers());
    }

    /**
     * Sends a mutation to one member, once, without waiting for the outcome. What one thread sends in this way usually
     * arrives in order, but this is not guaranteed.
     *
     * @return the answer; or a {@link StatusRuntimeException}, after which the mutation may have been executed or not
     */
    public <Q extends Message, R extends Message> CompletableFuture<R> send(MethodDescriptor<Q, R> method, Q request) {
        ManagedChannel channel = channels.get(endpoints.get(asked.get()));
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(CALL_NANOS, TimeUnit.NANOSECONDS);
        return UnaryCall.send(channel, method, options, request);
    }

    /**
     * Reads a streamed response from the first member that begins to answer. Waits for a leader up to the timeout;
     * there is no time limit for the stream.
     *
     * @param pieces takes the messages in order; an exception from it ends the call
     * @throws KvClientException if no member answers, or the stream breaks off
     */
    public <Q extends Message, R extends Message> void read(
            MethodDescriptor<Q, R> method, Q request, Consumer<R> pieces) {
        StatusRuntimeException failure = null;
        Map<HostPort, StatusRuntimeException> failures = new LinkedHashMap<>();
        boolean outdated = false;
        long deadline = System.nanoTime() + timeoutNanos;
        for (int i = 0; i < endpoints.size(); i++) {
            HostPort endpoint = endpoints.get(i);
            boolean begun = false;
            boolean isLast = i == endpoints.size() - 1;
            try {
                requireConnection(endpoint, isLast ? timeoutNanos : CONNECT_NANOS);
                Iterator<R> answer = ClientCalls.blockingServerStreamingCall(
                        CallMarks.requiringLeader(channels.get(endpoint)), method, CallOptions.DEFAULT, request);
                while (answer.hasNext()) {
                    R piece = answer.next();
                    begun = true;
                    pieces.accept(piece);
                }
                return;
            } catch (StatusRuntimeException e) {
                failure = e;
                failures.put(endpoint, e);
                if (!outdated && Login.isOutdated(e.getStatus())) {
                    outdated = true;
                    i--; // the same member, with another token
                } else if (begun || !NOT_THERE.contains(e.getStatus().getCode())) {
                    break;
                } else if (isLast && anyLacksLeader(failures) && System.nanoTime() - deadline < 0) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                    failures.clear();
                    i = -1; // all members again
                }
            }
        }
        throw KvClientException.of(failures, failure, false, true);
    }

    private static boolean anyLacksLeader(Map<HostPort, StatusRuntimeException> failures) {
        return failures.values().stream().anyMatch(it -> EtcdErrors.says(it.getStatus(), EtcdErrors.NO_LEADER));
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
        return new KvSession(this, ttl);
    }

    /**
     * Sends a request that may take as long as it likes, and may be repeated, until a member answers.
     *
     * @throws KvClientException if it is refused, the thread is interrupted, or the {@link io.grpc.Context} of this
     *     call is cancelled
     */
    <Q extends Message, R extends Message> R await(MethodDescriptor<Q, R> method, Q request) {
        while (true) {
            int position = asked.get();
            HostPort endpoint = endpoints.get(position);
            try {
                requireConnection(endpoint, CONNECT_NANOS);
                Channel member = CallMarks.requiringLeader(channels.get(endpoint));
                return ClientCalls.blockingUnaryCall(member, method, CallOptions.DEFAULT, request);
            } catch (StatusRuntimeException failure) {
                boolean over = Context.current().isCancelled()
                        || Thread.currentThread().isInterrupted();
                if (over || !isPassing(failure.getStatus())) {
                    throw KvClientException.of(Map.of(endpoint, failure), failure, true, true);
                }
                leave(position);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private static boolean isPassing(Status told) {
        boolean timedOut = EtcdErrors.OUTCOME_UNKNOWN.getDescription().equals(told.getDescription());
        return timedOut || isOverloaded(told) || Login.isOutdated(told) || PASSING.contains(told.getCode());
    }

    /**
     * Sends a read-only request to this member only, which has the whole timeout for it.
     *
     * @throws KvClientException if it does not answer in time, or refuses
     */
    public <Q extends Message, R extends Message> R askAt(HostPort endpoint, MethodDescriptor<Q, R> method, Q request) {
        Certainty certainty = new Certainty();
        try {
            return call(endpoint, method, request, certainty, timeoutNanos);
        } catch (StatusRuntimeException failure) {
            throw KvClientException.of(Map.of(endpoint, failure), failure, certainty.isNotExecuted(failure), true);
        }
    }

    private <Q extends Message, R extends Message> R call(
            HostPort endpoint, MethodDescriptor<Q, R> method, Q request, Certainty certainty, long nanos) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(Math.max(1, nanos), TimeUnit.NANOSECONDS);
        return ClientCalls.blockingUnaryCall(eager(endpoint), method, certainty.watching(options), request);
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
