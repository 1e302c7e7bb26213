package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.scenario.ActionKind;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The oracles let the operator give up at the heal, so they would not notice a procedure that never gets anywhere. */
@Tag("slow")
class RunbookTest {
    @ParameterizedTest
    @CsvSource({"ROLLING_RESTART, asks n3 to restart", "REPLACE_UNREADY, is replaced", "FREE_SPACE, space is freed"})
    void operatorCompletesTheProcedureInSomeOfTheFirstSeeds(ActionKind kind, String lastStep) {
        assertTrue(LongStream.rangeClosed(1, 10_000)
                .mapToObj(seed -> ScenarioGenerator.generate(seed, Portfolio.DEFAULT))
                .filter(scenario -> scenario.actions().stream().anyMatch(action -> action.kind() == kind))
                .limit(10)
                .anyMatch(scenario -> shows(scenario, lastStep)));
    }

    private static boolean shows(Scenario scenario, String step) {
        List<RunEvent> events = new ArrayList<>();
        assertEquals(
                Optional.empty(),
                new RaftSimulator()
                        .run(scenario, (at, event) -> events.add(event))
                        .violation());
        return events.stream().anyMatch(event -> String.valueOf(event.line()).contains(step));
    }
}
