package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.MetadataUtils;

/** Passes the marks in the headers of a call on to the {@link Services}, as values of its context. */
final class CallMarks implements ServerInterceptor {
    /** etcd's clients send it for calls that are to end when there is no leader. */
    static final Metadata.Key<String> HAS_LEADER = Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<Boolean> FORWARDED = Context.keyWithDefault("forwarded", false);
    private static final Context.Key<Boolean> REQUIRES_LEADER = Context.keyWithDefault("requires-leader", false);

    private final String clusterId;

    CallMarks(long clusterId) {
        this.clusterId = Long.toString(clusterId);
    }

    /** Whether another member has forwarded the current call. */
    static boolean isForwarded() {
        return FORWARDED.get();
    }

    /** Whether the client wants a call to end when there is no leader. */
    static boolean requiresLeader(Context call) {
        return REQUIRES_LEADER.get(call);
    }

    /** Whether the headers of a call say so. */
    static boolean requiresLeader(Metadata headers) {
        return "true".equals(headers.get(HAS_LEADER));
    }

    /** For clients: a channel whose calls end when their member has no leader, and may thus be cut off. */
    static Channel requiringLeader(Channel channel) {
        Metadata mark = new Metadata();
        mark.put(HAS_LEADER, "true");
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(mark));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String origin = headers.get(Forwarding.FORWARDED);
        boolean forwarded = origin != null;
        if (forwarded && !origin.equals(clusterId) && !origin.equals("true")) {
            String why = "the leader's client address belongs to cluster " + clusterId + ", not to " + origin;
            return CallResults.reject(call, Certainty.notExecuted(EtcdErrors.noLeader(why)));
        }
        boolean requiresLeader = requiresLeader(headers);
        if (!forwarded && !requiresLeader) {
            // Most calls have no mark and need no context of their own.
            return next.startCall(call, headers);
        }
        Context marked = Context.current().withValues(FORWARDED, forwarded, REQUIRES_LEADER, requiresLeader);
        return Contexts.interceptCall(marked, call, headers, next);
    }
}
