package dev.seaworthy.sim;

import dev.seaworthy.sim.event.RunEnded;
import java.util.Optional;
import java.util.SortedMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The result of one run.
 *
 * @param seed the scenario's seed
 * @param hash 32 hexadecimal digits over every event of the run
 * @param events how many events the kernel dispatched
 * @param virtualNanos how long the run lasted in virtual time
 * @param elections how many elections were won
 * @param commits how many entries were committed
 * @param operations how many client operations the history held and the checker judged
 * @param unknownOperations how many of them ended with an unknown outcome
 * @param faults how often each kind of fault struck, by name; messages lost and duplicated are counted here, too
 * @param violation the first property broken, if any
 * @param probes by name, 1 for each probe that the run has hit and 0 for the others
 * @param cases for each check with exemptions, the number of cases that it has judged, under its name, and of those
 *     that it has excused, under {@code name: excuse}
 */
@ApiStatus.Internal
public record RunResult(
        long seed,
        String hash,
        long events,
        long virtualNanos,
        long elections,
        long commits,
        long operations,
        long unknownOperations,
        SortedMap<String, Long> faults,
        Optional<Violation> violation,
        SortedMap<String, Long> probes,
        SortedMap<String, Long> cases) {
    /** The last event of the run. */
    public RunEnded ended() {
        return new RunEnded(hash, events, virtualNanos, elections, commits, operations, unknownOperations);
    }
}
