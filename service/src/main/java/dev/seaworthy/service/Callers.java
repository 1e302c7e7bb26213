package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.client.Login;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.User;
import dev.seaworthy.kv.UserCommand;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.security.Principal;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Finds out which user sends a call, as long as permissions matter: whom its token names, else the common name of the
 * client's certificate. Thread-safe.
 */
final class Callers implements ServerInterceptor {
    /** The header with the token of a request that arrived as HTTP with JSON. */
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<Identity> IDENTITY = Context.key("identity");
    private static final Context.Key<Boolean> INVALID_TOKEN = Context.keyWithDefault("invalid-token", false);

    private static final String BEARER = "Bearer ";
    /** Clients log in while they still send a token that has expired. */
    private static final String AUTHENTICATE = AuthGrpc.getAuthenticateMethod().getFullMethodName();

    private final Supplier<StoreView> store;
    private final TokenLeases tokens;

    Callers(Supplier<StoreView> store, TokenLeases tokens) {
        this.store = store;
        this.tokens = tokens;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        StoreView state = store.get();
        AuthState auth = state.auth();
        if (!auth.enabled() || AUTHENTICATE.equals(call.getMethodDescriptor().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        String token = token(headers);
        Identity caller = token == null ? byCertificate(call, headers, auth) : tokens.verify(token, state);
        if (token != null && caller == null) {
            if (WatchService.isWatch(call) && headers.containsKey(Login.TOKEN)) {
                // jetcd logs in again if a watch is refused, but gives up if its stream is. Patroni, which sends the
                // other header, only notices the latter.
                return Contexts.interceptCall(Context.current().withValue(INVALID_TOKEN, true), call, headers, next);
            }
            return CallResults.reject(call, Certainty.notExecuted(EtcdErrors.INVALID_TOKEN));
        }
        Reason objection = AccessRules.objection(call.getMethodDescriptor(), auth, caller);
        if (objection != null) {
            return CallResults.reject(call, EtcdErrors.of(objection));
        }
        ServerCall.Listener<Q> service =
                Contexts.interceptCall(Context.current().withValue(IDENTITY, caller), call, headers, next);
        if (token == null || headers.containsKey(Forwarding.FORWARDED)) {
            // The token of a forwarded request is made for it alone.
            return service;
        }
        return new SimpleForwardingServerCallListener<>(service) {
            @Override
            public void onMessage(Q request) {
                tokens.recordUse(token);
                super.onMessage(request);
            }
        };
    }

    private static String token(Metadata headers) {
        String token = headers.containsKey(Login.TOKEN) ? headers.get(Login.TOKEN) : headers.get(AUTHORIZATION);
        return token != null && token.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? token.substring(BEARER.length())
                : token;
    }

    private static Identity byCertificate(ServerCall<?, ?> call, Metadata headers, AuthState auth) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        // The certificate of a member that forwards a request says nothing about its client.
        if (session == null || headers.containsKey(Forwarding.FORWARDED)) {
            return null;
        }
        String name;
        try {
            name = commonName(session.getPeerPrincipal());
        } catch (SSLPeerUnverifiedException noCertificate) {
            return null;
        }
        User user = auth.user(name);
        return name.isEmpty() ? null : new Identity(name, user == null ? 0 : user.since());
    }

    private static String commonName(Principal subject) {
        try {
            return new LdapName(subject.getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(Rdn::getValue)
                            .map(Object::toString)
                            .findFirst()
                            .orElse("");
        } catch (InvalidNameException unreadable) {
            return "";
        }
    }

    /** The user who sends the current call; null if nobody has said, or permissions do not matter. */
    static Identity current() {
        return IDENTITY.get();
    }

    /** Whether the current call has a token that is not valid, which only a stream of watches gets this far with. */
    static boolean hasInvalidToken() {
        return INVALID_TOKEN.get();
    }

    /** The user who sent a call. */
    static Identity of(Context call) {
        return IDENTITY.get(call);
    }

    /** The user as whom a member acts on its own behalf; null if permissions do not matter. */
    static Identity root(AuthState auth) {
        return auth.enabled() ? new Identity(User.ROOT, auth.user(User.ROOT).since()) : null;
    }

    /** Says in a command who sends the current call. */
    static KvCommand signed(KvCommand command) {
        return signed(current(), command);
    }

    /** Says in a command who sends it. */
    static KvCommand signed(Identity caller, KvCommand command) {
        return caller == null ? command : new UserCommand(caller, command);
    }

    /**
     * Fails unless a user may do something that is not about keys, or permissions do not matter.
     *
     * @param caller null if nobody has said who it is
     * @param permitted whether this user may do it who has not the role of {@link User#ROOT}
     * @throws StatusRuntimeException the status for the client
     */
    static void require(AuthState auth, Identity caller, Predicate<User> permitted) {
        if (!auth.enabled()) {
            return;
        }
        Reason objection = auth.objection(caller);
        if (objection != null) {
            throw EtcdErrors.of(objection);
        }
        User user = auth.user(caller.user());
        if (!user.isRoot() && !permitted.test(user)) {
            throw EtcdErrors.of(Reason.PERMISSION_DENIED);
        }
    }

    /** Does something for a user, whether or not the call has ended in which the user wanted it. */
    static <T> T as(Identity caller, Supplier<T> work) {
        Context own = Context.ROOT.withValue(IDENTITY, caller);
        Context before = own.attach();
        try {
            return work.get();
        } finally {
            own.detach(before);
        }
    }

    /**
     * Returns a token for the user who sent a call, or null if nobody has said who it is.
     *
     * @throws StatusRuntimeException if a certificate names somebody who is no user, for whom there are no tokens
     */
    static String forwardingToken(Context call, AuthState auth, long clusterNanos) {
        Identity caller = of(call);
        if (caller == null || !auth.enabled()) {
            return null;
        }
        if (auth.user(caller.user()) == null) {
            throw Certainty.notExecuted(EtcdErrors.PERMISSION_DENIED);
        }
        return Tokens.make(caller, auth, clusterNanos, Tokens.TTL_SECONDS);
    }
}
