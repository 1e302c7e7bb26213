package dev.seaworthy.sim.world;

import dev.seaworthy.sim.oracle.ghost.Check;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How many cases each check has judged and excused in one run. */
public final class CaseCounts {
    /** @param excuse null if the case was judged */
    private record Case(Check check, String excuse, String form, List<String> faults) {}

    private final Map<Case, long[]> counts = new LinkedHashMap<>();

    void add(Check check, String excuse, String form, List<String> lastingFaults) {
        counts.computeIfAbsent(new Case(check, excuse, form, lastingFaults), first -> new long[1])[0]++;
    }

    /** The name of the count for a form, or "" for all, under no particular lasting fault, under one, or under two. */
    public static String cell(Check check, String form, String... faults) {
        return Check.CELL
                + check.words()
                + (form.isEmpty() ? "" : " for " + form)
                + (faults.length == 0 ? "" : " under " + String.join(" and ", faults));
    }

    /**
     * The judged cases under the name of their check and in their {@linkplain #cell cells}, and the others under that
     * name with their excuse.
     */
    public SortedMap<String, Long> byName() {
        SortedMap<String, Long> byName = new TreeMap<>();
        counts.forEach((one, count) -> {
            byName.putIfAbsent(one.check().words(), 0L);
            namesOf(one).forEach(name -> byName.merge(name, count[0], Long::sum));
        });
        return byName;
    }

    private static List<String> namesOf(Case one) {
        if (one.excuse() != null) {
            return List.of(one.check().words() + Check.SEPARATOR + one.excuse());
        }
        List<String> names = new ArrayList<>(List.of(one.check().words()));
        one.faults().stream().distinct().forEach(fault -> names.add(cell(one.check(), one.form(), fault)));
        if (!one.form().isEmpty()) {
            names.add(cell(one.check(), one.form()));
        }
        if (one.faults().size() == 2) {
            names.add(cell(one.check(), "", one.faults().get(0), one.faults().get(1)));
        }
        return List.copyOf(names);
    }
}
