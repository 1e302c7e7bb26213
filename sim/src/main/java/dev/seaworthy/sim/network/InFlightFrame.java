package dev.seaworthy.sim.network;

import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The bytes of frames on the network. Stateless. */
public final class InFlightFrame {

    private static final int FLIPS_MAX = 3;

    private InFlightFrame() {}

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

    /** Decodes a service frame that has not been on the network yet. */
    public static ServiceFrame decodeSent(ByteBuffer frame) {
        try {
            return ServiceFrame.decode(frame);
        } catch (FrameException e) {
            throw new IllegalStateException("a replica has sent a malformed frame", e);
        }
    }
}
