package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code replay} says about bugs of the zoo in several layers. */
@Tag("slow")
class ExplanationTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));

    @TempDir
    private Path folder;

    private static String replay(String bug, String... options) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(HOME.resolve("sim/src/test/resources/corpus"), bug + "-*")) {
            var run = Shell.run(Stream.concat(
                                    Stream.of("replay", files.iterator().next().toString(), "--zoo", bug),
                                    Stream.of(options))
                            .toArray(String[]::new))
                    .expect(1);
            return run.out() + run.err();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            195 | the fault 'full disk' began
            144 | : enable permissions
            144 | MemberChangeExecution.write
            371 | g2: opens n1#3 with entries up to 0
            035 | and waits for
            """)
    void outputHasTheDecisiveStepAndNoVotes(String bug, String step) throws IOException {
        String output = replay(bug);

        assertTrue(output.contains(step), output);
        assertFalse(output.contains("granted its vote"), output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"144", "480"})
    void violationHasOneNumberInTerminalTraceReportAndDebugger(String bug) throws IOException {
        Path page = folder.resolve("report.html");
        List<String> numbers = Pattern.compile("(?m)^ *(\\d+) +[\\d.]+ +oracle ")
                .matcher(replay(bug, "--trace", "--html", page.toString()))
                .results()
                .map(it -> it.group(1))
                .toList();
        String steps = Pattern.compile("\"lines\":\\[(.*?)]")
                .matcher(Files.readString(page))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        String ofLastInReport = Integer.toString(
                Stream.of(steps.split(",", -1)).mapToInt(Integer::parseInt).sum());

        assertEquals(List.of(ofLastInReport, ofLastInReport), numbers);
        assertTrue(replay(bug, "--break-at", ofLastInReport).contains("Breakpoint.reached: oracle "));
    }

    @Test
    void scenarioOfTheManualRunsAndWarnsOnlyIfAFaultComesTooLate() throws IOException {
        String text =
                Files.readString(HOME.resolve("docs/testers/debugging.md")).split("```.*", -1)[1];
        Path file = Files.writeString(folder.resolve("scenario.json"), text);
        assertEquals("", Shell.run("replay", file.toString()).expect(0).err());

        Files.writeString(file, text.replace("1.5s", "4s"));
        assertTrue(Shell.run("replay", file.toString()).expect(0).err().contains("fault 2 is ignored"));
    }
}
