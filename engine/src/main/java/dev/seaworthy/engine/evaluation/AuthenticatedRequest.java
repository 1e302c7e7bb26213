package dev.seaworthy.engine.evaluation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A request with its authenticated sender. It never leaves the process of the replica that evaluates it. The encoding
 * is the byte {@code FF}, 1 if the sender is restricted (8 bits), the name's length (32 bits), the name in UTF-8, and
 * the request. For {@link Principal#ANONYMOUS} it is only the request, unless that begins with {@code FF}, so no client
 * can forge a sender.
 */
public record AuthenticatedRequest(Principal sender, byte[] bytes) {
    private static final byte TAG = (byte) 0xFF;
    private static final int HEADER_BYTES = 2 + Integer.BYTES;

    /** The request of a sender that is not restricted. */
    public AuthenticatedRequest(String caller, byte[] bytes) {
        this(new Principal(caller, false), bytes);
    }

    /** The sender's name; empty if it is anonymous. */
    public String caller() {
        return sender.name();
    }

    public byte[] encode() {
        if (sender.equals(Principal.ANONYMOUS) && !hasTag(bytes)) {
            return bytes;
        }
        byte[] name = caller().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEADER_BYTES + name.length + bytes.length)
                .put(TAG)
                .put((byte) (sender.isRestricted() ? 1 : 0))
                .putInt(name.length)
                .put(name)
                .put(bytes)
                .array();
    }

    /** Takes any other bytes as an anonymous request. */
    public static AuthenticatedRequest decode(byte[] encoded) {
        int length = hasTag(encoded) && encoded.length >= HEADER_BYTES
                ? ByteBuffer.wrap(encoded).getInt(2)
                : -1;
        return length < 0 || length > encoded.length - HEADER_BYTES
                ? new AuthenticatedRequest(Principal.ANONYMOUS, encoded)
                : new AuthenticatedRequest(
                        new Principal(
                                new String(encoded, HEADER_BYTES, length, StandardCharsets.UTF_8), encoded[1] != 0),
                        Arrays.copyOfRange(encoded, HEADER_BYTES + length, encoded.length));
    }

    private static boolean hasTag(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == TAG;
    }
}
