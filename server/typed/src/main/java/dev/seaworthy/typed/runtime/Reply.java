package dev.seaworthy.typed.runtime;

import com.fasterxml.jackson.core.JsonToken;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.CallFailedException.Reason;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.codec.Codec;
import dev.seaworthy.typed.codec.Codecs;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The answer to a {@link Request}: {@code [position,"status",content]}. A business error has its simple name as the
 * status.
 *
 * @param position that of the state which has answered
 * @param result null if there is none
 * @param failure a business error or a {@link CallFailedException}; null if the call has succeeded
 */
public record Reply(long position, String status, Object result, Exception failure) {
    // No class can have these names.
    static final String OK = "+ok";
    static final String REFUSED = "-refused";

    /** Refused because the request cannot be read. */
    static final String INVALID = "-invalid";

    /** Refused because the method is retired, or unknown to this code. */
    static final String OTHER_VERSION = "-version";

    /** Refused for its {@link Request#term}. */
    static final String OTHER_TERM = "-term";

    /** Refused for its {@link Route}. */
    static final String OTHER_GROUP = "-group";

    /** Refused for its sender. */
    static final String DENIED = "-denied";

    /** Refused for a reason that will pass. */
    static final String TEMPORARY = "-later";

    /** Refused for its {@link Request#firstVersion}. */
    static final String TOO_EARLY = "-early";

    /** Refused because its idempotency key belongs to another call. */
    static final String KEY_IN_USE = "-key";

    /** Refused because the group has no {@link Shard}, and group 1 has not confirmed that of the sender. */
    static final String UNASSIGNED = "-unassigned";

    /** A message that has to wait for the end of a {@link DeliveryHold}. */
    static final String HELD = "-held";

    private static final Codec TEXT = Codecs.of(String.class, "a message");

    public boolean isHeld() {
        return status.equals(HELD);
    }

    static byte[] ofResult(long position, Encoder encoder, ServiceMethod method, Object result) {
        try {
            return encode(position, encoder, OK, method.result(), result);
        } catch (InvalidValueException e) {
            throw e.in(method.name());
        }
    }

    static byte[] ofError(long position, Encoder encoder, ErrorType type, Exception error) {
        return encode(position, encoder, type.name(), type.codec(), type.contentOf(error));
    }

    static byte[] ofRefusal(long position, String status, String reason) {
        return encode(position, new Encoder(1), status, TEXT, reason);
    }

    /** All of a reply that follows its position, which is not known when a call is evaluated. */
    static byte[] withoutPosition(byte[] reply) {
        int comma = 0;
        while (reply[comma] != ',') {
            comma++;
        }
        return Arrays.copyOfRange(reply, comma, reply.length);
    }

    /** The status in a reply without its position. */
    static String statusOf(byte[] rest) {
        return new String(rest, 2, endOfStatus(rest) - 2, StandardCharsets.UTF_8);
    }

    /** The content in a reply without its position. */
    static byte[] contentOf(byte[] rest) {
        return Arrays.copyOfRange(rest, endOfStatus(rest) + 2, ReplyOwner.endOfContent(rest));
    }

    private static int endOfStatus(byte[] rest) {
        int end = 2;
        while (rest[end] != '"') {
            end++;
        }
        return end;
    }

    static byte[] withPosition(long position, byte[] rest) {
        byte[] start = ("[" + position).getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(start.length + rest.length)
                .put(start)
                .put(rest)
                .array();
    }

    private static byte[] encode(long position, Encoder encoder, String status, Codec codec, Object content) {
        return encoder.encode(out -> {
            out.json().writeStartArray();
            out.json().writeNumber(position);
            out.json().writeString(status);
            if (codec == null) {
                out.json().writeNull();
            } else {
                out.write("result", codec, content);
            }
            out.json().writeEndArray();
        });
    }

    public static Reply decode(ServiceMethod method, byte[] bytes) {
        return Decoder.decode("the reply", bytes, Decoder.ANY_VERSION, in -> {
            in.expect(JsonToken.START_ARRAY, "an array");
            long position = in.next().integer().getLongValue();
            String status = in.next().text();
            in.next();
            Reply reply = status.equals(OK)
                    ? new Reply(
                            position, status, method.result() == null ? null : in.read("result", method.result()), null)
                    : new Reply(position, status, null, readFailure(method, status, in));
            in.next().expect(JsonToken.END_ARRAY, "an array of three");
            return reply;
        });
    }

    /** Whether a call with this status has failed for good, other than by its idempotency key. */
    static boolean isRefusal(String status) {
        return List.of(REFUSED, INVALID, OTHER_VERSION, OTHER_TERM, OTHER_GROUP, DENIED)
                .contains(status);
    }

    private static Reason reasonOf(String status) {
        return switch (status) {
            case REFUSED -> Reason.BUG;
            case INVALID -> Reason.INVALID_ARGUMENT;
            case KEY_IN_USE -> Reason.KEY_IN_USE;
            case OTHER_VERSION, TOO_EARLY -> Reason.VERSION;
            case OTHER_TERM -> Reason.OTHER_TERM;
            case OTHER_GROUP -> Reason.OTHER_GROUP;
            case TEMPORARY -> Reason.POSTPONED;
            default -> Reason.REFUSED;
        };
    }

    private static Exception readFailure(ServiceMethod method, String status, Decoder in) throws IOException {
        ErrorType type = method.errors().get(status);
        if (type != null) {
            return type.create(in.read(status, type.codec()));
        } else if (status.startsWith("-")) {
            return new CallFailedException(reasonOf(status), method.name() + " was refused: " + in.text(), null);
        }
        // An error that a newer version has added.
        in.json().skipChildren();
        return new RejectedException(in.isAt(JsonToken.VALUE_STRING) ? status + ": " + in.text() : status);
    }
}
