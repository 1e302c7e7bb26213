package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.StateDigest;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The random values of a call, as functions of its seed and a counter. The JDK's generators do not promise the same
 * numbers in every release. Stateless.
 */
final class RandomBits {
    private RandomBits() {}

    /** SHA-256 of both, so that no value reveals the seed or another value. */
    static StateDigest secure(StateDigest seed, long number) {
        ByteBuffer input = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(seed.high())
                .putLong(seed.low())
                .putLong(number);
        ByteBuffer hash = sha256(input.array());
        return new StateDigest(hash.getLong(), hash.getLong());
    }

    static ByteBuffer sha256(byte[] input) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(input));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** For the commands in a log, whose seeds every replica must know, and whose values are stored data. */
    static StateDigest predictable(StateDigest seed, long number) {
        return StateDigest.of(new Digest(seed.high(), seed.low()).add(number));
    }
}
