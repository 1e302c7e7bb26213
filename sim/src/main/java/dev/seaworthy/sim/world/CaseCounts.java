package dev.seaworthy.sim.world;

import dev.seaworthy.sim.oracle.ghost.Check;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How many cases each check has judged and excused in one run. */
public final class CaseCounts {
    private static final String JUDGED = "";

    private final Map<Check, Map<String, Long>> counts = new EnumMap<>(Check.class);

    void add(Check check, String excuse) {
        counts.computeIfAbsent(check, first -> new TreeMap<>()).merge(excuse == null ? JUDGED : excuse, 1L, Long::sum);
    }

    /** The judged cases under the name of their check, and the others under that name with their excuse. */
    public SortedMap<String, Long> byName() {
        SortedMap<String, Long> byName = new TreeMap<>();
        counts.forEach((check, byExcuse) -> {
            byName.put(check.words(), 0L);
            byExcuse.forEach((excuse, count) ->
                    byName.put(check.words() + (excuse.equals(JUDGED) ? "" : Check.SEPARATOR + excuse), count));
        });
        return byName;
    }
}
