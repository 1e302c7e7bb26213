package dev.seaworthy.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.seaworthy.checker.model.Models;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.Failure;
import dev.seaworthy.sim.testing.SeededSimulation;
import dev.seaworthy.sim.testing.Simulation;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("release")
class CallbackFailureTest {
    private static Tally failingIn(String failing, Runnable mistake) {
        return new Tally() {
            @Override
            void enter(String callback) {
                if (callback.equals(failing)) {
                    mistake.run();
                }
            }
        };
    }

    @SuppressWarnings("AlwaysThrows") // that is the planted mistake
    private static void parseBadDate() {
        var _ = LocalDate.parse("2026-02-30");
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "onTimer", "query", "snapshot", "writeTo", "restore"})
    @DefaultCases({1, 3, 5})
    void exceptionKeepsItsStackAndCauses(String callback) {
        for (boolean inGroups : List.of(false, true)) {
            Failure failure = Tally.simulation(() -> failingIn(callback, CallbackFailureTest::parseBadDate), inGroups)
                    .run()
                    .failures()
                    .get(0);

            assertInstanceOf(DateTimeParseException.class, failure.cause().orElseThrow(), failure::toString);
            assertTrue(
                    failure.toString()
                            .matches(
                                    "(?s).*CallbackFailureTest.parseBadDate.*Caused by: java.time.DateTimeException.*"),
                    failure::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedAssertionIsTheCause(boolean inGroups) {
        Failure failure = Tally.simulation(() -> failingIn("apply", () -> fail("planted")), inGroups)
                .run()
                .failures()
                .get(0);

        assertEquals("planted", failure.cause().orElseThrow().getMessage());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void callThatDoesNotReturnIsMadeOnlyOnce(boolean inGroups) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        SeededSimulation simulation =
                Tally.simulation(() -> failingIn("apply", end::join), inGroups).seeds(1, 50);
        System.setProperty("seaworthy.sim.callSeconds", "5");
        try {
            Failure failure = simulation.shrink(simulation.run().failures().get(0), 100);

            assertTrue(failure.toString().matches("(?s).*a call did not return.*Tally.apply.*"), failure::toString);
            assertTrue(simulation.report(failure, "").contains("Tally.apply"));
            assertEquals(1, end.getNumberOfDependents());
        } finally {
            System.clearProperty("seaworthy.sim.callSeconds");
            end.cancel(false);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(1)
    void randomEventOfALongTimerIsFound(boolean inGroups) {
        Supplier<Tally> machines = () -> new Tally() {
            @Override
            public void onTimer(CommandContext context, String timerId) {
                context.publish("ids", bytes(UUID.randomUUID().getLeastSignificantBits()));
            }
        };

        for (SeededSimulation simulation :
                List.of(Tally.simulation(machines, inGroups), DurableTally.simulation(machines, inGroups))) {
            assertEquals(
                    "NONDETERMINISTIC",
                    simulation.run().failures().get(0).violation().signature().culprit());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "apply", "onTimer", "query", "commit", "readRecord", "sync", "checkpoint", "close"})
    @DefaultCases({1, 2, 5, 7})
    void exceptionOfADatabaseIsInTheFailure(String callback) {
        for (boolean inGroups : List.of(false, true)) {
            Failure failure = DurableTally.simulation(
                            () -> failingIn(callback, CallbackFailureTest::parseBadDate), inGroups)
                    .run()
                    .failures()
                    .get(0);

            assertTrue(failure.cause().isPresent(), failure::toString);
            assertTrue(failure.toString().contains("CallbackFailureTest.parseBadDate"), failure::toString);
        }
    }

    @Test
    void wrongStateAfterALongTimerIsFoundIfTheModelKnowsTheTimer() {
        Simulation simulation = Tally.simulation(() -> new Tally() {
                    @Override
                    public void onTimer(CommandContext context, String timerId) {
                        count += 2;
                    }
                })
                .model(Models.counter());

        assertTrue(simulation.run().isClean());
        assertTrue(simulation.timers(id -> Call.timer("add").with(2)).run().isClean());
        String story = simulation.timers(id -> Call.timer("add").with(1)).run().toString();
        assertTrue(story.contains("read, repeated after the remaining timers had fired"), story);
    }
}
