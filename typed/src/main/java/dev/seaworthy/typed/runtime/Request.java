package dev.seaworthy.typed.runtime;

import com.fasterxml.jackson.core.JsonToken;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.store.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A call as it is sent and stored: {@code ["method",[arguments],term,firstVersion]}, without the numbers if both are 0.
 *
 * @param term the only one in which a command may be executed
 * @param firstVersion the version that the cluster must have if this is its first command
 */
public record Request(Invocation invocation, long term, int firstVersion) {
    public static final long ANY_TERM = 0;

    private static final String FORM = "an array of a method's name and an array of all its arguments";

    /** @param version the lowest one that can read the bytes */
    public record Encoded(byte[] bytes, int version) {}

    public Request(Invocation invocation) {
        this(invocation, ANY_TERM, 0);
    }

    /** Whether it must not be the first command of a cluster that has not reached its version. */
    boolean isEarly(boolean isFirst, State state) {
        return isFirst && firstVersion > state.version();
    }

    /** The reply if a command must not run now; otherwise null. */
    byte[] refusal(boolean isFirst, State state, long leaderTerm) {
        if (isEarly(isFirst, state)) {
            return Reply.ofRefusal(0, Reply.TOO_EARLY, "the cluster still has version " + state.version());
        }
        return term == ANY_TERM || term == leaderTerm
                ? null
                : Reply.ofRefusal(
                        state.position(),
                        Reply.REFUSED,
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
        for (int i = 0; i < method.arguments().size(); i++) {
            ServiceMethod.Argument argument = method.arguments().get(i);
            out.write(argument.name(), argument.codec(), invocation.arguments().get(i));
        }
        out.json().writeEndArray();
        if (term != ANY_TERM || firstVersion != 0) {
            out.json().writeNumber(term);
            out.json().writeNumber(firstVersion);
        }
        out.json().writeEndArray();
    }

    /** @param kind the only one that is known; a timer may also be a command */
    public static Request decode(Contract contract, ServiceMethod.Kind kind, byte[] bytes, int version) {
        return Decoder.decode("the request", bytes, version, in -> {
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
            for (ServiceMethod.Argument argument : method.arguments()) {
                arguments.add(in.next().read(argument.name(), argument.codec()));
            }
            in.next().expect(JsonToken.END_ARRAY, FORM);
            Invocation invocation = new Invocation(method, arguments);
            if (in.next().isAt(JsonToken.END_ARRAY)) {
                return new Request(invocation);
            }
            Request request = new Request(
                    invocation, in.integer().getLongValue(), in.next().integer().getIntValue());
            in.next().expect(JsonToken.END_ARRAY, FORM);
            return request;
        });
    }
}
