package dev.seaworthy.engine.evaluation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A request with the name under which a server has authenticated its sender. It never leaves the process of the replica
 * that evaluates it. The encoding is the byte {@code FF}, the name's length (32 bits), the name in UTF-8, and the
 * request. Without a name it is only the request, unless that begins with {@code FF}, so no client can forge a name.
 *
 * @param caller empty if the sender is anonymous
 */
public record AuthenticatedRequest(String caller, byte[] bytes) {
    private static final byte TAG = (byte) 0xFF;
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    public byte[] encode() {
        if (caller.isEmpty() && !hasTag(bytes)) {
            return bytes;
        }
        byte[] name = caller.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEADER_BYTES + name.length + bytes.length)
                .put(TAG)
                .putInt(name.length)
                .put(name)
                .put(bytes)
                .array();
    }

    /** Takes any other bytes as an anonymous request. */
    public static AuthenticatedRequest decode(byte[] encoded) {
        int length = hasTag(encoded) && encoded.length >= HEADER_BYTES
                ? ByteBuffer.wrap(encoded).getInt(1)
                : -1;
        return length < 0 || length > encoded.length - HEADER_BYTES
                ? new AuthenticatedRequest("", encoded)
                : new AuthenticatedRequest(
                        new String(encoded, HEADER_BYTES, length, StandardCharsets.UTF_8),
                        Arrays.copyOfRange(encoded, HEADER_BYTES + length, encoded.length));
    }

    private static boolean hasTag(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == TAG;
    }
}
