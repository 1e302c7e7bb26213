package dev.seaworthy.bench.groups;

import java.nio.ByteBuffer;

/** The state of one group in every system: a few keys with values of 16 bytes. Not thread-safe. */
public final class PutState {
    private static final int KEYS = 16;
    private static final int VALUE_BYTES = 16;

    private final byte[] values = new byte[KEYS * VALUE_BYTES];

    /** The command of the put with this number. */
    static byte[] command(long number) {
        return ByteBuffer.allocate(Long.BYTES + VALUE_BYTES)
                .putLong(number % KEYS)
                .putLong(number)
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
