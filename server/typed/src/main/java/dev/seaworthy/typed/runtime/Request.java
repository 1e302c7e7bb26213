package dev.seaworthy.typed.runtime;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.store.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A call as it is sent and stored: {@code ["method",[arguments],term,firstVersion]}, without the numbers if both are 0.
 * Options follow them as {@code {"key":"k","headers":{"name":"value"},"for":{"name":"ann","restricted":true}}}.
 *
 * @param term the only one in which a command may be executed
 * @param firstVersion the version that the cluster must have if this is its first command
 * @param key null if there is none
 * @param onBehalfOf the client for which an HTTP gateway sends it; null if there is none
 */
public record Request(
        Invocation invocation,
        long term,
        int firstVersion,
        String key,
        Map<String, String> headers,
        Principal onBehalfOf) {
    public static final long ANY_TERM = 0;

    /** The most characters of an idempotency key. */
    public static final int KEY_LENGTH_MAX = 256;

    private static final String KEY = "key";
    private static final String HEADERS = "headers";
    private static final String FOR = "for";
    private static final String OPTIONS =
            "an object with a key of 1 to " + KEY_LENGTH_MAX + " characters, or with headers";
    private static final String FORM = "an array of a method's name and an array of all its arguments";

    /** @param version the lowest one that can read the bytes */
    public record Encoded(byte[] bytes, int version) {}

    public Request(Invocation invocation, long term, int firstVersion, String key, Map<String, String> headers) {
        this(invocation, term, firstVersion, key, headers, null);
    }

    public Request(Invocation invocation) {
        this(invocation, ANY_TERM, 0, null, Map.of());
    }

    /** Whether it must not be the first command of a cluster that has not reached its version. */
    boolean isEarly(boolean isFirst, State state) {
        return isFirst && firstVersion > state.version();
    }

    /**
     * The reply if a command must not run now; otherwise null.
     *
     * @param otherTerm the status for that case. A command that every replica runs keeps that of earlier releases
     */
    byte[] refusal(boolean isFirst, State state, long leaderTerm, String otherTerm) {
        if (isEarly(isFirst, state)) {
            return Reply.ofRefusal(0, Reply.TOO_EARLY, "the cluster still has version " + state.version());
        }
        return term == ANY_TERM || term == leaderTerm
                ? null
                : Reply.ofRefusal(
                        state.position(),
                        otherTerm,
                        "it requires term " + term + ", but the leader has term " + leaderTerm);
    }

    /** As a client sends it. Throws {@link IllegalArgumentException} if it cannot. */
    public Encoded encode(Contract contract) {
        if (invocation.method().kind() == ServiceMethod.Kind.TIMER) {
            throw new IllegalArgumentException(
                    "only timers can call " + invocation.method().name());
        }
        Encoded encoded = encode(contract.version());
        return new Encoded(encoded.bytes(), Math.max(encoded.version(), contract.minimumVersion()));
    }

    Encoded encode(int version) {
        Encoder encoder = new Encoder(version);
        try {
            return new Encoded(encoder.encode(this::writeTo), encoder.versionUsed());
        } catch (InvalidValueException e) {
            throw e.in(invocation.method().name());
        }
    }

    private void writeTo(Encoder out) throws IOException {
        ServiceMethod method = invocation.method();
        out.use("a method", method.since());
        out.json().writeStartArray();
        out.json().writeString(method.name());
        out.json().writeStartArray();
        int count = countToWrite(out);
        for (int i = 0; i < count; i++) {
            ServiceMethod.Argument argument = method.arguments().get(i);
            out.write(argument.name(), argument.codec(), invocation.arguments().get(i));
        }
        out.json().writeEndArray();
        boolean hasOptions = key != null || !headers.isEmpty();
        if (term != ANY_TERM || firstVersion != 0 || hasOptions) {
            out.json().writeNumber(term);
            out.json().writeNumber(firstVersion);
        }
        if (hasOptions) {
            writeOptions(out.json());
        }
        out.json().writeEndArray();
    }

    private void writeOptions(JsonGenerator json) throws IOException {
        json.writeStartObject();
        if (key != null) {
            json.writeStringField(KEY, key);
        }
        if (!headers.isEmpty()) {
            json.writeObjectFieldStart(HEADERS);
            for (Map.Entry<String, String> header : headers.entrySet()) {
                json.writeStringField(header.getKey(), header.getValue());
            }
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    /** Omits the last arguments as far as they are newer, and empty or unknown in the encoder's version. */
    private int countToWrite(Encoder out) {
        int count = invocation.arguments().size();
        while (count > 0) {
            ServiceMethod.Argument last = invocation.method().arguments().get(count - 1);
            if (!last.isEmpty(invocation.arguments().get(count - 1)) && out.tryUse(last.since())) {
                break;
            }
            count--;
        }
        return count;
    }

    /** @param kind the only one that is known; a timer may also be a command */
    public static Request decode(Contract contract, ServiceMethod.Kind kind, byte[] bytes, int version) {
        return decode(contract, kind, bytes, version, Decoder.Source.CALL);
    }

    /** The same for a command that every replica runs. One of release 0.5.0 must refuse it in the same words. */
    static Request decodeReplicated(Contract contract, byte[] bytes, int version) {
        return decode(contract, ServiceMethod.Kind.COMMAND, bytes, version, Decoder.Source.REPLICATED_COMMAND);
    }

    /** Whether a refusal has the words of a cluster that knows neither idempotency keys nor headers. */
    static boolean isRefusalOfForm(Exception refusal) {
        return refusal instanceof CallFailedException && refusal.getMessage().endsWith(FORM);
    }

    private static Request decode(
            Contract contract, ServiceMethod.Kind kind, byte[] bytes, int version, Decoder.Source source) {
        boolean allowsOptions = source == Decoder.Source.CALL;
        return Decoder.decode("the request", bytes, version, source, in -> {
            in.expect(JsonToken.START_ARRAY, FORM);
            ServiceMethod method = contract.methods()
                    .get(in.next().expect(JsonToken.VALUE_STRING, FORM).getText());
            if (method == null
                    || method.since() > version
                    || method.kind() != kind && kind != ServiceMethod.Kind.TIMER) {
                throw Decoder.unknown(kind.word(), in.text());
            }
            in.next().expect(JsonToken.START_ARRAY, FORM);
            List<Object> arguments = new ArrayList<>(method.arguments().size());
            in.next();
            for (ServiceMethod.Argument argument : method.arguments()) {
                if (argument.since() > 1 && (argument.since() > version || in.isAt(JsonToken.END_ARRAY))) {
                    arguments.add(argument.codec().empty());
                } else {
                    arguments.add(in.read(argument.name(), argument.codec()));
                    in.next();
                }
            }
            in.expect(JsonToken.END_ARRAY, FORM);
            Invocation invocation = new Invocation(method, arguments);
            if (in.next().isAt(JsonToken.END_ARRAY)) {
                return new Request(invocation);
            }
            long term = in.integer().getLongValue();
            int firstVersion = in.next().integer().getIntValue();
            Request plain = new Request(invocation, term, firstVersion, null, Map.of());
            Request request = in.next().isAt(JsonToken.START_OBJECT) && allowsOptions ? plain.readOptions(in) : plain;
            in.expect(JsonToken.END_ARRAY, FORM);
            return request;
        });
    }

    /** Advances past the object. */
    private Request readOptions(Decoder in) throws IOException {
        String readKey = null;
        Principal client = null;
        Map<String, String> readHeaders = new TreeMap<>();
        while (!in.next().isAt(JsonToken.END_OBJECT)) {
            String name = in.json().currentName();
            if (name.equals(HEADERS)) {
                in.next().expect(JsonToken.START_OBJECT, OPTIONS);
                while (!in.next().isAt(JsonToken.END_OBJECT)) {
                    readHeaders.put(in.json().currentName(), in.next().text());
                }
                continue;
            } else if (name.equals(FOR)) {
                Fields fields = new Fields(FOR, Json.copyOf(in.next().json()));
                client = new Principal(fields.get("name", String.class), fields.is("restricted"));
                continue;
            }
            readKey = in.next().expect(JsonToken.VALUE_STRING, OPTIONS).getText();
            if (!name.equals(KEY) || readKey.isEmpty() || readKey.length() > KEY_LENGTH_MAX) {
                throw new InvalidValueException("must end with " + OPTIONS);
            }
        }
        in.next();
        return new Request(
                invocation, term, firstVersion, unquoted(readKey), Collections.unmodifiableMap(readHeaders), client);
    }

    /** The HTTP header {@code Idempotency-Key} may have the key in quotes, and a controller passes it on as it is. */
    private static String unquoted(String key) {
        return key != null && key.length() > 2 && key.startsWith("\"") && key.endsWith("\"")
                ? unquoted(key.substring(1, key.length() - 1))
                : key;
    }
}
