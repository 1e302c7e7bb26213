package dev.seaworthy.service.application;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.service.protocol.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Calls the methods of a typed service by their names, with JSON. Its futures never fail. Thread-safe.
 *
 * @param client the one for which a server makes the calls; null if they are the handle's own
 * @param headers for the tracer of the rules
 */
public record JsonCaller(StateMachineHandle handle, Principal client, Map<String, String> headers) {
    /** The request whose answer {@link #principalOf} reads. */
    public static final String WHO_CALLS = "[\"$caller\",[]]";

    private static final int KEY_LENGTH_MAX = 256;

    /**
     * Makes a call of either kind, after the nearest replica has checked it.
     *
     * @param arguments a JSON array
     * @param key the idempotency key of a command; null if there is none
     */
    public CompletableFuture<JsonAnswer> call(String method, String arguments, String key) {
        String objection = key != null && (key.isEmpty() || key.length() > KEY_LENGTH_MAX)
                ? "an idempotency key must have 1 to " + KEY_LENGTH_MAX + " characters"
                : objectionTo(arguments);
        if (objection != null) {
            return CompletableFuture.completedFuture(JsonAnswer.Kind.INVALID.because(objection));
        }
        byte[] resolve = new JsonCaller(handle, client, Map.of())
                .encode(
                        "$resolve",
                        JsonText.of(json -> {
                            json.writeStartArray();
                            json.writeString(method);
                            json.writeRawValue(arguments);
                            json.writeEndArray();
                        }),
                        null);
        return answerOf("$resolve", handle.queryNearest(resolve)).thenCompose(resolved -> {
            if (!resolved.isOk()) {
                // Only the arguments can make that request malformed.
                boolean isMalformed = resolved.kind() == JsonAnswer.Kind.FAILED;
                return CompletableFuture.completedFuture(
                        isMalformed ? JsonAnswer.Kind.INVALID.because(resolved.message()) : resolved);
            } else if (Boolean.parseBoolean(resolved.field("query"))) {
                return query(method, arguments);
            }
            int version = Integer.parseInt(resolved.field("version"));
            // With a replica down, a new cluster stays at its first version.
            return execute(method, arguments, key, version)
                    .thenCompose(it -> version > 1
                                    && (it.kind() == JsonAnswer.Kind.REFUSED
                                            || it.kind() == JsonAnswer.Kind.UNAVAILABLE)
                            ? execute(method, arguments, key, 1)
                            : CompletableFuture.completedFuture(it));
        });
    }

    /** Null for exactly one array, which therefore cannot change the request around it. */
    private static String objectionTo(String arguments) {
        try (JsonParser json = JsonText.FACTORY.createParser(arguments)) {
            return json.nextToken() == JsonToken.START_ARRAY
                            && json.skipChildren().nextToken() == null
                    ? null
                    : "the arguments must be one JSON array, such as [\"tea\", 2]";
        } catch (JsonProcessingException e) {
            return "the arguments are not valid JSON: " + e.getOriginalMessage();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param arguments a well-formed JSON array */
    public CompletableFuture<JsonAnswer> query(String method, String arguments) {
        return answerOf(method, handle.query(encode(method, arguments, null)));
    }

    /** The same for a command, which the cluster refuses before it has this version. */
    public CompletableFuture<JsonAnswer> execute(String method, String arguments, String key, int version) {
        return answerOf(method, handle.execute(encode(method, arguments, key), version));
    }

    private byte[] encode(String method, String arguments, String key) {
        String request = JsonText.of(json -> {
            json.writeStartArray();
            json.writeString(method);
            json.writeRawValue(arguments);
            if (key != null || !headers.isEmpty() || client != null) {
                json.writeNumber(0);
                json.writeNumber(0);
                writeOptions(json, key);
            }
            json.writeEndArray();
        });
        return request.getBytes(StandardCharsets.UTF_8);
    }

    private void writeOptions(JsonGenerator json, String key) throws IOException {
        json.writeStartObject();
        if (key != null) {
            json.writeStringField("key", key);
        }
        if (!headers.isEmpty()) {
            json.writeObjectFieldStart("headers");
            for (Map.Entry<String, String> header : headers.entrySet()) {
                json.writeStringField(header.getKey(), header.getValue());
            }
            json.writeEndObject();
        }
        if (client != null) {
            json.writeObjectFieldStart("for");
            json.writeStringField("name", client.name());
            json.writeBooleanField("restricted", client.isRestricted());
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    private static CompletableFuture<JsonAnswer> answerOf(String method, CompletableFuture<byte[]> reply) {
        return reply.handle((bytes, failure) ->
                failure == null ? JsonAnswer.ofReply(method, bytes) : JsonAnswer.ofFailure(failure));
    }

    /** The sender of {@link #WHO_CALLS}, from its reply. */
    public static Principal principalOf(byte[] reply) {
        JsonAnswer answer = JsonAnswer.ofReply("$caller", reply);
        return new Principal(answer.field("name"), Boolean.parseBoolean(answer.field("restricted")));
    }
}
