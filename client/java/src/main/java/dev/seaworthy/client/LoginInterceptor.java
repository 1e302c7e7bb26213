package dev.seaworthy.client;

import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthenticateRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.retry.TokenCache;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.CompositeCallCredentials;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Puts a token into every call of a client, and logs in when its {@link TokenCache} says so. A call whose token is
 * refused fails and can be sent again. Thread-safe.
 */
@ApiStatus.Internal
public final class LoginInterceptor implements ClientInterceptor {
    /** The header with the token, as in etcd. */
    public static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** What etcd says of a token that is not valid, or not any more. */
    public static final Status INVALID_TOKEN = Status.UNAUTHENTICATED.withDescription("etcdserver: invalid auth token");

    /** What etcd says if a call has no user, and needs one. */
    public static final Status USER_EMPTY = Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty");

    /** What etcd says of a wrong password. */
    public static final Status AUTH_FAILED =
            Status.INVALID_ARGUMENT.withDescription("etcdserver: authentication failed, invalid user ID or password");

    /** What etcd says if a cluster has no use for tokens. */
    public static final Status AUTH_NOT_ENABLED =
            Status.FAILED_PRECONDITION.withDescription("etcdserver: authentication is not enabled");

    /** Marks a call that needs no token. */
    static final CallOptions.Key<Boolean> ANONYMOUS = CallOptions.Key.createWithDefault("anonymous", false);

    private static final long SECONDS_MAX = 10;

    private final AuthenticateRequest request;
    /** Guarded by its own lock, which is never held during a call of gRPC. */
    private final TokenCache<WaitingCall> tokens = new TokenCache<>();

    /** The numbers by which the cache knows the members. */
    private final Map<Channel, Integer> members = new ConcurrentHashMap<>();

    private final AtomicInteger lastMember = new AtomicInteger();

    /** @param sent takes the token with which the call is sent */
    private record WaitingCall(CallCredentials.MetadataApplier applier, AtomicReference<Optional<String>> sent) {}

    public LoginInterceptor(Credentials credentials) {
        request = AuthenticateRequest.newBuilder()
                .setName(credentials.user())
                .setPassword(credentials.password())
                .build();
    }

    /** Whether a member has refused a token, so that another one is needed. */
    public static boolean isOutdated(Status error) {
        return error.getCode() == INVALID_TOKEN.getCode()
                && INVALID_TOKEN.getDescription().equals(error.getDescription());
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel member) {
        if (options.getOption(ANONYMOUS)) {
            return member.newCall(method, options);
        }
        AtomicReference<Optional<String>> sent = new AtomicReference<>();
        CallCredentials token = credentialsFor(member, sent);
        CallOptions signed = options.withCallCredentials(
                options.getCredentials() == null
                        ? token
                        : new CompositeCallCredentials(options.getCredentials(), token));
        return new SimpleForwardingClientCall<>(member.newCall(method, signed)) {
            @Override
            public void start(Listener<R> answer, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(answer) {
                            private boolean refused;

                            @Override
                            public void onMessage(R message) {
                                if (refusesToken(message)) {
                                    refused = true;
                                    cancel("the token is refused", null);
                                } else {
                                    super.onMessage(message);
                                }
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                // The cluster may have had no use for a token until now.
                                boolean wanted = USER_EMPTY.getCode() == status.getCode()
                                        && USER_EMPTY.getDescription().equals(status.getDescription());
                                Status error =
                                        wanted || refused || isOldJwt(status.getDescription()) ? INVALID_TOKEN : status;
                                if (isOutdated(error)) {
                                    onRejected(sent.get());
                                }
                                super.onClose(error, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    /** A stream of watches stays open with a token that is not valid: each of its watches is refused. */
    private static boolean refusesToken(Object message) {
        return message instanceof WatchResponse watch
                && (watch.getCancelReason().endsWith(INVALID_TOKEN.getDescription())
                        || watch.getCancelReason().endsWith(USER_EMPTY.getDescription())
                        || isOldJwt(watch.getCancelReason()));
    }

    /** etcd refuses a JWT that was issued before the last change of any user or role, in one of two wordings. */
    private static boolean isOldJwt(String reason) {
        return reason != null
                && (reason.endsWith("etcdserver: revision of auth store is old")
                        || reason.endsWith("auth: revision in header is old"));
    }

    /** @param sent takes the token with which the call is sent */
    private CallCredentials credentialsFor(Channel member, AtomicReference<Optional<String>> sent) {
        return new CallCredentials() {
            @Override
            public void applyRequestMetadata(RequestInfo call, Executor executor, MetadataApplier applier) {
                int number = members.computeIfAbsent(member, absent -> lastMember.incrementAndGet());
                carryOut(member, withLock(() -> tokens.onCall(number, new WaitingCall(applier, sent))));
            }
        };
    }

    private <T> T withLock(Supplier<T> event) {
        synchronized (tokens) {
            return event.get();
        }
    }

    /** @param sent null if the call has ended before it got a token */
    private void onRejected(Optional<String> sent) {
        if (sent != null) {
            synchronized (tokens) {
                tokens.onRejected(sent);
            }
        }
    }

    private void carryOut(Channel member, List<TokenCache.Effect<WaitingCall>> effects) {
        for (TokenCache.Effect<WaitingCall> effect : effects) {
            if (effect instanceof TokenCache.Send<WaitingCall> send) {
                send.call().sent().set(send.token());
                send.call().applier().apply(headers(send.token()));
            } else if (effect instanceof TokenCache.LogIn<WaitingCall> login) {
                // The login must go on when the call that began it is cancelled.
                Context.ROOT.run(() -> logIn(member, login.member()));
            }
        }
    }

    private void logIn(Channel member, int number) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(SECONDS_MAX, TimeUnit.SECONDS);
        var _ = UnaryCall.send(member, AuthGrpc.getAuthenticateMethod(), options, request)
                .whenComplete((answer, failure) -> {
                    Status status = failure == null ? Status.OK : Status.fromThrowable(failure);
                    boolean needless =
                            String.valueOf(AUTH_NOT_ENABLED.getDescription()).equals(status.getDescription());
                    if (failure == null || needless) {
                        Optional<String> issued = needless ? Optional.empty() : Optional.of(answer.getToken());
                        carryOut(member, withLock(() -> tokens.onLogin(number, issued)));
                    } else {
                        withLock(() -> tokens.onLoginFailed(number))
                                .forEach(call -> call.applier().fail(asRefusal(status)));
                    }
                });
    }

    /** gRPC would take the original code of a wrong password for a mistake of its own. */
    private static Status asRefusal(Status status) {
        return AUTH_FAILED.getCode() == status.getCode()
                ? Status.UNAUTHENTICATED.withDescription(status.getDescription())
                : status;
    }

    private static Metadata headers(Optional<String> token) {
        Metadata headers = new Metadata();
        token.ifPresent(text -> headers.put(TOKEN, text));
        return headers;
    }
}
