package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure names the mistake, where it happens. */
class DiagnosisTest {
    private record Count(long value) {}

    private record Raw(byte[] bytes) {}

    private static Simulation simulation(Supplier<StateMachine> machines) {
        return Simulation.of(machines).workload(CountingMachine::call).nodes(3);
    }

    private static Failure firstFailure(Simulation simulation) {
        return LongStream.rangeClosed(1, 100)
                .boxed()
                .flatMap(seed -> simulation.replay(simulation.scenario(seed)).stream())
                .findFirst()
                .orElseThrow();
    }

    private static void assertContains(String expected, Object actual) {
        assertTrue(actual.toString().contains(expected), actual::toString);
    }

    @Test
    void queryThatChangesTheStateIsNamedAndItsCallIsShownFirst() {
        Simulation simulation = simulation(() -> new CountingMachine() {
            @Override
            public byte[] query(byte[] query) {
                return bytes(count++);
            }
        });
        Failure failure = firstFailure(simulation);
        assertEquals("ReadOnlyQuery", failure.property());
        assertTrue(
                failure.story().lines().findFirst().orElseThrow().matches("The last calls: .*read reached n\\d.*"),
                failure::story);
        String page = simulation.report(failure, "test");
        assertContains("read reached n", page.substring(0, page.indexOf("<h2>What led to it")));
    }

    @Tag("slow")
    @Test
    void restoreThatKeepsOldStateIsNamed() {
        Failure failure = firstFailure(simulation(() -> new CountingMachine() {
            @Override
            public void restore(InputStream in) throws IOException {
                long old = count;
                super.restore(in);
                count += old;
            }
        }));
        assertContains("restored a snapshot", failure.violation().story());
        assertContains("restore discards the old state", failure.story());
        assertContains("toString()", failure.story());
    }

    @Test
    void fieldThatTheSnapshotOmitsIsBlamedOnTheRestore() {
        Failure failure = firstFailure(simulation(() -> new CountingMachine() {
            private long commands;

            @Override
            public byte[] apply(long index, long timeNanos, byte[] command) {
                super.apply(index, timeNanos, command);
                return bytes(++commands);
            }
        }));
        assertTrue(
                failure.violation().story().matches("n\\d was restored from the snapshot .* may omit a field.*"),
                failure::toString);
    }

    @Test
    void recordsReachTheHistoryAndTheReport() {
        Simulation simulation = simulation(() -> new CountingMachine() {
                    @Override
                    public byte[] apply(long index, long timeNanos, byte[] command) {
                        return count == 20 ? null : super.apply(index, timeNanos, command);
                    }
                })
                .workload(turn -> CountingMachine.add(1).answering(bytes -> new Count(CountingMachine.number(bytes))));
        Failure failure = firstFailure(simulation);
        assertEquals("StateMachineAnswers", failure.property());
        assertTrue(IntStream.range(0, failure.history().size())
                .mapToObj(failure.history()::operation)
                .map(Operation::output)
                .anyMatch(Count.class::isInstance));
        assertContains("Count[value=", simulation.report(failure, "test"));
    }

    @Test
    void mistakesInTheTestEndTheRun() {
        Simulation sound = simulation(CountingMachine::new).seeds(1, 1);
        assertInvalid("returned null", sound.workload(turn -> null));
        assertInvalid(
                "the workload threw", sound.workload(turn -> List.<Call>of().get(0)));
        assertInvalid(
                "as another type", sound.workload(turn -> CountingMachine.add(1).answering(bytes -> bytes)));
        assertInvalid(
                "is an array", sound.workload(turn -> CountingMachine.add(1).answering(Raw::new)));
        assertInvalid("does not understand", sound.model(Models.keyValue()));
    }

    private static void assertInvalid(String message, Simulation simulation) {
        assertContains(
                message,
                assertThrows(InvalidTestException.class, simulation::run).getMessage());
    }
}
