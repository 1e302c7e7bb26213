package dev.seaworthy.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.model.Models;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;

/** Compares the check of each isolation level with its definition. */
class IsolationDifferentialTest {
    private static final List<IsolationLevel> LEVELS = List.of(IsolationLevel.values());

    @Property(tries = 300, seed = "8", shrinking = ShrinkingMode.OFF)
    void fewVerdictsAgreeWithTheDefinitions(@ForAll boolean hasLists, @ForAll long seed) {
        compare(hasLists, seed);
    }

    @Tag("release")
    @Tag("slow")
    @Property(tries = 12_000, seed = "9", shrinking = ShrinkingMode.OFF)
    void manyVerdictsAgreeWithTheDefinitions(@ForAll boolean hasLists, @ForAll long seed) {
        Statistics.collect(compare(hasLists, seed));
        Statistics.coverage(cases -> IntStream.rangeClosed(0, LEVELS.size())
                .forEach(held -> cases.check(held).percentage(p -> p > 0.5)));
    }

    /** Returns how many levels hold. */
    private static int compare(boolean hasLists, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int kept = random.nextInt(-1, LEVELS.size() - 1);
        History history = new IsolationHistory(hasLists, kept < 0 ? null : LEVELS.get(kept), 4, seed)
                .run(random.nextInt(3, 8), 3, random.nextInt(2, 4), 10);
        List<IsolationLevel> held = LEVELS.stream()
                .filter(it -> new IsolationDefinitions(it).holds(history))
                .toList();
        for (IsolationLevel level : LEVELS) {
            IsolationResult found = check(hasLists, history, level);

            Supplier<String> story = () -> level + " " + found + " " + history;
            assertEquals(
                    held.contains(level) ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE,
                    found.checkResult().verdict(),
                    story);
            for (AnomalyCount count : found.anomalies()) {
                assertFalse(held.contains(count.violatedLevel()), story);
                List<Dependency> cycle = count.example().cycle();
                assertEquals(
                        cycle.size(),
                        cycle.stream().map(Dependency::before).distinct().count(),
                        story);
            }
        }
        return held.size();
    }

    private static IsolationResult check(boolean hasLists, History history, IsolationLevel level) {
        Model<?> model =
                Models.named(hasLists ? "list-append" : "rw-register", history).orElseThrow();
        return new IsolationChecker().check(history, model, level, Budget.GENEROUS);
    }

    @Example
    void searchThatUsesUpItsBudgetIsNoPass() {
        History history = new IsolationHistory(false, IsolationLevel.SNAPSHOT_ISOLATION, 10, 1).run(300, 10, 8, 2);

        IsolationResult found = new IsolationChecker()
                .check(history, Models.multiRegister(null), IsolationLevel.SNAPSHOT_ISOLATION, new Budget(0, 0));

        assertEquals(Verdict.UNKNOWN, found.checkResult().verdict());
        assertTrue(found.checkResult().reason().orElseThrow().endsWith("no anomaly that snapshot-isolation forbids"));
    }

    @Tag("slow")
    @Property(tries = 24, seed = "10", shrinking = ShrinkingMode.OFF)
    void longHistoriesHaveTheLevelOfTheirStoreAndNotTheNext(
            @ForAll boolean hasLists, @ForAll @IntRange(max = 3) int kept, @ForAll long seed) {
        IsolationLevel level = LEVELS.get(kept);
        History history = new IsolationHistory(hasLists, level, 10, seed).run(hasLists ? 5_000 : 20_000, 10, 8, 2);

        IsolationResult found = check(hasLists, history, level);

        assertTrue(found.holds(), () -> found.checkResult().toString());
        assertEquals(
                Verdict.NOT_LINEARIZABLE,
                check(hasLists, history, LEVELS.get(kept + 1)).checkResult().verdict());
    }
}
