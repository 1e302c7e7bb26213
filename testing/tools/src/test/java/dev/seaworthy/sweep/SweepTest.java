package dev.seaworthy.sweep;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With {@code -Dseaworthy.sweep.seeds=FIRST..LAST}, interrupts each procedure at every call. */
@Tag("slow")
@EnabledIfSystemProperty(named = SweepTest.SEEDS, matches = ".+", disabledReason = "takes minutes for each seed")
class SweepTest {
    static final String SEEDS = "seaworthy.sweep.seeds";

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void procedureSurvivesAFaultAtEveryCall(Sweep sweep) {
        String[] seeds = System.getProperty(SEEDS).split("\\.\\.", -1);
        for (long seed = Long.parseLong(seeds[0]); seed <= Long.parseLong(seeds[seeds.length - 1]); seed++) {
            assertTrue(sweep.run(seed, 1) > 0, "no fault has struck");
        }
    }
}
