package dev.seaworthy.engine.application;

import dev.seaworthy.engine.machine.LeaderStamp;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * An {@link ApplicationCommand} after its leader's stamp: the letter L, the length of the schema as 32 bits, the term
 * and the time as 64 bits each, and the schema in UTF-8.
 *
 * @param stamp null if there is none
 */
public record StampedCommand(LeaderStamp stamp, byte[] command) {
    private static final byte TAG = 'L';
    private static final int HEADER_BYTES = 1 + Integer.BYTES + 2 * Long.BYTES;

    /** Any bytes that do not begin with a whole stamp are the command. */
    public static StampedCommand decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int length = bytes.length > HEADER_BYTES && in.get() == TAG ? in.getInt() : -1;
        if (length < 0 || length > bytes.length - HEADER_BYTES) {
            return new StampedCommand(null, bytes);
        }
        return new StampedCommand(
                new LeaderStamp(
                        in.getLong(), in.getLong(), new String(bytes, HEADER_BYTES, length, StandardCharsets.UTF_8)),
                Arrays.copyOfRange(bytes, HEADER_BYTES + length, bytes.length));
    }

    byte[] encode() {
        byte[] schema = stamp.schema().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEADER_BYTES + schema.length + command.length)
                .put(TAG)
                .putInt(schema.length)
                .putLong(stamp.term())
                .putLong(stamp.epochMillis())
                .put(schema)
                .put(command)
                .array();
    }
}
