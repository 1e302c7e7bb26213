package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.shrink.ShrinkResult;
import dev.seaworthy.sim.story.Evidence;
import dev.seaworthy.sim.story.TracedRun;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.PatchedRunner;
import dev.seaworthy.zoo.ZooPatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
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
@Tag("release")
class ExplanationTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));

    @TempDir
    private Path folder;

    private static Path recorded(String bug) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(HOME.resolve("sim/src/test/resources/corpus"), bug + "-*")) {
            return files.iterator().next();
        }
    }

    private static String replay(String bug, String... options) throws IOException {
        var run = Shell.run(
                        Stream.concat(Stream.of("replay", recorded(bug).toString(), "--zoo", bug), Stream.of(options))
                                .toArray(String[]::new))
                .expect(1);
        return run.out() + run.err();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            195 | the fault 'full disk' began
            144 | : enable permissions
            144 | MemberChangeExecution.write
            371 | n2 started with an empty log, restarted in term 3
            035 | and waits for
            188 | the fault 'stall disk' began; n1 n2 n3 had a disk that stopped
            188 | logged “reads its log from entry 2 on”
            284 | logged “begins a checkpoint of index 2”
            327 | the group is placed on n1#2 n2#2 n3#2; n3 n1 n2 started with an empty log
            379 | suffered bit rot in the block with the header of a batch (key 'D', 1) of group 1
            """)
    void outputHasTheDecisiveStepAndNoVotes(String bug, String step) throws IOException {
        String output = replay(bug);

        assertTrue(output.contains(step), output);
        assertFalse(output.contains("granted its vote"), output);
    }

    @Test
    void lostLeadershipIsExplainedByRolesAndByTheSenderOfTheMessage() throws IOException {
        Path page = folder.resolve("report.html");
        String output = replay("268", "--html", page.toString());
        assertTrue(output.contains("logged “is FOLLOWER in term 2"), output);
        assertTrue(output.split("The last events at n2, until", -1)[1].contains("gets n1>n2 TimeoutNow"), output);
        assertFalse(
                Pattern.compile("heartbeat|confirmed a read|committed up to")
                        .matcher(output)
                        .find(),
                output);
        assertTrue(Files.readString(page).contains(" open><summary>Calls, and decisions"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"144", "480"})
    @DefaultCases(2)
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
    void exceptionOfAWorkerIsShownWithItsStack() throws Exception {
        Path patch = Files.writeString(folder.resolve("999-job-throws.patch"), """
                # name: job-throws
                # breaks: a job does not throw
                # source: this test
                # shows: a call fails
                @@ JobQueue
                -result = work.get();
                +result = java.util.List.<T>of().iterator().next();
                """);
        String output = Evidence.withStory(TracedRun.of(
                new PatchedRunner(PatchedBuild.of(ZooPatch.read(patch), HOME)), ScenarioJson.read(recorded("141"))));
        assertTrue(output.contains("Caused by: java.util.NoSuchElementException"), output);
        assertTrue(output.contains("JobQueue$Job.work("), output);
    }

    @Test
    void shrinkingSaysWhenItHasChangedTheSeed() {
        Scenario before = ScenarioJson.read("{\"seed\": 5}", "before");
        for (int seed : List.of(5, 17)) {
            StringWriter out = new StringWriter();
            ShrinkResult shrunk =
                    new ShrinkResult(ScenarioJson.read("{\"seed\": " + seed + "}", "after"), null, 1, true);
            new ShrinkProgressLine(new PrintWriter(out), () -> 0, false).summary(before, shrunk, "");
            assertEquals(seed != 5, out.toString().contains("changed the seed from 5 to " + seed), out::toString);
        }
    }

    @Test
    void storyOfTheManualIsPrinted() throws IOException {
        String output = replay("085");
        blockOfTheManual(1).lines().forEach(line -> assertTrue(output.contains(line.replace("...", "")), output));
    }

    private static String blockOfTheManual(int nth) throws IOException {
        return Files.readString(HOME.resolve("docs/testers/debugging.md")).split("```.*", -1)[2 * nth - 1];
    }

    @Test
    void scenarioOfTheManualRunsAndWarnsOnlyIfAFaultComesTooLate() throws IOException {
        String text = blockOfTheManual(2);
        Path file = Files.writeString(folder.resolve("scenario.json"), text);
        assertEquals("", Shell.run("replay", file.toString()).expect(0).err());

        Files.writeString(file, text.replace("1.5s", "4s"));
        assertTrue(Shell.run("replay", file.toString()).expect(0).err().contains("fault 2 is ignored"));
    }
}
