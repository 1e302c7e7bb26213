package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.AnomalyCount;
import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Operation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Counts anomalies by name, and keeps the smallest of each. Not thread-safe. */
final class Findings {
    private final Map<String, AnomalyCount> byName = new LinkedHashMap<>();

    /** @param sentence called only for an anomaly that is kept */
    void add(AnomalyKind kind, Supplier<String> sentence, Operation... operations) {
        add(kind.word, kind.violates, operations.length, () -> kind.of(sentence.get(), operations));
    }

    /** @param example called only for an anomaly that is kept */
    void add(String name, IsolationLevel violates, int operations, Supplier<Anomaly> example) {
        AnomalyCount known = byName.get(name);
        boolean isKept =
                known == null || operations < known.example().operations().size();
        byName.put(
                name,
                new AnomalyCount(
                        isKept ? example.get() : known.example(), known == null ? 1 : known.count() + 1, violates));
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }

    /** The most serious first, and otherwise in the order in which they were found. */
    List<AnomalyCount> all() {
        return byName.values().stream()
                .sorted(Comparator.comparing(AnomalyCount::violatedLevel))
                .toList();
    }
}
