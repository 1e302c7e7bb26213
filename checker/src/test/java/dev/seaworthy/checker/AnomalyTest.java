package dev.seaworthy.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.edn.EdnHistoryReader;
import dev.seaworthy.checker.explain.Explainer;
import dev.seaworthy.checker.explain.Explanation;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.checker.model.QueueDrains;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Histories are written as operations {@code function argument > answer}. Those joined by {@code &} overlap, and a
 * semicolon waits for them. The answers {@code fail} and {@code info} are outcomes.
 */
class AnomalyTest {
    private static History history(String text) {
        History.Builder builder = History.builder();
        for (String group : text.split(";", -1)) {
            List<Runnable> completions = new ArrayList<>();
            for (String operation : group.split("&", -1)) {
                String[] sides = operation.strip().split(" > ", -1);
                String[] call = sides[0].startsWith("[") ? new String[] {"txn", sides[0]} : sides[0].split(" ", 2);
                Object input = call.length == 1 ? null : EdnHistoryReader.parseValue("input", call[1]);
                int index = builder.invoke(builder.size(), call[0], input);
                String answer = sides.length == 1 ? call[call.length - 1] : sides[1];
                if (answer.equals("fail")) {
                    completions.add(() -> builder.fail(index));
                } else if (!answer.equals("info")) {
                    completions.add(() -> builder.ok(index, EdnHistoryReader.parseValue("answer", answer)));
                }
            }
            completions.forEach(Runnable::run);
        }
        return QueueDrains.split(builder.build());
    }

    private static CheckResult check(String model, History history) {
        return new Checker().check(history, Models.named(model, history).orElseThrow(), Budget.GENEROUS);
    }

    private static Explanation explain(String model, String text) {
        History history = history(text);
        return new Explainer()
                .explain(history, Models.named(model, history).orElseThrow(), check(model, history), Budget.GENEROUS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            list-append | G0 | [[:append 1 1] [:append 2 1]] & [[:append 1 2] [:append 2 2]]; \
                [[:r 1 [1 2]] [:r 2 [2 1]]]
            list-append | G0-realtime | [[:append 1 1]]; [[:append 1 2]]; [[:r 1 [2 1]]]
            list-append | G1a (aborted read) | [[:append 1 1]] > fail; [[:r 1 [1]]]
            list-append | G1b (intermediate read) | [[:r 1 [1]]] & [[:append 1 1] [:append 1 2]]
            list-append | G1c | [[:append 1 1] [:r 2 [1]]] & [[:append 2 1] [:r 1 [1]]]
            list-append | G-single | [[:append 1 1] [:append 2 1]] & [[:r 1 nil] [:r 2 [1]]]
            list-append | G-single-realtime | [[:append 1 1]]; [[:r 1 []]]
            list-append | G2-item | [[:r 1 nil] [:append 2 1]] & [[:r 2 nil] [:append 1 1]]
            list-append | G-nonadjacent | [[:append 1 1]] & [[:append 2 1]] & [[:r 1 [1]] [:r 2 nil]] \
                & [[:r 1 nil] [:r 2 [1]]]
            list-append | P4 (lost update) | [[:r 1 nil] [:append 1 1]] & [[:r 1 nil] [:append 1 2]]
            list-append | incompatible order | [[:append 1 1]] & [[:append 1 2]] & [[:r 1 [1]]] & [[:r 1 [2]]]
            list-append | duplicate element | [[:append 1 1]]; [[:r 1 [1 1]]]
            list-append | garbage read | [[:r 1 [7]]]
            list-append | future read | [[:r 1 [1]] [:append 1 1]]
            list-append | internal inconsistency | [[:append 1 1] [:r 1 nil]]
            list-append | non-repeatable read | [[:append 1 1]] & [[:r 1 nil] [:r 1 [1]]]
            rw-register | G-single-realtime | [[:w 1 1]]; [[:w 1 2]]; [[:r 1 1]]
            rw-register | G-single-realtime | [[:w 1 1]]; [[:w 1 2] [:w 2 2]] & [[:r 2 2] [:r 1 1]]
            rw-register | G2-item | [[:r 1 nil] [:w 2 1]] & [[:r 2 nil] [:w 1 1]]
            rw-register | P4 (lost update) | [[:w 1 1]]; [[:r 1 1] [:w 1 2]] & [[:r 1 1] [:w 1 3]]
            rw-register | G1b (intermediate read) | [[:w 1 1] [:w 1 2]]; [[:r 1 1]]
            set | lost element | add 1; add 2; read > #{2}
            set | stale read | add 1 > info; read > #{1}; read > #{}
            set | incompatible reads | add 1 & add 2 & read > #{1} & read > #{2}
            set | element read before its add | add 1 > info; add 2 > info; read > #{1 3} & read > #{1}; add 3
            set | G1a (aborted read) | add 1 > fail; read > #{1}
            unordered-queue | lost element | enqueue 1; enqueue 2; dequeue > info; drain > []
            unordered-queue | duplicate delivery | enqueue 1; dequeue > 1; dequeue > 1
            unordered-queue | stale read | enqueue 1; dequeue > nil; dequeue > 1
            unordered-queue | G1a (aborted read) | enqueue 1 > fail; dequeue > 1
            unique-ids | duplicate id | generate > 1; generate > 1
            counter | read out of bounds | add 2; add 1 > info; read > 1
            counter | read out of bounds | add 2 > info; add -1 > info; read > 2; read > 0
            counter | stale read | add 2 > info; read > 2; read > 0
            bank | wrong total | read > {0 5, 1 5}; read > {0 5, 1 4}
            bank | read out of bounds | read > {0 5, 1 5}; transfer {:from 0 :to 1 :amount 2}; read > {0 5, 1 5}
            """)
    void anomalyHasItsUsualName(String model, String name, String text) {
        Anomaly anomaly =
                check(model, history(text)).conflict().orElseThrow().anomaly().orElseThrow();

        assertEquals(name, anomaly.name());
        assertTrue(anomaly.meaning().isPresent());
    }

    /** Both readers have seen both writers, and each has another value of key 1. */
    @Test
    void versionsWithoutAValidOrderAreAnAnomalyAlthoughNoDependenciesFormACycle() {
        History history =
                history("[[:w 1 1] [:w 3 1]] & [[:w 1 2] [:w 4 1]] & [[:r 1 1] [:r 4 1]] & [[:r 1 2] [:r 3 1]]");
        Model<?> model = Models.multiRegister(null);

        IsolationResult found =
                new IsolationChecker().check(history, model, IsolationLevel.SERIALIZABLE, Budget.GENEROUS);

        assertEquals(
                "In whichever order the writes of #0, #1, #2, #3 took effect, the dependencies form a cycle that"
                        + " serializable forbids.",
                found.anomalies().get(0).example().sentence());
        assertEquals(Optional.of(IsolationLevel.SNAPSHOT_ISOLATION), found.strongestPossible());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fifo-queue | true | enqueue 1; enqueue 2; enqueue 3; drain > [1 3] & drain > [2]
            fifo-queue | false | enqueue 1; enqueue 2; drain > [2 1]
            fifo-queue | false | enqueue 1; enqueue 2; drain > [1]
            fifo-queue | true | enqueue 1; enqueue 2; enqueue 3; drain > info; drain > [3]
            unique-ids | true | generate > 1 & generate > info; generate > 2
            unique-ids | false | generate > 1; generate > 2; generate > 1
            versioned-register | true | write [nil 4] > info; cas [nil [4 5]] > [2 [4 5]]; read [nil nil] > [2 5]
            versioned-register | false | write [nil 4] > [1 4]; write [nil 4] > [2 4]; read [nil nil] > [1 4]
            versioned-register | false | write [nil 4] > [1 4]; read [nil nil] > [nil nil]
            versioned-register | false | write [nil 4] > [1 4]; cas [nil [3 5]] > [2 [3 5]]
            bank | true | transfer {:from 0 :to 1 :amount 2} > info; read > {0 5, 1 5}; read > {0 3, 1 7}
            """)
    void modelGivesItsVerdict(String model, boolean isLinearizable, String text) {
        assertEquals(
                isLinearizable ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE,
                check(model, history(text)).verdict());
    }

    @Test
    void staleReadIsSerializableButWriteSkewIsNot() {
        History stale = history("[[:append 1 1]]; [[:r 1 []]]");
        History skew = history("[[:r 1 nil] [:append 2 1]]; [[:r 2 nil] [:append 1 1]]");

        assertEquals(
                Verdict.LINEARIZABLE,
                check("list-append", stale.withoutRealTime()).verdict());
        assertEquals(
                Verdict.NOT_LINEARIZABLE,
                check("list-append", skew.withoutRealTime()).verdict());
    }

    @Test
    void explanationHasTheEarliestCycleWithTheNumbersOfTheHistory() {
        String text = explain(
                        "list-append",
                        "[[:append 9 9]] > fail; [[:append 1 1]]; [[:r 2 nil]]; [[:r 1 []]]; [[:r 2 [5]]]")
                .toText();

        assertTrue(text.startsWith("""
                Anomaly: G-single-realtime
                Each operation must precede the next, in a cycle:
                """), text);
        assertTrue(text.contains("#3 → #1 (rw): #3 read key 1 without 1, which #1 appended."), text);
        assertTrue(text.contains("The history stops being linearizable when #3 completes."), text);
    }

    @Test
    void valueThatIsWrittenLaterIsNotCalledGarbage() {
        assertEquals(
                "Anomaly: G1c-realtime",
                explain("list-append", "[[:r 1 [5]]]; [[:append 1 5]]").title());
    }

    @Test
    void explanationIsOfThePartitionThatFailsFirst() {
        String text = explain("unique-ids", "generate > 1; generate > 2; generate > 3; generate > 2; generate > 1")
                .toText();

        assertTrue(text.contains("stops being linearizable when #3 completes"), text);
        assertTrue(text.contains("2 of the 3 partitions have a violation"), text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cas-register | write 1; write 42 > fail; read > 42
            cas-register | write 1; write 2 > fail; write 3; write 1 > fail; read > 1
            fifo-queue | enqueue 7 > fail; enqueue 8 > fail; enqueue 9 > fail; dequeue > 8
            counter | add 1; add 5 > fail; read > 6
            """)
    void explanationNamesTheFailedOperationWhoseEffectWasSeen(String model, String text) {
        int failed = text.contains("write 3") ? 3 : 1;
        String sentence = explain(model, text).sentence();
        assertTrue(sentence.contains("If #" + failed + " timed out, record it as :info"), sentence);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cas-register | write 1; cas [5 2] > fail; read > 2
            list-append | [[:r 1 [1]]]; [[:append 1 1]] > fail
            set | read > #{1}; add 1 > fail
            """)
    void timeoutIsNotSuggestedIfItWouldExplainNothing(String model, String text) {
        String all = explain(model, text).toText()
                + check(model, history(text)).conflict().orElseThrow().sentence();
        assertFalse(all.contains("timed out"), all);
    }

    @Test
    void undecidedHistorySaysWhichChecksPassed() {
        History history = history("add 1 & add 2 & read > 2; read > 3");

        CheckResult result = new Checker().check(history, Models.counter(), new Budget(0, 0));

        assertEquals(Verdict.UNKNOWN, result.verdict());
        assertTrue(result.reason().orElseThrow().endsWith("each read is within the bounds that the adds allow"));
    }
}
