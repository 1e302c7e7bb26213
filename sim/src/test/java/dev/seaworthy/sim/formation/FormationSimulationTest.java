package dev.seaworthy.sim.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the formation under faults. {@code -Dseaworthy.formation.seeds=N} sets the number of seeds. */
class FormationSimulationTest {
    private static final int SEEDS = Integer.getInteger("seaworthy.formation.seeds", 150);

    @Tag("slow")
    @Test
    void formationIsSafeAndLiveUnderFaults() {
        Set<FormationRun.Probe> missed = EnumSet.allOf(FormationRun.Probe.class);
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                missed.removeAll(new FormationRun(seed).run().probes());
                missed.removeAll(new FormationRun(seed, true).run().probes());
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertEquals(Set.of(), missed, "situations that no seed has reached");
    }

    @Test
    void deadlockIsReportedWhenAPeerLosesItsDiskAfterItsPromiseWasSeen() {
        for (long seed : new long[] {372, 511, 523, 803}) {
            assertTrue(new FormationRun(seed).run().probes().contains(FormationRun.Probe.DEADLOCKED), "seed " + seed);
        }
    }

    @Test
    void aSeedAlwaysGivesTheSameRun() {
        String trace = new FormationRun(7).run().trace();
        assertEquals(trace, new FormationRun(7).run().trace());
        assertNotEquals(trace, new FormationRun(8).run().trace());
    }
}
