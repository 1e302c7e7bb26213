package dev.seaworthy.sim.campaign;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The sums over a set of runs. They depend only on the seeds, not on the order in which the runs took place or on what
 * ran concurrently.
 *
 * @param seeds the number of runs; crashed runs count only here
 * @param events the number of events
 * @param virtualNanos the total virtual time
 * @param elections how many elections were won
 * @param commits how many entries were committed
 * @param operations how many client operations the checker judged
 * @param unknownOperations how many of these had an unknown outcome
 * @param faults how often each kind of fault struck, by name
 * @param hash 32 hexadecimal digits over the seeds and hashes of all runs. The hash is a sum, so it does not depend on
 *     their order, and the hashes of disjoint sets of runs can be added
 * @param probes for each {@linkplain dev.seaworthy.engine.core.Probes probe}, named {@code Enum.CONSTANT}, the number
 *     of runs that have hit it
 * @param cases for each check with exemptions, the number of cases that it has judged, under its name, and of those
 *     that it has excused, under {@code name: excuse}
 */
public record Totals(
        long seeds,
        long events,
        long virtualNanos,
        long elections,
        long commits,
        long operations,
        long unknownOperations,
        SortedMap<String, Long> faults,
        String hash,
        SortedMap<String, Long> probes,
        SortedMap<String, Long> cases) {
    public Totals {
        faults = Collections.unmodifiableSortedMap(new TreeMap<>(faults));
        probes = Collections.unmodifiableSortedMap(new TreeMap<>(probes));
        cases = Collections.unmodifiableSortedMap(new TreeMap<>(cases));
    }

    /** The names of the probes that no run has hit, in alphabetical order. */
    public List<String> probesNeverHit() {
        return probes.keySet().stream().filter(name -> probes.get(name) == 0).toList();
    }
}
