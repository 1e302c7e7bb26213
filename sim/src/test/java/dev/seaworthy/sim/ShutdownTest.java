package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShutdownTest {
    private static final int SEEDS_MAX = 100;

    private final Set<Integer> draining = new HashSet<>();
    private boolean answeredWhileDraining;

    @Test
    void memberAnswersCallsWhileItDrainsAndExitsByTheHeal() {
        for (long seed = 1; seed <= SEEDS_MAX && !answeredWhileDraining; seed++) {
            Scenario scenario = ScenarioGenerator.generate(seed, 0);
            if (scenario.server() != null) {
                draining.clear();
                ScenarioRun.run(scenario, (atNanos, event) -> onEvent(event, atNanos > scenario.healNanos()));
            }
        }
        assertTrue(answeredWhileDraining);
    }

    private void onEvent(RunEvent event, boolean afterHeal) {
        assertFalse(afterHeal && !draining.isEmpty(), "a process still drains after the heal");
        if (event instanceof MachineEvent.ShutdownBegun begun) {
            draining.add(begun.node());
        } else if (event instanceof MachineEvent.Started started) {
            draining.remove(started.node());
        } else if (event instanceof ClientEvent.AnswerSent answer) {
            answeredWhileDraining |= answer.isAnswered() && draining.contains(answer.node());
        }
    }
}
