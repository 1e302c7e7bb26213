package dev.seaworthy.bench.embedded;

import java.nio.ByteBuffer;
import java.util.Random;

/** The state of the group in every system: a few keys with values of 16 bytes. Not thread-safe. */
public final class PutState {
    private static final int KEYS = 16;
    static final int VALUE_BYTES = 16;

    /** Random, so that no system can compress its log. */
    private static final byte[] FILLER = new byte[1 << 20];

    static {
        new Random(1).nextBytes(FILLER);
    }

    private final byte[] values = new byte[KEYS * VALUE_BYTES];

    /** The command of the put with this number. The state keeps only the first bytes of a larger value. */
    static byte[] command(long number, int valueBytes) {
        int filled = Math.max(valueBytes, VALUE_BYTES) - Long.BYTES;
        return ByteBuffer.allocate(2 * Long.BYTES + filled)
                .putLong(number % KEYS)
                .putLong(number)
                .put(FILLER, (int) (number * filled % (FILLER.length - filled + 1)), filled)
                .array();
    }

    /** Executes a command. */
    public void apply(ByteBuffer command) {
        command.get(values, (int) command.getLong() * VALUE_BYTES, VALUE_BYTES);
    }

    /** The state itself, not a copy. */
    byte[] values() {
        return values;
    }
}
