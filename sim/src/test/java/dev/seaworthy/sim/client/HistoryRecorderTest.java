package dev.seaworthy.sim.client;

import static dev.seaworthy.sim.client.ScriptedWorld.held;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.LinearizabilityChecker;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.WitnessChecker;
import dev.seaworthy.sim.client.ScriptedWorld.Status;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.kernel.KeyedRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryRecorderTest {
    private static final long SESSION = 7;

    private final List<String> violations = new ArrayList<>();
    private HistoryRecorder history = recorder(Budget.SMALL);
    private long index;
    private long operations;

    @Test
    void historyThatFollowsTheLogIsExplainedByIt() {
        put("a");
        put("b");
        get("b", index);
        cas("b", "c", Status.OK, "b");
        delete("c");
        get(null, index);
        HistoryVerdict judgement = history.checkHistory();
        assertEquals(Verdict.LINEARIZABLE, judgement.verdict());
        assertEquals(WitnessChecker.NAME, judgement.algorithm());
        assertEquals(6, judgement.operations());
        assertEquals(0, judgement.unknownOperations());
        assertEquals(List.of(), violations);
    }

    @Test
    void staleReadIsFound() {
        put("a");
        put("b");
        get("a", 1);
        assertNotLinearizable();
    }

    @Test
    void lostWriteIsFound() {
        put("a");
        put("b");
        get("b", 2);
        get("a", 2);
        assertNotLinearizable();
    }

    @Test
    void casExecutedTwiceIsFound() {
        put("a");
        StoreOperation cas = operation(StoreOperationKind.CAS, "b", "a");
        int recorded = history.invoked(0, cas);
        executed(cas);
        put("a");
        history.answered(recorded, ScriptedWorld.reply(cas, held(Status.MISMATCH, "b")), index);
        assertNotLinearizable();
    }

    @Test
    void writeOfUnknownOutcomeMayTakeEffectLate() {
        StoreOperation lost = operation(StoreOperationKind.PUT, "late", null);
        history.unknown(history.invoked(1, lost));
        put("a");
        get("a", index);
        executed(lost);
        get("late", index);
        HistoryVerdict judgement = history.checkHistory();
        assertEquals(Verdict.LINEARIZABLE, judgement.verdict());
        assertEquals(WitnessChecker.NAME, judgement.algorithm());
        assertEquals(1, judgement.unknownOperations());
    }

    @Test
    void writeOfUnknownOutcomeMayNeverTakeEffect() {
        history.unknown(history.invoked(1, operation(StoreOperationKind.PUT, "never", null)));
        put("a");
        get("a", index);
        assertEquals(Verdict.LINEARIZABLE, history.checkHistory().verdict());
    }

    @Test
    void failedWriteThatTookEffectIsFound() {
        put("a");
        StoreOperation refused = operation(StoreOperationKind.PUT, "refused", null);
        history.failed(history.invoked(0, refused));
        executed(refused);
        get("refused", index);
        assertNotLinearizable();
    }

    @Test
    void wrongWitnessIsNoViolationIfAnotherOrderExplainsTheHistory() {
        put("a");
        get("a", 7);
        put("b");
        HistoryVerdict judgement = history.checkHistory();
        assertEquals(Verdict.LINEARIZABLE, judgement.verdict());
        assertEquals(Checker.JUST_IN_TIME.name(), judgement.algorithm());
    }

    @Test
    void undecidedIsNoPass() {
        history = recorder(new Budget(0, 0));
        put("a");
        get("a", 7);
        put("b");
        HistoryVerdict judgement = history.checkHistory();
        assertEquals(Verdict.UNKNOWN, judgement.verdict());
        assertTrue(judgement.explanation().length() > 0);
        assertEquals(List.of(), violations);
    }

    @Test
    void operationThatNeverEndedIsOfUnknownOutcome() {
        history.invoked(1, operation(StoreOperationKind.GET, null, null));
        put("a");
        HistoryVerdict judgement = history.checkHistory();
        assertEquals(Verdict.LINEARIZABLE, judgement.verdict());
        assertEquals(1, judgement.unknownOperations());
    }

    @Test
    void disagreementOfWitnessAndSearchIsReported() {
        history = new HistoryRecorder(specification(), new Accuser(), true, Budget.SMALL, this::note);
        put("a");
        assertEquals(Verdict.LINEARIZABLE, history.checkHistory().verdict());
        assertEquals(
                List.of(
                        "CheckersAgree: the order of the log explains the history, but the search found a conflict: it is wrong"),
                violations);
    }

    @Test
    void historyOutsideTheSampleIsNotSearchedIfItsWitnessHolds() {
        history = new HistoryRecorder(specification(), new Accuser(), false, Budget.SMALL, this::note);
        put("a");
        assertEquals(Verdict.LINEARIZABLE, history.checkHistory().verdict());
        assertEquals(List.of(), violations);
    }

    @Test
    void someRunsOutOfHundredAreSearchedInAnyCase() {
        int searched = 0;
        for (long seed = 0; seed < 1_000; seed++) {
            history = new HistoryRecorder(specification(), new KeyedRandom(seed), Budget.SMALL, this::note);
            searched += history.isSearchedInAnyCase() ? 1 : 0;
        }
        assertTrue(searched > 5 && searched < 50, searched + " of 1000");
    }

    /** A checker that rejects every history. */
    private static final class Accuser implements LinearizabilityChecker {
        @Override
        public String name() {
            return "accuser";
        }

        @Override
        public <S> CheckResult check(History history, Model<S> model, Budget budget) {
            return new CheckResult(
                    Verdict.NOT_LINEARIZABLE,
                    history.size(),
                    name(),
                    0,
                    Optional.empty(),
                    Optional.of(new Conflict("", history.operations().subList(0, 1), "it is wrong")),
                    Optional.empty());
        }
    }

    private void put(String value) {
        StoreOperation put = operation(StoreOperationKind.PUT, value, null);
        int recorded = history.invoked(0, put);
        executed(put);
        history.answered(recorded, ScriptedWorld.reply(put, held(Status.OK, null)), index);
    }

    private void cas(String expected, String value, Status status, String before) {
        StoreOperation cas = operation(StoreOperationKind.CAS, value, expected);
        int recorded = history.invoked(0, cas);
        executed(cas);
        history.answered(recorded, ScriptedWorld.reply(cas, held(status, before)), index);
    }

    private void delete(String removed) {
        StoreOperation delete = operation(StoreOperationKind.DELETE, null, null);
        int recorded = history.invoked(0, delete);
        executed(delete);
        history.answered(recorded, ScriptedWorld.reply(delete, held(Status.OK, removed)), index);
    }

    @Test
    void executedCommandOfAnUnissuedSessionIsReported() {
        history.executed(4, SESSION, 1);
        assertEquals(
                List.of("ValidAnswer: a command of session 7 was executed, which was never given to a client"),
                violations);
    }

    private void get(String seen, long appliedIndex) {
        StoreOperation get = operation(StoreOperationKind.GET, null, null);
        int recorded = history.invoked(0, get);
        history.answered(
                recorded,
                ScriptedWorld.reply(get, held(seen == null ? Status.NOT_FOUND : Status.OK, seen)),
                appliedIndex);
    }

    private StoreOperation operation(StoreOperationKind kind, String value, String expected) {
        return new StoreOperation(1, operations++, kind, "k0", value, expected, 0, null);
    }

    private void executed(StoreOperation operation) {
        history.opened(SESSION, 1);
        history.executed(++index, SESSION, operation.number() + 1);
    }

    private void assertNotLinearizable() {
        HistoryVerdict judgement = history.checkHistory();
        assertEquals(Verdict.NOT_LINEARIZABLE, judgement.verdict());
        assertEquals(List.of("Linearizability: " + judgement.explanation()), violations);
    }

    private HistoryRecorder recorder(Budget budget) {
        return new HistoryRecorder(specification(), new KeyedRandom(1), budget, this::note);
    }

    private Specification specification() {
        return new LogReplay(this::note);
    }

    /** Ignores wrong answers of the store, because these tests replay no commands. */
    private void note(Violated found) {
        if (!found.property().equals(LogReplay.AS_SPECIFIED)) {
            violations.add(found.property() + ": " + found.story());
        }
    }
}
