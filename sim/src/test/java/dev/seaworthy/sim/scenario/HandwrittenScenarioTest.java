package dev.seaworthy.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.story.UnusedInput;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandwrittenScenarioTest {
    static final String MEMBERS = """
            {
              "$schema": "docs/scenario.schema.json",
              "healNanos": "1.5s",
              "workload": {"operationsPerClient": 10},
              "actions": [{"kind": "TRANSFER"}],
              "faults": [
                {"kind": "CRASH", "trigger": {"event": "BECAME_LEADER"}, "forNanos": "300ms"},
                {"id": 1, "kind": "PARTITION", "shape": "ISOLATE", "node": 2, "atNanos": "1s"}
              ]
            }""";

    static final String HOSTS = """
            {"hosts": {"steps": [{"kind": "CREATE", "atNanos": "1s"}, {"kind": "CALLS", "atNanos": "2s"}]}}""";

    private static Scenario read(String text) {
        return ScenarioJson.read(text.replace('\'', '"'), "test");
    }

    @Test
    void defaultsAndDurationsGiveARunInWhichAllFaultsStrike() {
        Scenario scenario = read(MEMBERS);
        RunResult result = ScenarioRun.run(scenario, null);

        assertEquals(1_500_000_000, scenario.healNanos());
        assertEquals(List.of(2, 1), scenario.faults().stream().map(Fault::id).toList());
        assertEquals(Optional.empty(), result.violation());
        assertEquals(
                List.of(1L, 1L),
                List.of(result.faults().get("crash"), result.faults().get("partition")));
        assertEquals(List.of(), warnings(scenario));
    }

    @Test
    void hostsNeedOnlyTheirSteps() {
        RunResult result = ScenarioRun.run(read(HOSTS), null);

        assertEquals(Optional.empty(), result.violation());
        assertTrue(result.operations() > 0);
        assertEquals(List.of(), warnings(read(HOSTS)));
    }

    @Test
    void wrongDurationIsReportedAtItsPlace() {
        String message = assertThrows(ScenarioFormatException.class, () -> read("{\n'healNanos': '3 weeks'}"))
                .getMessage();

        assertTrue(message.matches("test.*2.*healNanos: .*300ms.*"), message);
    }

    @Test
    void fieldWithoutADefaultIsRequired() {
        String message = assertThrows(ScenarioFormatException.class, () -> read("{'faults': [\n{'node': 1}]}"))
                .getMessage();

        assertEquals("test:2:1: faults[0].kind: the field is missing", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {'faults': [{'kind': 'CRASH', 'atNanos': '6s'}]} | after the heal at 5000 ms
            {'faults': [{'kind': 'CRASH', 'trigger': {'event': 'TRUNCATED'}}]} | its trigger did not fire
            {'faults': [{'kind': 'CRASH', 'atNanos': 1, 'trigger': {'event': 'TRUNCATED'}}]} | atNanos is ignored
            {'actions': [{'kind': 'RESTORE'}]} | needs a server
            {'operations': []} | operationsPerClient adds no calls
            {'hosts': {}, 'workload': {'operationsPerClient': 9}} | ignored with hosts
            """)
    void inputWithoutEffectIsReported(String text, String warning) {
        List<String> warnings = warnings(read(text));

        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains(warning), warnings::toString);
    }

    private static List<String> warnings(Scenario scenario) {
        UnusedInput unused = new UnusedInput(scenario);
        ScenarioRun.run(scenario, unused);
        return unused.warnings();
    }

    @Test
    void longestDelayOfHostsFollowsTheGivenOnes() {
        Scenario scenario = ScenarioJson.read("""
                {"hosts": {}, "network": {"delayMinNanos": "10ms", "delayMeanNanos": "50ms"}}""", "test");
        assertEquals(110_000_000, scenario.network().delayMaxNanos());
    }
}
