package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.condition.DivergencePolicy;
import java.util.Objects;

/**
 * How a replica checks its state: against those of others by digests, and against its checksums.
 *
 * @param intervalNanos the longest window in cluster time, and the time between two reports; the same on all members.
 *     With 0, the replica takes no part, like one of release 0.4.0, and does not scrub
 * @param verifiesAtStart whether a server lets clients wait until a majority has confirmed its state
 * @param scrubNanos how often it reads all its stored state, in steps that are an interval apart; 0 for never
 */
public record DigestOptions(DivergencePolicy policy, long intervalNanos, boolean verifiesAtStart, long scrubNanos) {
    private static final long DAY_NANOS = 86_400_000_000_000L;

    /** What production uses. */
    public static final DigestOptions DEFAULT =
            new DigestOptions(DivergencePolicy.HALT_ON_STATE, 1_000_000_000L, false);

    /** Options with a scrub each day. */
    public DigestOptions(DivergencePolicy policy, long intervalNanos, boolean verifiesAtStart) {
        this(policy, intervalNanos, verifiesAtStart, DAY_NANOS);
    }

    /** A copy with another policy. */
    public DigestOptions withPolicy(DivergencePolicy other) {
        return new DigestOptions(Objects.requireNonNull(other, "policy"), intervalNanos, verifiesAtStart, scrubNanos);
    }
}
