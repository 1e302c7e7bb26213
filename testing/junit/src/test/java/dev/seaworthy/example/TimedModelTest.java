package dev.seaworthy.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.Failure;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.Turn;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A state machine whose answers depend on the time has a model, too. */
class TimedModelTest {
    private static final List<String> BANDS = List.of("abba", "queen", "slade");

    @Tag("slow")
    @SimulationTest(seeds = 20)
    void reservationsExpire(Trial trial) {
        trial.run(simulation(Stage::new));
    }

    /** Like {@link Stage}, but a reservation never ends. */
    private static StateMachine endless() {
        Stage stage = new Stage();
        return new StateMachine() {
            @Override
            public byte[] apply(long index, long timeNanos, byte[] command) {
                return stage.apply(index, 1, command);
            }

            @Override
            public byte[] query(byte[] query) {
                return stage.query(query);
            }

            @Override
            public SnapshotView snapshot() {
                return stage.snapshot();
            }

            @Override
            public void restore(InputStream in) throws IOException {
                stage.restore(in);
            }
        };
    }

    @Tag("slow")
    @Test
    void aReservationThatDoesNotExpireIsFoundWithTheAnswerThatWasDue() {
        Failure failure =
                simulation(TimedModelTest::endless).seeds(1, 1).run().failures().get(0);
        assertEquals("AsSpecified", failure.property());
        assertTrue(
                failure.violation().story().matches(".*, which allows (abba|queen|slade|nobody)"), failure::toString);
    }

    @Tag("slow")
    @Test
    void theReportOfAFailureShowsTheViolation() {
        Simulation simulation = simulation(TimedModelTest::endless).clients(2, 30);
        Failure failure = simulation.seeds(1, 1).run().failures().get(0);
        String page = simulation.report(failure, "run the test");
        assertTrue(page.contains("<b>VIOLATION</b> of <b>AsSpecified</b>"));
    }

    private static Simulation simulation(Supplier<? extends StateMachine> machines) {
        return Simulation.of(machines)
                .workload(TimedModelTest::next)
                .closing(look())
                .model(new StageModel());
    }

    private static Call next(Turn turn) {
        String band = turn.oneOf(BANDS);
        return turn.chance(70)
                ? Call.command("reserve", Stage.bytes(band)).with(band).answering(Stage::text)
                : look();
    }

    private static Call look() {
        return Call.query("look", new byte[0]).answering(Stage::text);
    }
}
