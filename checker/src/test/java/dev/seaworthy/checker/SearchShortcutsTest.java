package dev.seaworthy.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.model.Models;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the search with shortcuts, in every part of its result, with the plain search after a check of origins. */
class SearchShortcutsTest {
    private static final int HISTORIES = 1_000;
    private static final List<Budget> BUDGETS = List.of(
            new Budget(5_000, 5_000),
            new Budget(0, 0),
            new Budget(5, 2),
            new Budget(500, 500, 1_000),
            new Budget(500, 500, 8_000),
            new Budget(500, 500, 16_000));

    @Tag("slow")
    @Test
    void shortcutsChangeNoResultUnderAnyLimit() {
        List<String> languages = new ArrayList<>(RandomHistory.OTHERS);
        languages.addAll(RandomHistory.LANGUAGES);
        for (String language : languages) {
            for (int seed = 0; seed < HISTORIES; seed++) {
                History history = new RandomHistory(seed, language, 1 + seed % 23, 1 + seed % 3, seed % 2 == 0).history;
                Model<?> model = Models.named(language, history).orElseThrow();
                BUDGETS.forEach(budget -> compare(history, model, budget, false));
                compare(history, model, Budget.SMALL, true);
            }
        }
    }

    @Test
    void longSequentialHistoryObeysTheLimits() {
        History.Builder history = History.builder();
        for (int i = 0; i < 1_100; i++) {
            history.ok(history.invoke(0, "append", "k", "v"), null);
        }
        History whole = history.build();
        Model<?> model = Models.keyValue();
        assertEquals(
                Verdict.LINEARIZABLE, compare(whole, model, Budget.SMALL, false).verdict());
        assertEquals(Verdict.UNKNOWN, compare(whole, model, Budget.SMALL, true).verdict());
        assertEquals(
                Verdict.UNKNOWN,
                compare(whole, model, Budget.SMALL.withMemoryMaxBytes(1 << 20), false)
                        .verdict());
    }

    @Test
    void searchContinuesAfterTheCheckOfOrigins() {
        History.Builder history = History.builder();
        for (int i = 0; i < 7; i++) {
            history.invoke(i, "append", "k", Integer.toString(i));
        }
        for (int i = 0; i < 7; i++) {
            history.ok(i, null);
        }
        history.ok(history.invoke(0, "get", "k", null), "6543210");
        CheckResult result = compare(history.build(), Models.keyValue(), Budget.SMALL, false);
        assertTrue(result.isLinearizable() && result.visited() > 1_000, result::toString);
    }

    private static CheckResult compare(History history, Model<?> model, Budget budget, boolean isOver) {
        CheckResult plain = checker(isOver, new OriginDecider(), new JustInTimeDecider("search"))
                .check(history, model, budget);
        CheckResult fast =
                checker(isOver, new JustInTimeDecider("search", true)).check(history, model, budget);
        assertEquals(partsOf(plain), partsOf(fast), () -> budget + " " + history);
        return fast;
    }

    private static LinearizabilityChecker checker(boolean isOver, PartitionDecider... deciders) {
        return new PartitionedChecker("test", List.of(deciders), Workers.CALLER, () -> isOver);
    }

    private static List<Object> partsOf(CheckResult result) {
        return List.of(
                result.toString(),
                result.algorithm(),
                result.visited(),
                result.conflict(),
                result.linearization().map(Linearization::operations));
    }
}
