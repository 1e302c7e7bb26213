package dev.seaworthy.service.http;

import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.service.application.JsonAnswer;
import dev.seaworthy.service.application.JsonAnswer.Kind;
import dev.seaworthy.service.application.JsonCaller;
import dev.seaworthy.service.protocol.JsonText;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Serves the methods of typed services at {@code /service/METHOD}, or on hosts at {@code /groups/ID/service/METHOD}.
 * The server's own client makes each call, with its retries and its session, in the name of the HTTP client.
 * Thread-safe.
 */
public final class ServiceGateway {
    static final String OPEN_API = "openapi.json";

    /** Those of W3C's trace context, which the tracer of the rules gets. */
    static final List<String> TRACE_HEADERS = List.of("traceparent", "tracestate");

    private static final Pattern PATH = Pattern.compile("(?:/groups/(\\d{1,18}))?/service/([^/]+)");
    private static final int CALLS_AT_ONCE_MAX = 256;

    private final Backend backend;
    private final GroupShares calls = new GroupShares(CALLS_AT_ONCE_MAX);
    private final AtomicLong unreadBytes = new AtomicLong();
    private final long unreadBytesMax = Runtime.getRuntime().maxMemory() / HttpGateway.HEAP_DIVISOR;

    /**
     * What differs between a member and a host.
     *
     * @param authenticator names the client of a connection and its headers, or fails as a gRPC call of it would
     * @param handles by the group in the path, if it has one; gives null if there is no such service
     */
    public record Backend(
            BiFunction<Attributes, Metadata, CompletableFuture<Principal>> authenticator,
            Function<OptionalLong, StateMachineHandle> handles) {
        /** For a server without a typed service. */
        public static final Backend NONE = new Backend(null, groupId -> null);
    }

    /** @param basePath the part before the method */
    record Target(OptionalLong groupId, String basePath, String method) {
        /** Null if a path is not that of a method. */
        static Target of(String path) {
            Matcher parts = PATH.matcher(path);
            if (!parts.matches()) {
                return null;
            }
            String group = parts.group(1);
            String method = parts.group(2);
            try {
                method = QueryStringDecoder.decodeComponent(method);
            } catch (IllegalArgumentException e) {
                return null;
            }
            return new Target(
                    group == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(group)),
                    path.substring(0, parts.start(2) - 1),
                    method);
        }
    }

    ServiceGateway(Backend backend) {
        this.backend = backend;
    }

    /** Called on the connection's thread, with a body that has ended. */
    void serve(HttpDispatcher origin, Target target, HttpRequest request, RequestBodyBuffer body) {
        Exchange exchange = origin.exchange();
        if (unreadBytes.get() > unreadBytesMax || !calls.tryAcquire(target.groupId())) {
            answer(exchange, Kind.TOO_MANY.because("too many calls are pending: try again later"), () -> {});
            return;
        }
        CompletableFuture<Void> _ = call(origin.attributes(), target, request, body)
                .exceptionally(JsonAnswer::ofFailure)
                .thenAccept(answer -> answer(exchange, answer, () -> calls.release(target.groupId())));
    }

    private CompletableFuture<JsonAnswer> call(
            Attributes connection, Target target, HttpRequest request, RequestBodyBuffer body) {
        StateMachineHandle handle = backend.handles().apply(target.groupId());
        if (handle == null) {
            return refuse(
                    Kind.NOT_FOUND,
                    "there is no typed service at this path: a member has its own at /service/METHOD,"
                            + " and hosts have theirs at /groups/ID/service/METHOD");
        } else if (body.refusal() != null) {
            boolean isBusy = body.refusal().equals(RequestBodyBuffer.TOO_MANY);
            return refuse(
                    isBusy ? Kind.TOO_MANY : Kind.TOO_LARGE, body.refusal().getDescription());
        }
        String arguments;
        String key;
        try {
            arguments = argumentsIn(body.content());
            key = keyIn(request.headers().get("idempotency-key"));
        } catch (CharacterCodingException e) {
            return refuse(Kind.INVALID, "the body or the idempotency key is not UTF-8");
        }
        // The status page reads the numbers of the built-in methods exactly.
        boolean isBuiltIn = target.method().startsWith("$");
        if (!isBuiltIn && mayBeRounded(arguments)) {
            return refuse(
                    Kind.INVALID, "send integers from 2^53 on as strings, because JavaScript rounds such numbers");
        }
        Map<String, String> trace = traceIn(request);
        return backend.authenticator()
                .apply(connection, HttpDispatcher.metadata(request))
                .thenApply(client -> new JsonCaller(handle, client, trace))
                .thenCompose(caller -> target.method().equals(OPEN_API)
                        ? caller.query("$openApi", JsonText.array(target.basePath()))
                        : caller.call(target.method(), arguments, key))
                .thenApply(it ->
                        isBuiltIn ? it : new JsonAnswer(it.kind(), it.error(), LargeIntegers.quote(it.content())));
    }

    private static boolean mayBeRounded(String arguments) {
        try {
            return !LargeIntegers.quote(arguments).equals(arguments);
        } catch (UncheckedIOException malformed) {
            // The call says what is wrong with them.
            return false;
        }
    }

    /** Netty gives a header's bytes as characters. Its specification has the key in quotes, which most clients omit. */
    private static String keyIn(String header) throws CharacterCodingException {
        return header == null
                ? null
                : StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(StandardCharsets.ISO_8859_1.encode(header))
                        .toString()
                        .replaceFirst("^\"(.*)\"$", "$1");
    }

    private static Map<String, String> traceIn(HttpRequest request) {
        return TRACE_HEADERS.stream()
                .filter(request.headers()::contains)
                .collect(Collectors.toMap(name -> name, request.headers()::get));
    }

    private static String argumentsIn(ByteBuf body) throws CharacterCodingException {
        String text =
                StandardCharsets.UTF_8.newDecoder().decode(body.nioBuffer()).toString();
        return text.isBlank() ? "[]" : text.charAt(0) == '\uFEFF' ? text.substring(1) : text;
    }

    private static CompletableFuture<JsonAnswer> refuse(Kind kind, String message) {
        return CompletableFuture.completedFuture(kind.because(message));
    }

    /** May be called on any thread. */
    void answer(Exchange exchange, JsonAnswer answer, Runnable onEnd) {
        byte[] json = (answer.toJson() + "\n").getBytes(StandardCharsets.UTF_8);
        unreadBytes.addAndGet(json.length);
        exchange.execute(() -> exchange.answer(
                HttpResponseStatus.valueOf(answer.kind().httpStatus()),
                Exchange.JSON,
                Unpooled.wrappedBuffer(json),
                taken -> {
                    unreadBytes.addAndGet(-json.length);
                    onEnd.run();
                }));
    }
}
