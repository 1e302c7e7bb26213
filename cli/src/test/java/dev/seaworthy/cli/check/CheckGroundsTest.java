package dev.seaworthy.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the command says about the grounds of a verdict, and its options for isolation levels and for CI. */
class CheckGroundsTest {
    private static final String TRANSFER = "{:from 0 :to 1 :amount 5}";

    private static final String WRITE_SKEW = """
            {:type :ok :value [[:r 1] [:append 2 1]]}
            {:type :ok :value [[:r 2] [:append 1 1]]}
            """;

    @TempDir
    private Path folder;

    private static String call(String function, String input, String outcome, String output) {
        return "{:process 0 :type :invoke :f :%1$s :value %2$s}\n{:process 0 :type :%3$s :f :%1$s :value %4$s}\n"
                .formatted(function, input, outcome, output);
    }

    private Shell.Outcome check(String history, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("history.edn"), history);
        return Shell.run(Stream.concat(Stream.of("check", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " is missing in " + text));
    }

    @Test
    void verdictNamesTheOutcomesAndAGuess() throws IOException {
        String history =
                call("write", "1", "ok", "1") + call("write", "2", "info", "2") + call("read", "nil", "ok", "1");

        assertHas(check(history).expect(0).out(), "Outcomes: 2 ok, 0 failed, 1 unknown. The model was guessed");
        JsonNode named = check(history, "--json", "--model=register").expect(0).json();
        assertEquals("{\"ok\":2,\"fail\":0,\"info\":1}", named.get("outcomes").toString());
        assertFalse(named.get("modelGuessed").asBoolean());
        assertEquals(0, named.get("warnings").size());
    }

    @Test
    void readsThatFitNoRegisterAreNotJudgedAsOne() throws IOException {
        String balances = call("read", "nil", "ok", "{0 10, 1 10}");

        assertHas(check(balances).expect(2).err(), "--model");
        assertHas(
                check(call("write", "5", "ok", "5") + call("read", "nil", "ok", "#{5}"))
                        .expect(2)
                        .err(),
                "--model");
        check(balances, "--model=bank").expect(0);
        assertHas(check(balances, "--model=register").expect(1).out(), "read → {0 10, 1 10}");
        check(call("write", "[5]", "ok", "[5]") + call("read", "nil", "ok", "[6]"))
                .expect(1);
    }

    @ParameterizedTest
    @CsvSource({"info, fail, 1, no operation has", "ok, fail, 1, no :read has", "ok, ok, 50, fewer than 5 %"})
    void passThatCoversLittleHasAWarningAndCanBeRefused(String add, String read, int timeouts, String why)
            throws IOException {
        String history = call("add", "0", add, "0")
                + call("read", "nil", read, "0")
                + call("add", "1", "info", "1").repeat(timeouts);

        check(history, "--model=counter").expect(add.equals("ok") ? 0 : 3);
        assertHas(
                check(history, "--model=counter", "--accept-no-success")
                        .expect(0)
                        .out(),
                " ms, but " + why,
                "Warning: " + why);
        assertHas(
                check(history, "--model=counter", "--require-coverage")
                        .expect(3)
                        .out(),
                "UNKNOWN",
                why);
    }

    @Test
    void registersStartAtZeroOnlyIfNoWriteExplainsTheZero() throws IOException {
        String write = call("txn", "[[:w :stock 0]]", "ok", "[[:w :stock 0]]");
        String update = call("txn", "[[:r :stock nil] [:w :stock %1$d]]", "ok", "[[:r :stock 0] [:w :stock %1$d]]");

        assertHas(
                check(write + update.formatted(1) + update.formatted(2), "--isolation=snapshot-isolation")
                        .expect(1)
                        .out(),
                "Each register starts without a value.");
        assertHas(check(update.formatted(1) + write).expect(0).out(), "Each register starts at 0.");
    }

    @Test
    void overdraftIsReportedAndCanBeForbidden() throws IOException {
        String history = call("transfer", TRANSFER, "ok", TRANSFER) + call("read", "nil", "ok", "{0 -5, 1 5}");

        assertHas(check(history).expect(0).out(), "Warning: #1 read the negative balance -5 for account 0.");
        assertHas(check(history, "--no-overdraft").expect(1).out(), "Anomaly: overdraft");
        check(history, "--no-overdraft", "--checker=search", "--initial={0 0}").expect(1);
        assertHas(
                check(call("read", "nil", "ok", "1"), "--no-overdraft")
                        .expect(2)
                        .err(),
                "is for a bank");
    }

    @Test
    void necessaryConditionsAreAcceptedOnRequestButAreNoProof() throws IOException {
        String bank = call("transfer", TRANSFER, "info", TRANSFER) + call("read", "nil", "ok", "{0 5, 1 5}");
        String queue =
                call("enqueue", "1", "info", "1") + call("enqueue", "1", "ok", "1") + call("dequeue", "nil", "ok", "1");

        check(bank, "--budget=0").expect(3);
        assertHas(
                check(bank, "--budget=0", "--accept-necessary").expect(0).out(), "UNKNOWN", "not proven", "same total");
        check(queue, "--budget=0", "--accept-necessary").expect(3);
    }

    @Test
    void allAnomaliesAreCountedAndExplainedInTheTextAndOnThePage() throws IOException {
        String history = WRITE_SKEW
                + WRITE_SKEW.replace("1]", "11]").replace("2", "22").replace(":append 1 ", ":append 11 ") + """
                {:type :ok :value [[:append 3 1] [:append 3 2]]}
                {:type :ok :value [[:r 3 [1]]]}
                """;
        Path page = folder.resolve("page.html");

        String out =
                check(history, "--serializable", "--html=" + page).expect(1).out();

        for (String text : List.of(out, Files.readString(page))) {
            assertHas(
                    text, "Anomaly: G1b", "G2-item, found 2 times", "as in a write skew", "No level remains possible");
        }
    }

    @Test
    void levelAllowsTheAnomaliesOfStrongerOnes() throws IOException {
        Path page = folder.resolve("page.html");

        assertHas(
                check(WRITE_SKEW, "--isolation=snapshot-isolation", "--html=" + page)
                        .expect(0)
                        .out(),
                "SNAPSHOT ISOLATION: 2 operations",
                "but snapshot-isolation allows it");
        assertHas(Files.readString(page), "an order that snapshot-isolation allows");
        JsonNode json = check(WRITE_SKEW, "--json").expect(1).json();
        assertEquals("NOT_STRONG_SESSION_SERIALIZABLE", json.get("verdict").asText());
        assertEquals("snapshot-isolation", json.get("strongestPossibleLevel").asText());
        assertEquals("G2-item", json.at("/anomalies/0/name").asText());
    }

    @Test
    void fileWithoutInvocationsHasOnlyTheOrderOfItsProcesses() throws IOException {
        String stale = "{:process 0 :type :ok :value [[:append 1 1]]} {:process %d :type :ok :value [[:r 1]]}";

        assertHas(check(stale.formatted(1)).expect(0).out(), "real time is not checked");
        assertEquals(
                0, check(stale.formatted(1), "--json").json().get("anomalies").size());
        check(stale.formatted(1), "--checker=search").expect(0);
        check(stale.formatted(0) + " {:process 2 :type :ok :value [[:append 2 1] [:append 2 1]]}")
                .expect(1);
        assertHas(
                check("{:type :ok :value [[:r 1 [1]]]} {:type :fail :value [[:append 1 1]]}")
                        .expect(1)
                        .out(),
                "G1a");
        assertHas(check(stale.formatted(0)).expect(1).out(), "G-single-process", "process 0 ran #0 before #1");
        assertHas(
                check(stale.formatted(1), "--isolation=strict-serializable")
                        .expect(2)
                        .err(),
                "no invocations");
        assertHas(
                check(stale.formatted(1) + "{:process 0 :type :invoke :value [[:r 1]]}")
                        .expect(2)
                        .err(),
                ":1:1: process 0 completes :txn without an invocation");
    }

    @Test
    void transactionsWithoutAProcessMustNotOverlap() throws IOException {
        String invocation = "{:type :invoke :value [[:r 1]]}\n";

        check(invocation + "{:type :ok :value [[:r 1 []]]}").expect(0);
        check(invocation + "{:type :info}" + invocation + "{:type :fail :value nil}", "--accept-no-success")
                .expect(0);
        assertHas(check(invocation + "{:type :info :process 0}").expect(2).err(), "expected no :process");
        assertHas(check(invocation + invocation).expect(2).err(), "expected a :process");
    }

    @Test
    void levelThatCannotBeCheckedIsRefusedOrUnknown() throws IOException {
        String twice = WRITE_SKEW + "{:type :ok :value [[:append 3 1] [:append 3 1]]}";

        assertHas(check(WRITE_SKEW, "--isolation=snapshot").expect(2).err(), "there are read-committed,");
        assertHas(
                check(WRITE_SKEW, "--isolation=read-committed", "--checker=search")
                        .expect(2)
                        .err(),
                "--checker");
        assertHas(
                check(call("read", "nil", "ok", "nil"), "--isolation=read-committed")
                        .expect(2)
                        .err(),
                "list-append");
        assertHas(
                check(twice, "--isolation=read-committed", "--accept-necessary")
                        .expect(3)
                        .out(),
                "more than once");
        check(twice, "--serializable").expect(1);
        assertHas(
                check(twice + "{:type :ok :value [[:r 4 [7]]]}", "--isolation=read-committed")
                        .expect(1)
                        .out(),
                "garbage");
    }

    @Test
    void broadcastsAreASetAndAQueueCanBeUnordered() throws IOException {
        String queue =
                call("enqueue", "1", "ok", "1") + call("enqueue", "2", "ok", "2") + call("drain", "nil", "ok", "[2 1]");

        assertHas(
                check(call("broadcast", "1", "ok", "1") + call("read", "nil", "ok", "[]"))
                        .expect(1)
                        .out(),
                "lost element");
        assertHas(check(queue).expect(1).out(), "--model unordered-queue");
        check(queue, "--model=unordered-queue").expect(0);
    }

    @Test
    void keysAreCalledKeys() throws IOException {
        String history = call("add", "[4 1]", "ok", "[4 1]") + call("read", "[4 nil]", "ok", "[4 115]");

        assertHas(check(history).expect(1).out(), "read out of bounds on key 4", "read key 4 → 115");
    }
}
