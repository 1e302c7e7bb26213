package dev.seaworthy.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.explain.Explainer;
import dev.seaworthy.checker.explain.Explanation;
import dev.seaworthy.checker.model.Models;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/** Compares the algorithms for Jepsen's workloads with the definition. */
class WorkloadDifferentialTest {
    @Provide
    Arbitrary<String> workloads() {
        return Arbitraries.of("set", "list-append", "rw-register", "counter", "bank", "fifo-queue");
    }

    @Property(tries = 600, seed = "5", shrinking = ShrinkingMode.OFF)
    void fewVerdictsAgreeWithTheDefinition(@ForAll("workloads") String workload, @ForAll long seed) {
        compare(workload, seed);
    }

    @Tag("release")
    @Tag("slow")
    @Property(tries = 60_000, seed = "6", shrinking = ShrinkingMode.OFF)
    void manyVerdictsAgreeWithTheDefinition(@ForAll("workloads") String workload, @ForAll long seed) {
        Statistics.collect(compare(workload, seed));
        Statistics.coverage(cases ->
                List.of(true, false).forEach(it -> cases.check(it).percentage(p -> p > 25)));
    }

    @Tag("slow")
    @Property(tries = 30, seed = "7", shrinking = ShrinkingMode.OFF)
    void longHistoriesOfACorrectStoreAreLinearizable(@ForAll("workloads") String workload, @ForAll long seed) {
        History history = WorkloadHistory.of(workload, seed, 1_000, 10, 2, 0);
        CheckResult result = new Checker().check(history, Models.named(workload).orElseThrow(), Budget.GENEROUS);
        assertEquals(Verdict.LINEARIZABLE, result.verdict(), result::toString);
    }

    @Tag("slow")
    @Tag("release")
    @Property(tries = 6, seed = "8", shrinking = ShrinkingMode.OFF)
    void longBanksWithTimeoutsAreDecided(@ForAll long seed) {
        History history = WorkloadHistory.of("bank", seed, 5_000, 10, 3, 0);
        CheckResult result = new Checker().check(history, Models.bank(), new Budget(2_000_000, 2_000_000));
        assertEquals(Verdict.LINEARIZABLE, result.verdict(), result::toString);
    }

    private static boolean compare(String workload, long seed) {
        History recorded = WorkloadHistory.of(workload, seed, 7, 3, 15, 20 + (int) (seed >>> 8 & 1));
        History history = (seed >>> 9 & 3) == 0 ? recorded.withoutRealTime() : recorded;
        Model<?> model = workload.equals("bank") && (seed >>> 11 & 1) == 0
                ? Models.withInitialValue(workload, history, List.of(0L, 0L))
                : Models.named(workload).orElseThrow();
        // Drains can have too many steps for the definition.
        boolean expected = history.size() > 9
                ? new ReferenceChecker().check(history, model, Budget.GENEROUS).isLinearizable()
                : BruteForce.isLinearizable(history, model);

        CheckResult result = new Checker().check(history, model, Budget.GENEROUS);

        assertEquals(expected ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE, result.verdict(), history::toString);
        if (expected) {
            List<Operation> order = result.linearization().orElseThrow().operations();
            assertTrue(BruteForce.explains(order, history, model), history::toString);
        } else {
            checkProof(history, model, result);
        }
        if (workload.equals("set") || workload.equals("list-append")) {
            assertEquals(0, result.visited(), history::toString);
        }
        return expected;
    }

    private static void checkProof(History history, Model<?> model, CheckResult result) {
        Explanation explanation = new Explainer().explain(history, model, result, Budget.GENEROUS);
        assertTrue(explanation.prefix().isShortest(), history::toString);
        List<Dependency> cycle = explanation.anomaly().map(Anomaly::cycle).orElse(List.of());
        for (int i = 0; i < cycle.size(); i++) {
            Dependency step = cycle.get(i);
            assertEquals(step.after(), cycle.get((i + 1) % cycle.size()).before(), history::toString);
            assertEquals(
                    history.operation(step.after().index()).input(),
                    step.after().input());
            assertTrue(step.kind() != Dependency.Kind.REALTIME || step.before().precedes(step.after()));
        }
        if (result.algorithm().equals(QueueDecider.NAME)) {
            History part =
                    RenumberedHistory.history(result.conflict().orElseThrow().operations());
            assertFalse(
                    new ReferenceChecker().check(part, model, Budget.GENEROUS).isLinearizable(), history::toString);
        }
    }
}
