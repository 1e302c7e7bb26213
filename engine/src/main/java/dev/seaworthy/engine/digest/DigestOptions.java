package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.condition.DivergencePolicy;
import java.util.Objects;

/**
 * How a replica compares digests.
 *
 * @param intervalNanos the longest window in cluster time, and the time between two reports; the same on all members.
 *     With 0, the replica takes no part, like one of release 0.4.0
 * @param verifiesAtStart whether a server lets clients wait until a majority has confirmed its state
 */
public record DigestOptions(DivergencePolicy policy, long intervalNanos, boolean verifiesAtStart) {
    /** What production uses. */
    public static final DigestOptions DEFAULT =
            new DigestOptions(DivergencePolicy.HALT_ON_STATE, 1_000_000_000L, false);

    /** A copy with another policy. */
    public DigestOptions withPolicy(DivergencePolicy other) {
        return new DigestOptions(Objects.requireNonNull(other, "policy"), intervalNanos, verifiesAtStart);
    }
}
