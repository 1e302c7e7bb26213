package dev.seaworthy.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.Failure;
import dev.seaworthy.sim.testing.InvalidTestException;
import dev.seaworthy.sim.testing.Simulation;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;

@Tag("slow")
@Tag("release")
class ScratchChecksTest {
    private static long setUpByTest;

    private final List<String> warnings = new ArrayList<>();

    static final class OrderOfSet extends Tally {
        @Override
        long amount(byte[] command) {
            return List.copyOf(Set.copyOf(LongStream.range(0, 3 + Math.floorMod(count, 200))
                            .boxed()
                            .toList()))
                    .hashCode();
        }
    }

    static final class FirstOfSet extends Tally {
        @Override
        long amount(byte[] command) {
            return Set.of(1L, 2L).iterator().next();
        }
    }

    static final class FirstOfMap extends Tally {
        @Override
        long amount(byte[] command) {
            return Map.of("a", 1L, "b", 2L).values().iterator().next();
        }
    }

    static final class IdentityHash extends Tally {
        private static final Object KEY = new Object();

        @Override
        long amount(byte[] command) {
            return KEY.hashCode();
        }
    }

    static class DefaultLocale extends Tally {
        @Override
        long amount(byte[] command) {
            return "title".toUpperCase(Locale.getDefault()).hashCode();
        }
    }

    static final class DefaultZone extends Tally {
        @Override
        long amount(byte[] command) {
            return Instant.EPOCH.atZone(ZoneId.systemDefault()).getHour();
        }
    }

    static final class NeedsSetUp extends Tally {
        @Override
        long amount(byte[] command) {
            return setUpByTest;
        }
    }

    static final class Parsing extends Tally {
        @Override
        long amount(byte[] command) {
            return number(command);
        }
    }

    static final class WithArgument extends DefaultLocale {
        WithArgument(long start) {
            count = start;
        }
    }

    @Test
    void whatDiffersBetweenProcessesFailsAndIsReplayed() {
        for (Supplier<Tally> machines :
                List.<Supplier<Tally>>of(OrderOfSet::new, IdentityHash::new, DefaultLocale::new, DefaultZone::new)) {
            Simulation simulation = Tally.simulation(machines).onWarning(Assertions::fail);
            Failure failure = simulation.shrink(simulation.run().failures().get(0));

            assertEquals("ProcessIndependence", failure.property());
            assertEquals(
                    "ProcessIndependence",
                    simulation.replay(failure.scenario()).orElseThrow().property());
        }
        assertEquals(
                "ProcessIndependence",
                Tally.simulation(DefaultLocale::new, true)
                        .run()
                        .failures()
                        .get(0)
                        .property());
    }

    /** Any two JVMs agree on such an order half of the time. */
    @RepeatedTest(8)
    @DefaultCases(1)
    void orderOfTwoElementsIsFoundInEveryRun() {
        for (Supplier<Tally> machines : List.<Supplier<Tally>>of(FirstOfSet::new, FirstOfMap::new)) {
            List<Failure> failures = Tally.simulation(machines)
                    .seeds(1, 1)
                    .onWarning(Assertions::fail)
                    .run()
                    .failures();

            assertEquals(
                    List.of("ProcessIndependence"),
                    failures.stream().map(Failure::property).toList());
        }
    }

    @Test
    void correctStateMachinePassesWithoutAWarning() {
        assertTrue(
                Tally.simulation(Tally::new).onWarning(Assertions::fail).run().isClean());
    }

    @Test
    void stateMachineThatTheOtherJvmCannotCreateIsNotBlamed() {
        setUpByTest = 5;

        assertTrue(
                Tally.simulation(NeedsSetUp::new).onWarning(warnings::add).run().isClean());
        assertTrue(Tally.simulation(() -> new WithArgument(1))
                .onWarning(warnings::add)
                .run()
                .isClean());

        assertLinesMatch(List.of(".*did not run.*not set up like.*", ".*did not run.*cannot create.*"), warnings);
    }

    @SimulationTest(seeds = 1, folder = "target/process-scenarios")
    void otherJvmCreatesTheStateMachineThroughTheTest(Trial trial) {
        try {
            trial.run(Tally.simulation(() -> new WithArgument(1)));
        } catch (AssertionError expected) {
            warnings.add(expected.getMessage());
        }

        assertTrue(warnings.toString().contains("ProcessIndependence"), warnings::toString);
    }

    @Test
    void emptyCommandThatThrowsIsAWarning() {
        assertTrue(Tally.simulation(Parsing::new).onWarning(warnings::add).run().isClean());

        assertLinesMatch(
                List.of("apply fails for an empty command: java.nio.BufferUnderflowException at Tally.java:.*"),
                warnings);
    }

    static final class ConfiguredZone extends Tally {
        @Override
        long amount(byte[] command) {
            return System.getProperty("tally.zone", ZoneId.systemDefault().getId())
                    .hashCode();
        }
    }

    @Test
    void otherJvmsGetThePropertiesThatTheTestHasSet() {
        System.setProperty("tally.zone", "Europe/Paris");
        assertTrue(Tally.simulation(ConfiguredZone::new)
                .onWarning(Assertions::fail)
                .run()
                .isClean());
    }

    @Test
    void savedFailureThatCannotBeCheckedDoesNotPass() {
        Failure saved = Tally.simulation(DefaultLocale::new).run().failures().get(0);
        assertThrows(
                InvalidTestException.class,
                () -> Tally.simulation(() -> new WithArgument(1)).replay(saved.scenario()));
    }

    @Test
    void sampleStaysWithinTheClientsAndCallsOfTheTest() {
        List<List<Call>> calls = List.of(Collections.nCopies(20, Call.command("add", new byte[Long.BYTES])));
        Simulation simulation = Simulation.of(Tally::new)
                .clients(1, 20)
                .seeds(1, 1)
                .workload(turn -> calls.get(turn.client() - 1).get((int) turn.number()));
        assertTrue(simulation.onWarning(Assertions::fail).run().isClean());
    }

    static final class Fixture implements Extension {}

    @ExtendWith(Fixture.class)
    @SimulationTest(seeds = 1, folder = "target/process-scenarios")
    void methodWithAnExtensionIsNotCalledWithoutIt(Trial trial) {
        trial.run(Tally.simulation(() -> new WithArgument(1)).onWarning(warnings::add));
        assertLinesMatch(List.of(".*did not run.*extensions.*"), warnings);
    }

    @Test
    void interruptionIsNoViolation() {
        Simulation simulation = Tally.simulation(Tally::new);
        Thread.currentThread().interrupt();
        try {
            assertThrows(IllegalStateException.class, () -> simulation.replay(simulation.scenario(1)));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }
}
