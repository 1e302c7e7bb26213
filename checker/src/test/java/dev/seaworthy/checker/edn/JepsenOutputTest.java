package dev.seaworthy.checker.edn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.HistoryFormatException;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Jepsen and Clojure print around and inside operations is read or skipped; damaged operations are refused. */
class JepsenOutputTest {
    private static final String LOGGED = "2026-01-05 10:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ";
    private static final String CORE = "2026-01-05 10:00:09,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: ";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#:db{:reason :busy, :_/plain 1}",
                "#:db {:reason #:inner{:code 1}}",
                "#::{:reason :busy}",
                "#object[java.net.Socket 0x1f \"Socket[addr=n1]\"]",
                "#object[\"[B\" 0x1f \"[B@1f\"]",
                "#error {\n :cause \"a \\\"b\\\"\"\n :via\n [{:type java.io.IOException\n :at [a.B <init> nil -1]}]}",
                "#my.Failure{:code 1}",
                "#\"\\d+\\\"[}\"",
                "#'clojure.core/inc",
                "#=(java.lang.Integer. \"1\")",
                "#?(:clj 1)",
                "#<Atom@1f: #<Socket [addr=n1, a->b \"x>>",
                "^{:line 1} [1 2]",
                "^:private #^String x",
                "'(1 2)",
                "@(ref 1)",
                "`(a ~b ~@(c))",
                "[# (1 ...) : 1/3 ##-Inf 1e400M 123456789012345678901N \\space \\} \\\"]",
                "#inst \"2026-01-05T10:00:00.000-00:00\"",
                ":connection refused by 2 nodes",
            })
    void anyPrintedFormIsSkippedInAnIgnoredField(String form) {
        String edn = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :error FORM, :type :info, :f :write, :value 1, :exception FORM}
            {:process :nemesis, :type :info, :f :start, :value [FORM]}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 1}
            """;
        assertEquals(parse(edn.replace("FORM", "nil")), parse(edn.replace("FORM", form)));
    }

    @Test
    void metadataOfOperationsIsSkipped() {
        String operation = "#jepsen.history.Op{:process 0, :type :invoke, :f :write, :value 1}";
        assertEquals(parse(operation), parse("^{:line 1} " + operation));
    }

    @Test
    void valuesAreEqualWhenTheyAreEqualInClojure() {
        assertEquals(written("{:db/a 1, :b 2, :x/c 3, 4 5}"), written("#:db{:_/b 2, :a 1, :x/c 3, 4 5}"));
        assertEquals(written("[1 2]"), written("^{:line 1} [1 2]"));
        assertEquals(written("1/3"), written("1/3"));
        assertNotEquals(written("1/3"), written("0.3333333333333333"));
        assertNotEquals(written("18446744073709551616N"), written("18446744073709551617N"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#\"a\"", "#'a/b", "#<Object>", "@a", "#", "1/", "1/x", "#:db[1]", "#\"open", "#<open"})
    void aValueThatCannotBeComparedIsRefusedWithItsLine(String form) {
        assertRefusedAt(2, "\n{:process 0, :type :invoke, :f :write, :value " + form + " }");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1\t[:retry-failure no answer: reply {\n  sender: \"n1\"\n}\n]",
                "1\tjava.io.IOException: closed\n\tat jepsen.util$timeout.invoke(util.clj:1)\n\t... 3 more",
                "1\t\n3 attempts ended with :fail or :info\n404\n:type :invoke",
                "1\tthrown in jepsen.util - see there",
                "1\t{:op {:process 0, :type :invoke, :f :write}\n :status :fail :retries 3}",
                "#error {\n :cause \"closed\"\n :via\n []}",
            })
    void anErrorMayHaveAnyTextOnSeveralLines(String valueAndError) {
        for (String prefix : List.of("", LOGGED)) {
            String text = """
                PREFIX0\t:invoke\t:write\t1
                PREFIX0\t:info\t:write\tERROR
                PREFIX:nemesis\t:info\t:start\tERROR
                PREFIX1\t:invoke\t:read\tnil
                PREFIX1\t:ok\t:read\t1
                """.replace("PREFIX", prefix);
            assertEquals(parse(text.replace("ERROR", "1")), parse(text.replace("ERROR", valueAndError)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                CORE + "{:adds {:ok 1,\n        :info 0,\n        :fail 0},\n :op {:type :ok\n      :f :read}}",
                CORE + "Process 3 ended with :info and is replaced",
                "INFO  jepsen.util - 5 nodes are ready",
                "INFO  jepsen.util - retrying after a :fail of n1",
                "WARN [2026-01-05 10:00:00,000] main: slow\nvery slow",
                "Exception in thread \"main\" java.lang.Error: x\n\tat a.B.c(B.java:1)\nCaused by: y",
                "java.net.ConnectException: refused\n\tat a.B.c(B.java:1)",
                "SLF4J: No providers were found.",
            })
    void otherMessagesAreSkippedAnywhereInALog(String message) {
        String log = String.join(
                "\n",
                "lein test jepsen.register-test",
                message,
                LOGGED + "0\t:invoke\t:read\tnil",
                message,
                LOGGED + "0\t:ok\t:read\t2",
                message);
        assertEquals(
                List.of(new Operation(0, 0, "read", null, null, 2L, 0, 1, Outcome.OK)),
                parse(log).operations());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1\t:o",
                "1\t:ok",
                "1\t:okk\t:read\t[1 2]",
                "1\tok\t:read\t1",
                "1 :okk :read 1",
                "1 ok :read 1",
                "x\t:ok\t:read\t1",
                "x :ok :read 1",
                "\t:ok\t:read\t1",
                ":ok\t:read\t1",
                "1:ok\t:read\t1",
                "1\t:ok\t:read\t[1",
                "1\t:fail\t:read\t[1",
                "1\t:ok\t:read\t12\t:invoke\t:read\tnil",
                "INFO  jepsen.uti - 1 :ok :read 1",
            })
    void aDamagedOperationIsRefusedWithItsLineEvenAfterAnError(String damaged) {
        for (String prefix : List.of("", LOGGED)) {
            String text = """
                PREFIX0\t:invoke\t:write\t1
                PREFIX1\t:invoke\t:read\tnil
                PREFIX0\t:info\t:write\t1\tno answer:
                the connection was closed
                PREFIX""".replace("PREFIX", prefix);
            assertRefusedAt(5, text + damaged + "\n");
        }
    }

    private static Object written(String value) {
        return parse("{:process 0, :type :invoke, :f :write, :value " + value + "}")
                .operation(0)
                .input();
    }

    private static History parse(String text) {
        return EdnHistoryReader.parse("text", text);
    }

    private static void assertRefusedAt(int line, String text) {
        HistoryFormatException refused = assertThrows(HistoryFormatException.class, () -> parse(text), text);
        assertEquals(line, refused.line(), refused.getMessage());
    }
}
