package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ShutdownTest {
    /** A call is answered in about one of five runs with a shutdown. */
    private static final int SEEDS_MAX = 1_000;

    private final Set<Integer> draining = new HashSet<>();
    private boolean answeredWhileDraining;

    @Test
    void memberAnswersCallsWhileItDrainsAndExitsByTheHeal() {
        SharedCampaign.traced().filter(run -> run.scenario().server() != null).forEach(run -> {
            draining.clear();
            run.events()
                    .forEach(it ->
                            onEvent(it.event(), it.atNanos() > run.scenario().healNanos()));
        });
        RaftSimulator simulator = new RaftSimulator();
        for (long seed = SharedCampaign.traced().count() + 1; seed <= SEEDS_MAX && !answeredWhileDraining; seed++) {
            Scenario scenario = simulator.scenario(seed, Portfolio.DEFAULT);
            if (scenario.server() != null) {
                draining.clear();
                var _ = simulator.run(scenario, (atNanos, event) -> onEvent(event, atNanos > scenario.healNanos()));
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
