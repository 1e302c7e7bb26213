package dev.seaworthy.service;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Passes the marks in the headers of a call on to the {@link Services}, as values of its context. */
final class CallMarks implements ServerInterceptor {
    /** etcd's clients send it for calls that are to end when there is no leader. */
    static final Metadata.Key<String> HAS_LEADER = Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<Boolean> FORWARDED = Context.keyWithDefault("forwarded", false);
    private static final Context.Key<Boolean> REQUIRES_LEADER = Context.keyWithDefault("requires-leader", false);

    /** Whether another member has forwarded the current call. */
    static boolean isForwarded() {
        return FORWARDED.get();
    }

    /** Whether the client wants the current call to end when there is no leader. */
    static boolean requiresLeader() {
        return REQUIRES_LEADER.get();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        boolean forwarded = headers.containsKey(Forwarding.FORWARDED);
        boolean requiresLeader = headers.containsKey(HAS_LEADER);
        if (!forwarded && !requiresLeader) {
            // Most calls have no mark and need no context of their own.
            return next.startCall(call, headers);
        }
        Context marked = Context.current().withValues(FORWARDED, forwarded, REQUIRES_LEADER, requiresLeader);
        return Contexts.interceptCall(marked, call, headers, next);
    }
}
