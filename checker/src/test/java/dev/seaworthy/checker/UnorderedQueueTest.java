package dev.seaworthy.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.explain.Explainer;
import dev.seaworthy.checker.explain.Explanation;
import dev.seaworthy.checker.model.Models;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/** Compares the unordered queue with a definition in which a dequeue of unknown outcome takes a value at once. */
class UnorderedQueueTest {
    @Property(tries = 1_500, seed = "11", shrinking = ShrinkingMode.OFF)
    void verdictsAgreeWithTheDefinition(@ForAll long seed) {
        History history = WorkloadHistory.of("fifo-queue", seed, 6, 3, 25, 20);
        boolean expected = continues(
                history.operations().stream().filter(it -> !it.isFail()).toList(), List.of());

        CheckResult result = new Checker().check(history, Models.unorderedQueue(), Budget.GENEROUS);

        assertEquals(expected ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE, result.verdict(), history::toString);
        if (!expected) {
            Explanation explanation =
                    new Explainer().explain(history, Models.unorderedQueue(), result, Budget.GENEROUS);
            assertFalse(explanation.operations().isEmpty());
        }
        Statistics.collect(expected);
        Statistics.coverage(cases ->
                List.of(true, false).forEach(it -> cases.check(it).percentage(p -> p > 15)));
    }

    @Tag("slow")
    @Property(tries = 5, seed = "12", shrinking = ShrinkingMode.OFF)
    void longHistoriesWithTimeoutsAreDecided(@ForAll long seed) {
        History history = WorkloadHistory.of("fifo-queue", seed, 5_000, 10, 2, 0);

        CheckResult result = new Checker().check(history, Models.unorderedQueue(), Budget.GENEROUS);

        assertTrue(result.isLinearizable(), result::toString);
    }

    private static boolean continues(List<Operation> left, List<Object> queue) {
        if (left.stream().noneMatch(Operation::isOk)) {
            return true;
        }
        for (Operation next : left) {
            List<Operation> rest = left.stream().filter(it -> !it.equals(next)).toList();
            if (rest.stream().noneMatch(it -> it.precedes(next) || isEarlierStep(it, next))
                    && queuesAfter(next, queue).anyMatch(it -> continues(rest, it))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isEarlierStep(Operation one, Operation other) {
        return one.function().equals("drain") && one.process() == other.process() && one.index() < other.index();
    }

    private static Stream<List<Object>> queuesAfter(Operation operation, List<Object> queue) {
        if (operation.function().equals("enqueue")) {
            return Stream.of(
                    Stream.concat(queue.stream(), Stream.of(operation.input())).toList());
        } else if (operation.isOk() && operation.output() == null) {
            return Stream.of(queue).filter(List::isEmpty);
        }
        return queue.stream()
                .filter(taken -> operation.isInfo() || taken.equals(operation.output()))
                .map(taken -> queue.stream().filter(it -> !it.equals(taken)).toList());
    }
}
