package dev.seaworthy.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.LinearizabilityChecker;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.Workers;
import dev.seaworthy.checker.knossos.KnossosAlgorithm;
import dev.seaworthy.checker.knossos.KnossosSettings;
import dev.seaworthy.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Recorded histories of real systems as the command takes them: form and model seen from the content, and every checker
 * that applies asked. They are found through the system property {@code seaworthy.histories}: a folder with a list
 * {@code verdicts.txt} of lines "path model verdict".
 */
@Tag("e2e")
class KnownHistoriesTest {
    private static final String PROPERTY = "seaworthy.histories";
    private static final List<String> ALWAYS_APPLY = List.of("auto", "search", "wing-gong-lowe");

    @TestFactory
    Stream<DynamicTest> everyCheckerIsRightAboutEveryHistory() throws IOException {
        String folder = System.getProperty(PROPERTY);
        Assumptions.assumeTrue(folder != null, "skipped: -D" + PROPERTY + " names no folder of known histories");
        List<String> lines = Files.readAllLines(Path.of(folder, "verdicts.txt")).stream()
                .filter(line -> !line.isBlank())
                .toList();
        assertFalse(lines.isEmpty(), "verdicts.txt is empty");
        return lines.stream().map(line -> {
            String[] words = line.trim().split("\\s+");
            return DynamicTest.dynamicTest(
                    line, () -> judge(Path.of(folder, words[0]), words[1], Verdict.valueOf(words[2])));
        });
    }

    /** The files are from the tests of elle-cli, whose checkers accept the garbage read of the registers. */
    @ParameterizedTest
    @CsvSource({
        "paper-example, G-single",
        "list-append-gh-30, G2-item",
        "rw-register, garbage read",
        "counter, ",
        "set, ",
        "bank, "
    })
    void workloadsOfJepsenGetTheirVerdicts(String name, String anomaly) {
        JsonNode result = Shell.run("check", "--json", workload(name))
                .expect(anomaly == null ? 0 : 1)
                .json();
        assertEquals(anomaly, result.at("/explanation/anomaly").textValue());
    }

    /**
     * The first has a cycle with one anti-dependency, and elle-cli's tests expect the second not to be serializable.
     */
    @ParameterizedTest
    @CsvSource({
        "paper-example, read-committed, snapshot-isolation",
        "list-append-gh-30, snapshot-isolation, serializable"
    })
    void historiesOfElleHaveOneLevelButNotTheNext(String name, String level, String next) {
        Shell.run("check", "--isolation", level, workload(name)).expect(0);
        Shell.run("check", "--isolation", next, workload(name)).expect(1);
    }

    private static String workload(String name) {
        String folder = System.getProperty("seaworthy.workloads");
        Assumptions.assumeTrue(folder != null, "skipped: -Dseaworthy.workloads names no folder of Jepsen's workloads");
        return Path.of(folder, name + ".edn").toString();
    }

    private static void judge(Path file, String model, Verdict verdict) throws IOException {
        CheckInput input = CheckInput.read(
                file,
                new ModelChoice(Optional.empty(), Optional.empty(), Optional.empty(), false),
                Deadline.in(Optional.empty(), System::nanoTime));
        assertEquals(model, input.model().name());
        for (String name : ALWAYS_APPLY) {
            assertEquals(verdict, verdictOf(name, input), name);
        }
        Verdict zones = verdictOf("near-linear", input);
        assertTrue(zones == verdict || zones == Verdict.UNKNOWN, "near-linear: " + zones);
    }

    private static Verdict verdictOf(String name, CheckInput input) {
        KnossosSettings unused = KnossosSettings.of(KnossosAlgorithm.WGL);
        LinearizabilityChecker checker = CheckerChoice.named(name, Workers.CALLER, () -> false, unused);
        return checker.check(input.history(), input.model(), Budget.GENEROUS).verdict();
    }
}
