package dev.seaworthy.sim.testing;

import dev.seaworthy.sim.application.Callback;
import dev.seaworthy.sim.campaign.Totals;
import dev.seaworthy.sim.world.ProbeHits;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a simulation. The same simulation gives the same result on every machine.
 *
 * @param totals the sums over all runs: events, elections, calls, faults
 * @param violations how many seeds broke a property
 * @param failures the failures of the lowest seeds, at most {@link Simulation#FAILURES_MAX}, in order of seed
 * @param hash 32 hexadecimal digits over every event of every run
 */
public record SimulationResult(Totals totals, long violations, List<Failure> failures, String hash) {
    public SimulationResult {
        failures = List.copyOf(failures);
    }

    /** Whether every property held in every run. */
    public boolean isClean() {
        return violations == 0;
    }

    /**
     * The methods of your state machine that no seed has reached, such as {@code onTimer}. The result says nothing
     * about them. Runs that have ended with an exception do not count.
     */
    public List<String> callbacksNeverRun() {
        List<String> missed = totals.probesNeverHit();
        return Stream.of(Callback.values())
                .filter(it -> missed.contains(ProbeHits.nameOf(it)))
                .map(Callback::method)
                .toList();
    }

    /** How many seeds failed and, if any did, the first failure. */
    @Override
    public String toString() {
        String count = violations + " of " + totals.seeds() + " seeds failed";
        return isClean() ? count : count + "; the first:\n" + failures.get(0);
    }
}
