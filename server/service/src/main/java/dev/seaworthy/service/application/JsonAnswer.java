package dev.seaworthy.service.application;

import com.fasterxml.jackson.core.JsonParser;
import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.service.protocol.JsonText;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a call of a {@link JsonCaller} has ended.
 *
 * @param error the simple name of a business error, or else that of the kind
 * @param content as JSON: the result, the field of a business error, or a message
 */
public record JsonAnswer(Kind kind, String error, String content) {
    private static final Pattern HEAD = Pattern.compile("\\[\\d+,\"([^\"]+)\",");

    /**
     * Release 0.6.0 has no code for this. The words of a replica that lacks a built-in method, or the options of a
     * request.
     */
    private static final Pattern TOO_OLD =
            Pattern.compile("\"the request (has the unknown (query|command) \\$|must be an array of a method).*");

    /** Only {@link #OK} has had an effect, and {@link #UNKNOWN} may have. */
    public enum Kind {
        OK("", 200),
        /** A business error. */
        REJECTED("", 422),
        INVALID("InvalidInput", 400),
        UNAUTHENTICATED("Unauthenticated", 401),
        DENIED("AccessDenied", 403),
        NOT_FOUND("NotFound", 404),
        CONFLICT("Conflict", 409),
        TOO_LARGE("TooLarge", 413),
        /** The key belongs to another group. */
        OTHER_GROUP("OtherGroup", 421),
        KEY_IN_USE("IdempotencyKeyInUse", 422),
        TOO_MANY("TooManyRequests", 429),
        /** A bug of the rules, or a limit. */
        FAILED("CallFailed", 500),
        UNSUPPORTED("NotSupported", 501),
        /** The call was for members and has reached a host, or the reverse. A gateway never does that. */
        OTHER_SERVER("NotSupported", 501),
        /** The cluster will not take the call as it is, for example with a full disk. */
        REFUSED("Refused", 503),
        UNAVAILABLE("Unavailable", 503),
        UNKNOWN("OutcomeUnknown", 504);

        private final String error;
        private final int httpStatus;

        Kind(String error, int httpStatus) {
            this.error = error;
            this.httpStatus = httpStatus;
        }

        public int httpStatus() {
            return httpStatus;
        }

        /** An answer of this kind. */
        public JsonAnswer because(String message) {
            return new JsonAnswer(this, error, JsonText.of(json -> json.writeString(message)));
        }
    }

    static JsonAnswer ofReply(String method, byte[] bytes) {
        String reply = new String(bytes, StandardCharsets.UTF_8);
        Matcher head = HEAD.matcher(reply);
        if (!head.lookingAt() || !reply.endsWith("]")) {
            return Kind.NOT_FOUND.because("the state machine is no typed service");
        }
        String status = head.group(1);
        String content = reply.substring(head.end(), reply.length() - 1);
        if (List.of("-refused", "-invalid", "-version").contains(status)
                && TOO_OLD.matcher(content).matches()) {
            return Kind.UNSUPPORTED.because(
                    "a replica runs an earlier release, which lacks this call: upgrade all replicas");
        }
        Kind kind = kindOf(method, status);
        return new JsonAnswer(kind, kind == Kind.REJECTED ? status : kind.error, content);
    }

    private static Kind kindOf(String method, String status) {
        if (status.equals("+ok")) {
            return Kind.OK;
        } else if (status.startsWith("-")) {
            return switch (status) {
                case "-key" -> Kind.KEY_IN_USE;
                case "-later", "-early", "-held" -> Kind.UNAVAILABLE;
                case "-invalid" -> Kind.INVALID;
                case "-denied" -> Kind.DENIED;
                case "-version" -> Kind.NOT_FOUND;
                case "-group" -> Kind.OTHER_GROUP;
                default -> Kind.FAILED;
            };
        }
        // The errors of built-in methods have the names of kinds.
        return !method.startsWith("$")
                ? Kind.REJECTED
                : Stream.of(Kind.values())
                        .filter(it -> it.error.equals(status))
                        .findFirst()
                        .orElse(Kind.DENIED);
    }

    /** The answer to a call that a handle or a gRPC channel has failed. */
    public static JsonAnswer ofFailure(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof StateMachineException ofHandle) {
            String message = ofHandle.getMessage();
            Kind kind = switch (ofHandle.kind()) {
                case UNKNOWN -> Kind.UNKNOWN;
                case UNAVAILABLE -> Kind.UNAVAILABLE;
                case REFUSED ->
                    switch (InProcessClient.causeOf(ofHandle)) {
                        case TOO_LARGE -> Kind.TOO_LARGE;
                        case NO_SUCH_GROUP -> Kind.NOT_FOUND;
                        case OTHER_SERVER -> Kind.OTHER_SERVER;
                        case NO_USER -> Kind.UNAUTHENTICATED;
                        case OTHER -> Kind.REFUSED;
                    };
            };
            return kind.because(message);
        }
        Status status = Status.fromThrowable(cause);
        Kind kind = switch (status.getCode()) {
            // etcd calls a missing user an invalid argument.
            case UNAUTHENTICATED, INVALID_ARGUMENT -> Kind.UNAUTHENTICATED;
            case PERMISSION_DENIED -> Kind.DENIED;
            case RESOURCE_EXHAUSTED -> Kind.TOO_MANY;
            default -> Kind.UNAVAILABLE;
        };
        return kind.because(Objects.requireNonNullElse(status.getDescription(), cause.toString()));
    }

    public boolean isOk() {
        return kind == Kind.OK;
    }

    /** A failure in words. */
    public String message() {
        return content.startsWith("\"") ? field(null) : content;
    }

    /** The text of a scalar field of the content, or for null of the content itself. */
    public String field(String name) {
        try (JsonParser json = JsonText.FACTORY.createParser(content)) {
            while (json.nextToken() != null) {
                if (json.currentToken().isScalarValue() && Objects.equals(name, json.currentName())) {
                    return json.getText();
                }
            }
            throw new IllegalStateException("the answer lacks " + name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The result, or an object with the {@code error}, a {@code message}, and the {@code detail} of a business error.
     */
    public String toJson() {
        if (isOk()) {
            return content;
        }
        boolean isText = content.startsWith("\"");
        boolean hasDetail = !isText || kind == Kind.REJECTED && !error.equals("RejectedException");
        return JsonText.of(json -> {
            json.writeStartObject();
            json.writeStringField("error", error);
            json.writeStringField("message", isText ? message() : error);
            if (hasDetail) {
                json.writeFieldName("detail");
                json.writeRawValue(content);
            }
            json.writeEndObject();
        });
    }
}
