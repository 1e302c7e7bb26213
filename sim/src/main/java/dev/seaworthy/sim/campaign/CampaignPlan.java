package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.scenario.Portfolio;
import org.jetbrains.annotations.ApiStatus;

/**
 * Which seeds to run, and how.
 *
 * @param fromSeed the first seed
 * @param toSeed the last seed, inclusive
 * @param portfolio the portfolio from which each seed draws its scenario
 * @param jobs the number of threads
 * @param wallNanosMax after how long no further seed is started, in nanoseconds of the campaign's clock;
 *     {@link #NO_END} for no limit
 */
@ApiStatus.Internal
public record CampaignPlan(long fromSeed, long toSeed, Portfolio portfolio, int jobs, long wallNanosMax) {
    /** No time limit. */
    public static final long NO_END = Long.MAX_VALUE;

    public CampaignPlan {
        if (fromSeed > toSeed || toSeed == Long.MAX_VALUE) {
            throw new IllegalArgumentException("no seeds from " + fromSeed + " to " + toSeed);
        }
        if (jobs < 1 || wallNanosMax < 0) {
            throw new IllegalArgumentException("jobs >= 1 and wallNanosMax >= 0, not " + jobs + " and " + wallNanosMax);
        }
    }
}
