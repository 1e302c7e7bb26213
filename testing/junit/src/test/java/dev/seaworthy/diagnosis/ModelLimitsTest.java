package dev.seaworthy.diagnosis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.sim.application.StateDescription;
import dev.seaworthy.sim.testing.AnswerModel;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.SimulationResult;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("release")
class ModelLimitsTest {
    private static final Call ADD = Tally.ADD.answering(it -> new Total("sum", (int) Tally.number(it)));

    record Total(String name, int value) {}

    /** Allows a command to add from 1 to a maximum. */
    private static class Choice implements Model<Integer> {
        private final int max;

        Choice(int max) {
            this.max = max;
        }

        @Override
        public String name() {
            return "choice";
        }

        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Integer step(Integer state, Operation operation) {
            int next = operation.output() == null ? state + 1 : ((Total) operation.output()).value();
            return next > state && next <= state + max ? next : null;
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return false;
        }
    }

    private static final class Stated extends Choice implements AnswerModel<Integer> {
        Stated() {
            super(1);
        }

        @Override
        public Object expectedAnswer(Integer state, Operation operation) {
            return "one more";
        }
    }

    static final class AddsFive extends Tally {
        @Override
        long amount(byte[] command) {
            return 5;
        }
    }

    private static SimulationResult run(Model<?> model, int seeds) {
        return Simulation.of(AddsFive::new)
                .workload(turn -> ADD)
                .model(model)
                .seeds(1, seeds)
                .run();
    }

    @Test
    void wrongRecordIsShownBesideTheExpectedOne() {
        assertLinesMatch(
                List.of(
                        ".*Total.name=sum, value=5.*which allows Total.name=sum, value=1.",
                        ".*the expected answer is one more"),
                Stream.of(new Choice(1), new Stated())
                        .map(it -> run(it, 1).failures().get(0).violation().story())
                        .toList());
    }

    @Test
    void modelWithAChoiceLearnsTheAnswersThatClientsHaveMissed() {
        SimulationResult alone = run(new Choice(5), 10);
        SimulationResult inGroups = GroupSimulation.of(AddsFive::new)
                .workload(turn -> ADD)
                .model(new Choice(5))
                .seeds(1, 6)
                .run();

        for (SimulationResult result : List.of(alone, inGroups)) {
            assertTrue(result.isClean(), result::toString);
            assertTrue(result.totals().unknownOperations() > 0);
        }
    }

    @Test
    void anotherOrderIsNamedAsALimitOfTheTest() {
        StateDescription expected = new StateDescription("[ann, bob, eve]", new byte[0]);

        assertTrue(new StateDescription("[eve, ann, bob]", new byte[0])
                .insteadOf(expected)
                .contains("a limit of the test"));
        assertFalse(new StateDescription("[ann, bob, joe]", new byte[0])
                .insteadOf(expected)
                .contains("a limit of the test"));
    }
}
