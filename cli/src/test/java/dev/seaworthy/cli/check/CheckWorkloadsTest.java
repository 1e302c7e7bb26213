package dev.seaworthy.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the command chooses a model, and what it says about files that it cannot read. */
class CheckWorkloadsTest {
    @TempDir
    private Path folder;

    /** A number that only grows. */
    public static final class Clock implements Model<Long> {
        @Override
        public String name() {
            return "clock";
        }

        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public Long step(Long state, Operation operation) {
            return (Long) operation.output() >= state ? (Long) operation.output() : null;
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return !operation.isOk();
        }
    }

    /** Fails only when a report needs an operation in words. */
    public static final class Undescribed implements Model<Long> {
        @Override
        public String name() {
            return "undescribed";
        }

        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public Long step(Long state, Operation operation) {
            return state;
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return true;
        }

        @Override
        public String describe(Operation operation) {
            throw new UnsupportedOperationException("not yet");
        }
    }

    private static String call(String function, String input, String output) {
        return "{:process 0 :type :invoke :f :%1$s :value %2$s}\n{:process 0 :type :ok :f :%1$s :value %3$s}\n"
                .formatted(function, input, output);
    }

    private Shell.Outcome check(String history, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("history.edn"), history);
        return Shell.run(Stream.concat(Stream.of("check", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            list-append        | txn      | [[:append 1 2] [:r 1 nil]]  | [[:append 1 2] [:r 1 [2]]]
            multi-register     | read     | [[:r 1 nil]]                | [[:r 1 nil]]
            multi-register     | read     | [7 [[:r 1 nil]]]            | [7 [[:r 1 nil]]]
            list-append        | txn      | [7 [[:append 1 2]]]         | [7 [[:append 1 2]]]
            list-append        | txn      | [[:r 1 nil]]                | [[:r 1 []]]
            bank               | transfer | {:from 0 :to 1 :amount 2}   | {:from 0 :to 1 :amount 2}
            unique-ids         | generate | nil                         | 7
            fifo-queue         | drain    | nil                         | []
            versioned-register | read     | [nil nil]                   | [0 nil]
            versioned-register | read     | [3 [nil nil]]               | [3 [nil nil]]
            """)
    void workloadIsRecognized(String model, String function, String input, String output) throws IOException {
        assertEquals(
                model,
                check(call(function, input, output), "--json")
                        .expect(0)
                        .json()
                        .get("model")
                        .asText());
    }

    @Test
    void balancesInAVectorAreNotTakenForAMap() throws IOException {
        String transfer = "{:from 0 :to 1 :amount 3}";
        String history =
                call("read", "nil", "[10 10]") + call("transfer", transfer, transfer) + call("read", "nil", "[7 13]");

        assertRefused("as a map", check(history));
    }

    @Test
    void readsWithoutAnAnswerDoNotMakeASetACounter() throws IOException {
        String unanswered = call("read", "nil", "nil").replace(":ok", ":fail");

        assertRefused("--model", check(call("add", "1", "1") + call("add", "2", "2") + unanswered + unanswered));
    }

    @Test
    void transactionsNeedNoFunctionAndMayBeOnlySerializable() throws IOException {
        String stale = (call("txn", "[[:append 1 2]]", "[[:append 1 2]]") + call("txn", "[[:r 1 nil]]", "[[:r 1 nil]]"))
                .replace(":f :txn", "");

        JsonNode strict = check(stale, "--json").expect(1).json();

        assertEquals("G-single-realtime", strict.at("/explanation/anomaly").asText());
        assertEquals(2, strict.at("/explanation/cycle").size());
        assertTrue(check(stale, "--serializable").expect(0).out().startsWith("SERIALIZABLE: 2 operations"));
    }

    @Test
    void violationOfSerializabilityHasTheRecordedPositions() throws IOException {
        String skew = call("txn", "[[:r 1 nil] [:append 2 1]]", "[[:r 1 nil] [:append 2 1]]")
                + call("txn", "[[:r 2 nil] [:append 1 1]]", "[[:r 2 nil] [:append 1 1]]");

        String out = check(
                        skew,
                        "--serializable",
                        "--html",
                        folder.resolve("page.html").toString())
                .expect(1)
                .out();

        assertTrue(out.startsWith("NOT SERIALIZABLE") && out.contains("G2-item") && out.contains("0..1"), out);
        assertFalse(out.contains("linearizable"), out);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cas-register | read | nil | 5 | 5
            counter | read | nil | 5 | 5
            kv | get | nil | "five" | "five"
            rw-register | txn | [[:r 1 nil]] | [[:r 1 5]] | 5
            """)
    void initialValueCanBeGiven(String model, String function, String input, String output, String initial)
            throws IOException {
        String history = call(function, input, output).replace(":f :get", ":key 1, :f :get");

        check(history, "--model", model).expect(1);
        check(history, "--model", model, "--initial", initial).expect(0);
    }

    @Test
    void initialValueThatDoesNotFitIsRefused() throws IOException {
        String read = call("read", "nil", "5");
        assertRefused("is a whole number", check(read, "--model", "counter", "--initial", ":five"));
        assertRefused("give it in EDN", check(read, "--initial", "five"));
        assertRefused("has no initial value", check(call("generate", "nil", "5"), "--initial", "5"));
    }

    @Test
    void ownModelDecides() throws IOException {
        String model = "--model=" + Clock.class.getName();
        check(call("now", "nil", "1") + call("now", "nil", "2"), model).expect(0);
        check(call("now", "nil", "2") + call("now", "nil", "1"), model).expect(1);

        assertRefused("Clock.step(CheckWorkloadsTest.java:", check(call("now", "nil", ":noon"), model));
        assertRefused("does not implement", check(call("now", "nil", "1"), "--model=java.lang.String"));
        assertRefused("a class of your own", check(call("now", "nil", "1")));
    }

    @Test
    void modelThatFailsInAReportIsNamed() throws IOException {
        String model = "--model=" + Undescribed.class.getName();
        check(call("now", "nil", "1"), model).expect(0);

        assertRefused(
                "Undescribed.describe(CheckWorkloadsTest.java:",
                check(call("now", "nil", "1"), model, "--html=" + folder.resolve("page.html")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JEPSEN0001 | binary store
            {:perf {:valid? true}, :valid? true} | results of a Jepsen test
            [{"ClientId": 1, "Input": {"Type": "txn"}, "Call": 5}] | etcd's robustness reports
            """)
    void otherFormatIsNamed(String text, String name) throws IOException {
        assertRefused(name, check(text));
    }

    private static void assertRefused(String why, Shell.Outcome outcome) {
        assertTrue(outcome.expect(2).err().contains(why) && !outcome.err().contains("\tat "), outcome::err);
    }
}
