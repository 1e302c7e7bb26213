package dev.seaworthy.sim.world;

import dev.seaworthy.engine.core.Probes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The probes of one run, and which of them were hit. Not thread safe. */
public final class ProbeHits implements Probes {
    private final TreeMap<String, Long> hits = new TreeMap<>();
    private final List<Enum<?>> unusedCallbacks = new ArrayList<>();

    /** Reports the constants of this enum even if they are not hit. */
    public void declare(Class<? extends Enum<?>> type) {
        for (Enum<?> probe : type.getEnumConstants()) {
            declare(probe);
        }
    }

    private void declare(Enum<?> probe) {
        hits.put(nameOf(probe), 0L);
    }

    /** Its key in the results. */
    public static String nameOf(Enum<?> probe) {
        return probe.getDeclaringClass().getSimpleName() + "." + probe.name();
    }

    @Override
    public void hit(Enum<?> probe) {
        hits.put(nameOf(probe), 1L);
    }

    /** Reports these callbacks of a user's state machine. */
    public void declareCallbacks(Set<? extends Enum<?>> all) {
        all.forEach(this::declare);
        unusedCallbacks.addAll(all);
    }

    /** Hits a callback if it was declared. */
    public void onCalled(Enum<?> callback) {
        if (unusedCallbacks.remove(callback)) {
            hit(callback);
        }
    }

    /** By name, 1 for a probe that was hit and 0 for the others. */
    public SortedMap<String, Long> hits() {
        return hits;
    }
}
