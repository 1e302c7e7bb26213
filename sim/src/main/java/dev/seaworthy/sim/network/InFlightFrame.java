package dev.seaworthy.sim.network;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * What the simulated world knows about a frame in flight, packed into one number: its sender, its connection, and
 * whether it was damaged. The receiver sees none of this.
 */
public final class InFlightFrame {
    /** Set if bits of the frame were flipped. */
    public static final long DAMAGED = 1L << 62;

    private static final int CONNECTION_SHIFT = 16;
    private static final int NUMBER_SHIFT = 36;
    private static final int FROM_MASK = 0xffff;
    private static final int CONNECTION_MASK = 0xfffff;
    private static final int FLIPS_MAX = 3;

    private InFlightFrame() {}

    /** @param number the frame's number in the run, which only recorders of the run use */
    public static long of(int from, int connection, long number) {
        return number << NUMBER_SHIFT | (long) connection << CONNECTION_SHIFT | from;
    }

    public static int from(long flight) {
        return (int) flight & FROM_MASK;
    }

    public static int connection(long flight) {
        return (int) (flight >>> CONNECTION_SHIFT) & CONNECTION_MASK;
    }

    public static long number(long flight) {
        return (flight & ~DAMAGED) >>> NUMBER_SHIFT;
    }

    public static boolean isDamaged(long flight) {
        return (flight & DAMAGED) != 0;
    }

    /** A copy with one to three distinct bits flipped, which a 32-bit checksum must detect. */
    public static ByteBuffer damaged(ByteBuffer frame, KeyedRandom draws, long identity, long when) {
        byte[] bytes = new byte[frame.remaining()];
        frame.duplicate().get(bytes);
        long bits = (long) bytes.length * Byte.SIZE;
        long flips = 1 + draws.below(FLIPS_MAX, RandomStream.BIT_FLIP, identity, when, 0);
        long first = draws.below(bits, RandomStream.BIT_FLIP, identity, when, 1);
        for (int i = 0; i < flips; i++) {
            // Adjacent bits, because real damage is usually local.
            long bit = (first + i) % bits;
            bytes[(int) (bit / Byte.SIZE)] ^= (byte) (1 << bit % Byte.SIZE);
        }
        return ByteBuffer.wrap(bytes);
    }

    /** The parts of a frame in one buffer. */
    public static ByteBuffer joined(ByteBuffer[] parts) {
        ByteBuffer whole = ByteBuffer.allocate(
                Arrays.stream(parts).mapToInt(ByteBuffer::remaining).sum());
        for (ByteBuffer part : parts) {
            whole.put(part.duplicate());
        }
        return whole.flip();
    }
}
