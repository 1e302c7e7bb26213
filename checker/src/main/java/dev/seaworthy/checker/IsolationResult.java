package dev.seaworthy.checker;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a history of transactions has an isolation level. Immutable.
 *
 * @param checkResult the verdict, in which {@link Verdict#LINEARIZABLE} means that the history has the level. Its
 *     linearization is the order of the commits, which explains the reads only from {@link IsolationLevel#SERIALIZABLE}
 *     on
 * @param anomalies all kinds that were found, also those that the level allows; the most serious first
 * @param isComplete whether the dependencies of all keys were checked, which needs unique values
 */
public record IsolationResult(
        IsolationLevel level, CheckResult checkResult, List<AnomalyCount> anomalies, boolean isComplete) {
    /** Copies the list. */
    public IsolationResult {
        anomalies = List.copyOf(anomalies);
    }

    /** Whether the history is proven to have the level; false also if nothing was decided. */
    public boolean holds() {
        return checkResult.isLinearizable();
    }

    /**
     * The strongest level that neither the verdict nor an anomaly rules out; empty if they rule out all. That is no
     * proof of it.
     */
    public Optional<IsolationLevel> strongestPossible() {
        return Stream.of(IsolationLevel.values())
                .filter(it -> checkResult.conflict().isEmpty() || !it.includes(level))
                .filter(it -> anomalies.stream().noneMatch(found -> it.includes(found.violatedLevel())))
                .max(Comparator.naturalOrder());
    }
}
