package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.RunEvent;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ShutdownTest {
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
