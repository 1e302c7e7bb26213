package dev.seaworthy.sim.world;

import dev.seaworthy.engine.core.Probes;
import java.util.SortedMap;
import java.util.TreeMap;

/** The probes of one run, and which of them were hit. Not thread safe. */
public final class ProbeHits implements Probes {
    private final TreeMap<String, Long> hits = new TreeMap<>();

    /** Reports the constants of this enum even if they are not hit. */
    public void declare(Class<? extends Enum<?>> type) {
        for (Enum<?> probe : type.getEnumConstants()) {
            hits.put(nameOf(probe), 0L);
        }
    }

    private static String nameOf(Enum<?> probe) {
        return probe.getDeclaringClass().getSimpleName() + "." + probe.name();
    }

    @Override
    public void hit(Enum<?> probe) {
        hits.put(nameOf(probe), 1L);
    }

    /** By name, 1 for a probe that was hit and 0 for the others. */
    public SortedMap<String, Long> hits() {
        return hits;
    }
}
