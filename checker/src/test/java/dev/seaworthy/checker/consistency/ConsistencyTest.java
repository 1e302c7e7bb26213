package dev.seaworthy.checker.consistency;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.BruteForce;
import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.ReferenceChecker;
import dev.seaworthy.checker.RegisterAction;
import dev.seaworthy.checker.consistency.LevelResult.Answer;
import dev.seaworthy.checker.consistency.SmallHistory.Shape;
import dev.seaworthy.checker.model.Models;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Compares the levels with their definitions on small histories. */
class ConsistencyTest {
    private static final int OPERATIONS = 8;

    @Provide
    Arbitrary<Shape> shapes() {
        return Arbitraries.of(
                new Shape(false, 1, 0, false, 3),
                new Shape(false, 1, 0, true, 3),
                new Shape(false, 1, 2, true, 2),
                new Shape(true, 2, 2, true, 2),
                new Shape(true, 2, 0, false, 3),
                new Shape(true, 2, 0, true, 3));
    }

    @Tag("slow")
    @Property(tries = 3_000, seed = "31", shrinking = ShrinkingMode.OFF)
    void sequentialConsistencyMatchesItsDefinition(@ForAll long seed, @ForAll("shapes") Shape shape) {
        Model<Object> model = SmallHistory.model(shape);
        History history = SmallHistory.of(seed, shape, OPERATIONS, 3);
        boolean expected = BruteForce.isSequential(history, model);
        LevelResult result =
                ConsistencyChecker.check(history, model, Budget.GENEROUS).get(0);
        assertEquals(expected ? Answer.YES : Answer.NO, result.answer(), () -> result + " of " + history);
    }

    @Property(tries = 3_000, seed = "32", shrinking = ShrinkingMode.OFF)
    void searchAloneGivesTheSameVerdict(@ForAll long seed, @ForAll("shapes") Shape shape) {
        Model<Object> model = SmallHistory.model(shape);
        History history = SmallHistory.of(seed, shape, OPERATIONS, 3);
        boolean expected = BruteForce.isSequential(history, model);
        LevelResult result = new SequentialSearch<>(history, model, Budget.GENEROUS, () -> false).check();
        assertEquals(expected ? Answer.YES : Answer.NO, result.answer(), () -> result + " of " + history);
        LevelResult hurried = new SequentialSearch<>(history, model, new Budget(seed & 7, 2), () -> false).check();
        assertTrue(hurried.answer() == Answer.UNKNOWN || hurried.answer() == result.answer());
    }

    @Tag("slow")
    @Property(tries = 6_000, seed = "33", shrinking = ShrinkingMode.OFF)
    void sessionGuaranteesMatchTheirDefinitions(@ForAll long seed, @ForAll("shapes") Shape shape) {
        Model<Object> model = SmallHistory.model(shape);
        History history = SmallHistory.of(seed, shape, OPERATIONS + 2, 3);
        SessionGuarantees sessions = new SessionGuarantees(history, model);
        for (ConsistencyLevel level : List.of(
                ConsistencyLevel.MONOTONIC_READS,
                ConsistencyLevel.READ_YOUR_WRITES,
                ConsistencyLevel.WRITES_FOLLOW_READS)) {
            LevelResult result = sessions.check(level);
            boolean expected = ByDefinition.keeps(level, history, model);
            if (result.answer() == Answer.UNKNOWN) {
                assertTrue(shape.hasCas() || shape.values() > 0, () -> result + " of " + history);
            } else {
                assertEquals(
                        expected ? Answer.YES : Answer.NO, result.answer(), () -> level + " " + result + " " + history);
            }
        }
    }

    @Property(tries = 2_000, seed = "34", shrinking = ShrinkingMode.OFF)
    void strongerGuaranteesImplyWeakerOnes(@ForAll long seed, @ForAll("shapes") Shape shape) {
        Model<Object> model = SmallHistory.model(shape);
        History history = SmallHistory.of(seed, shape, 14, 4);
        List<LevelResult> results = ConsistencyChecker.check(history, model, Budget.GENEROUS);
        if (new ReferenceChecker().check(history, model, Budget.GENEROUS).isLinearizable()) {
            assertEquals(Answer.YES, results.get(0).answer(), history::toString);
        }
        if (new SequentialSearch<>(history, model, Budget.GENEROUS, () -> false)
                        .check()
                        .answer()
                == Answer.YES) {
            results.forEach(result -> assertNotEquals(Answer.NO, result.answer(), () -> result + " of " + history));
        }
    }

    @Example
    void aProcessThatReadsBackwardsIsNamed() {
        History.Builder builder = History.builder();
        builder.ok(builder.invoke(0, "write", 4L), null);
        builder.ok(builder.invoke(0, "write", 5L), null);
        builder.ok(builder.invoke(3, "read", null), 5L);
        builder.ok(builder.invoke(3, "read", null), 4L);
        List<LevelResult> results = ConsistencyChecker.check(builder.build(), Models.register(), Budget.GENEROUS);
        assertEquals(
                "It violates monotonic reads: process 0 performed write 4 (#0) before its write 5 (#1);"
                        + " but process 3 saw 5 before its read → 4 (#3). It satisfies read your writes and writes"
                        + " follow reads.",
                ConsistencyChecker.summary(results));
    }

    @Example
    void staleReadByAnotherProcessIsSequentiallyConsistent() {
        History.Builder builder = History.builder();
        builder.ok(builder.invoke(0, "write", 4L), null);
        builder.ok(builder.invoke(0, "write", 5L), null);
        builder.ok(builder.invoke(3, "read", null), 4L);
        List<LevelResult> results = ConsistencyChecker.check(builder.build(), Models.register(), Budget.GENEROUS);
        assertEquals(
                "It is still sequentially consistent: one order explains all results if real time is"
                        + " ignored and only the order within each process counts.",
                ConsistencyChecker.summary(results));
    }

    @Example
    void aWriteThatItsOwnProcessDoesNotSeeIsNamed() {
        History.Builder builder = History.builder();
        builder.ok(builder.invoke(1, "write", 4L), null);
        builder.ok(builder.invoke(1, "read", null), null);
        List<LevelResult> results = ConsistencyChecker.check(builder.build(), Models.register(), Budget.GENEROUS);
        assertEquals(Answer.NO, results.get(2).answer());
        assertEquals(
                "It violates read your writes: nil was current only before write 4 (#0) by process"
                        + " 1; but process 1 performed write 4 (#0) before its read → nil (#1). It satisfies"
                        + " monotonic reads and writes follow reads.",
                ConsistencyChecker.summary(results));
    }

    @Example
    void sequencesOfManyOperationsAreDecided() {
        History.Builder builder = History.builder();
        for (long value = 1; value <= 5_000; value++) {
            builder.ok(builder.invoke(value % 5, "write", value), null);
            builder.ok(builder.invoke(10 + value % 3, "read", null), Math.max(1, value - 1));
        }
        History history = builder.build();
        List<LevelResult> results = ConsistencyChecker.check(history, Models.register(), new Budget(100_000, 100_000));
        results.forEach(result -> assertEquals(Answer.YES, result.answer(), result::toString));
    }

    /** The definitions of the session guarantees, checked exhaustively. */
    private static final class ByDefinition {
        private ByDefinition() {}

        /** Whether the values of each key can be ordered as the level requires. */
        static boolean keeps(ConsistencyLevel level, History history, Model<Object> model) {
            LinkedHashSet<Object> keys = new LinkedHashSet<>();
            history.operations().forEach(operation -> keys.add(model.partitionOf(operation)));
            return keys.stream().allMatch(key -> keeps(level, history, model, key));
        }

        private static boolean keeps(ConsistencyLevel level, History history, Model<Object> model, Object key) {
            List<Operation> operations = new ArrayList<>(history.operations());
            operations.removeIf(operation -> !model.partitionOf(operation).equals(key));
            LinkedHashSet<Object> values = new LinkedHashSet<>();
            for (Operation operation : operations) {
                Object produced = ValueModels.actionOf(operation).value();
                if (produced != null) {
                    values.add(produced);
                }
            }
            return someOrder(level, operations, new ArrayList<>(List.of(model.initial())), new ArrayList<>(values));
        }

        private static boolean someOrder(
                ConsistencyLevel level, List<Operation> operations, List<Object> order, List<Object> left) {
            if (left.isEmpty()) {
                return isKept(level, operations, order);
            }
            for (int i = 0; i < left.size(); i++) {
                List<Object> longer = new ArrayList<>(order);
                List<Object> fewer = new ArrayList<>(left);
                longer.add(fewer.remove(i));
                if (someOrder(level, operations, longer, fewer)) {
                    return true;
                }
            }
            return false;
        }

        private static boolean isKept(ConsistencyLevel level, List<Operation> operations, List<Object> order) {
            for (Operation earlier : operations) {
                for (Operation later : operations) {
                    boolean inSession =
                            earlier.isOk() && earlier.process() == later.process() && earlier.index() <= later.index();
                    if (inSession && !isKept(level, earlier, later, order)) {
                        return false;
                    }
                }
            }
            return true;
        }

        private static boolean isKept(ConsistencyLevel level, Operation earlier, Operation later, List<Object> order) {
            Object seen = seen(earlier);
            Object seenLater = seen(later);
            boolean same = earlier.index() == later.index();
            int wrote = order.indexOf(ValueModels.actionOf(earlier).value());
            int writes = order.indexOf(ValueModels.actionOf(later).value());
            if (seen != null && !order.contains(seen)) {
                return false;
            }
            boolean kept = same || wrote < 0 || writes < 0 || wrote < writes;
            kept &= seen == null || writes < 0 || order.indexOf(seen) < writes;
            if (level == ConsistencyLevel.MONOTONIC_READS && seen != null && seenLater != null) {
                kept &= order.indexOf(seen) <= order.indexOf(seenLater);
            }
            if (level == ConsistencyLevel.READ_YOUR_WRITES && !same && wrote >= 0 && seenLater != null) {
                kept &= wrote <= order.indexOf(seenLater);
            }
            return kept;
        }

        private static Object seen(Operation operation) {
            RegisterAction action = ValueModels.actionOf(operation);
            return operation.isOk() && action.kind() != RegisterAction.Kind.DIFFERS ? action.expected() : null;
        }
    }

    @Example
    void checkThatExceedsTheMemoryLimitIsUnknown() {
        History.Builder builder = History.builder();
        for (long i = 0; i < 300; i++) {
            builder.ok(builder.invoke(0, "enqueue", i), null);
        }
        History history = builder.build();
        Budget enoughToBegin = Budget.GENEROUS.withMemoryMaxBytes(SequentialSearch.memoryBytes(300) + 30_000);
        for (Budget little : List.of(enoughToBegin, Budget.GENEROUS.withMemoryMaxBytes(1_000))) {
            LevelResult result = ConsistencyChecker.check(history, Models.fifoQueue(), little)
                    .get(0);
            assertEquals(Answer.UNKNOWN, result.answer());
            assertEquals(ConsistencyChecker.NO_MEMORY, result.sentence());
        }
        assertEquals(
                Answer.YES,
                ConsistencyChecker.check(history, Models.fifoQueue(), Budget.GENEROUS)
                        .get(0)
                        .answer());
        History.Builder register = History.builder();
        register.ok(register.invoke(0, "write", 1L), null);
        for (LevelResult result : ConsistencyChecker.check(
                register.build(), Models.register(), Budget.GENEROUS.withMemoryMaxBytes(100))) {
            assertEquals(Answer.UNKNOWN, result.answer());
        }
    }
}
