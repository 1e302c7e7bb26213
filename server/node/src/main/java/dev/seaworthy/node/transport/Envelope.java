package dev.seaworthy.node.transport;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Precedes each frame on a custom transport, with what a handshake says on TCP. Big-endian: the byte 1, the components,
 * and a CRC-32C of these.
 *
 * @param founders the sender's digest of the initial members
 * @param required the capabilities that the sender requires of the receiver
 */
record Envelope(long clusterId, long founders, int required, boolean leads) {
    static final int BYTES = 2 + 2 * Long.BYTES + 2 * Integer.BYTES;

    private static final byte VERSION = 1;

    byte[] wrap(ByteBuffer[] frame) {
        ByteBuffer message = ByteBuffer.allocate(
                BYTES + Arrays.stream(frame).mapToInt(ByteBuffer::remaining).sum());
        message.put(VERSION)
                .putLong(clusterId)
                .putLong(founders)
                .putInt(required)
                .put((byte) (leads ? 1 : 0));
        message.putInt(checksum(message.array()));
        for (ByteBuffer part : frame) {
            message.put(part.duplicate());
        }
        return message.array();
    }

    /** Returns null if the message is damaged, or of another version. */
    static Envelope of(byte[] message) {
        ByteBuffer in = ByteBuffer.wrap(message);
        if (message.length < BYTES || in.get() != VERSION || in.getInt(BYTES - Integer.BYTES) != checksum(message)) {
            return null;
        }
        return new Envelope(in.getLong(), in.getLong(), in.getInt(), in.get() != 0);
    }

    private static int checksum(byte[] message) {
        CRC32C crc = new CRC32C();
        crc.update(message, 0, BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }
}
