/**
 * Shrinking: from a failing scenario to the smallest one that fails the same way.
 *
 * <p>{@link dev.seaworthy.sim.shrink.Shrinker} is the entry point. It runs scenarios through
 * {@link dev.seaworthy.sim.campaign.Runs}, either in this simulator or in one that is linked against faulty code, and
 * tests many candidates at once through {@link dev.seaworthy.sim.shrink.CandidateSearch}. The package itself uses no
 * threads, and the result does not depend on how many a {@code CandidateSearch} uses.
 *
 * <p>Shrinking works because randomness is keyed: without one of its faults, a scenario draws everything else as
 * before. To extend this to client operations, the shrinker first gives each one a fixed time
 * ({@link dev.seaworthy.sim.story.TracedRun}).
 */
@ApiStatus.Internal
package dev.seaworthy.sim.shrink;

import org.jetbrains.annotations.ApiStatus;
