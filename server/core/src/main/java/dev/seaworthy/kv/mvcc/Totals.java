package dev.seaworthy.kv.mvcc;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.StateDigest;

/**
 * Sums over a set of pairs. They can be subtracted, so the totals of a range of changes are the difference of two
 * running sums. The digest is that of a {@link dev.seaworthy.engine.session.SetDigest}.
 *
 * @param count the number of pairs
 * @param high the sum of the upper halves of their digests, modulo 2^64
 * @param low the sum of the lower halves
 * @param footprint about how many bytes of memory they take
 */
public record Totals(long count, long high, long low, long footprint) {
    static final Totals ZERO = new Totals(0, 0, 0, 0);

    /** The totals of one current pair; zero for null. */
    static Totals ofLive(StoredPair pair) {
        return pair == null ? ZERO : of(pair.digest(), pair.footprint());
    }

    static Totals of(StateDigest digest, long footprint) {
        return new Totals(1, digest.high(), digest.low(), footprint);
    }

    Totals plus(Totals other) {
        return new Totals(count + other.count, high + other.high, low + other.low, footprint + other.footprint);
    }

    Totals minus(Totals other) {
        return new Totals(count - other.count, high - other.high, low - other.low, footprint - other.footprint);
    }

    /** Adds the digest of the set to that of something larger. */
    Digest addTo(Digest larger) {
        return larger.add(count).add(high).add(low);
    }
}
