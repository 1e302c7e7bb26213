package dev.seaworthy.engine.session;

import dev.seaworthy.engine.core.Digest;
import java.util.HexFormat;

/**
 * A 128-bit digest of a whole state. Equal states have equal digests; different states are not expected to collide by
 * chance.
 *
 * @param high the upper 64 bits
 * @param low the lower 64 bits
 */
public record StateDigest(long high, long low) {
    /** Returns the current value of a running digest. */
    public static StateDigest of(Digest digest) {
        return new StateDigest(digest.high(), digest.low());
    }

    /** Returns 32 hexadecimal digits. */
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
