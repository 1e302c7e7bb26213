package dev.seaworthy.torture.workload;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Collects the oracles' violations, and counts what they have checked. Thread-safe. */
public final class ViolationCollector {
    /** One bug usually causes many violations, of which the first ones explain it. */
    private static final int VIOLATIONS_MAX = 10;

    private final Consumer<String> log;
    private final List<String> violations = new ArrayList<>();
    private final Map<WorkloadKind, Long> counts = new EnumMap<>(WorkloadKind.class);

    /** @param log gets each violation when it is found */
    ViolationCollector(Set<WorkloadKind> kinds, Consumer<String> log) {
        this.log = log;
        kinds.forEach(kind -> counts.put(kind, 0L));
    }

    public synchronized void violation(String description) {
        if (violations.size() < VIOLATIONS_MAX && !violations.contains(description)) {
            violations.add(description);
            log.accept(description);
        }
    }

    public synchronized void count(WorkloadKind kind, long checked) {
        counts.computeIfPresent(kind, (selected, sum) -> sum + checked);
    }

    synchronized List<String> violations() {
        return List.copyOf(violations);
    }

    synchronized Map<WorkloadKind, Long> counts() {
        return new EnumMap<>(counts);
    }
}
