package dev.seaworthy.sim.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.sim.kernel.KeyedRandom;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SlowApplyInjectorTest {
    private final SlowApplyInjector turns = new SlowApplyInjector(1, 100_000, new KeyedRandom(7), () -> false);

    @Test
    void someTurnsEndAfterAFewOperationsButNoneBeforeTheFirst() {
        TreeSet<Integer> lengths = new TreeSet<>();
        for (int applied = 0; applied < 1_000; applied++) {
            int done = operationsOf(turns.begin(applied), 100);
            lengths.add(done);
            assertEquals(done < 100, turns.busyNanos() > 0);
        }
        assertEquals(new TreeSet<>(List.of(1, 2, 3, 4, 100)), lengths);
    }

    @Test
    void aTurnThatLeavesNothingTakesNoTime() {
        for (int applied = 0; applied < 1_000; applied++) {
            assertTrue(turns.begin(applied).mayApply(0));
            assertEquals(0, turns.busyNanos());
        }
    }

    private static int operationsOf(WorkBudget budget, int wanted) {
        int done = 0;
        while (done < wanted && budget.mayApply(done)) {
            done++;
        }
        return done;
    }
}
