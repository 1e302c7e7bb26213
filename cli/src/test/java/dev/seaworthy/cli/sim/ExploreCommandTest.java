package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.checker.Workers;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.zoo.ZooOption;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.schedule.Bounds;
import dev.seaworthy.sim.schedule.Exploration;
import dev.seaworthy.sim.schedule.Explorer;
import dev.seaworthy.sim.schedule.Reduction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("e2e")
@Tag("release")
class ExploreCommandTest {
    private static final String SCHEDULE = """
            {"schedule": 1, "nodes": 3, "voters": 3, "leases": false, "entriesPerMessage": 1, "expect": "",
             "moves": ["n1 times out", "n2 takes a proposal"]}
            """;

    @TempDir
    Path folder;

    @Test
    void twoThreadsGiveTheSameCountsAsOne() {
        JsonNode one = Shell.run("explore", "--json", "--jobs", "1").expect(0).json();
        assertEquals("COMPLETE", one.get("ending").asText());
        assertEquals(
                one, Shell.run("explore", "--json", "--jobs", "2").expect(0).json());
    }

    @Test
    void searchThatTimesOutReportsWhatItCovered() {
        AtomicLong clock = new AtomicLong();
        CommandContext slow = Shell.surroundings(new RaftSimulator(), () -> clock.addAndGet(5_000_000_000L));
        Shell.Outcome outcome = Shell.run(slow, "explore", "--time", "60s").expect(3);
        assertContains("Not complete: the time is up. No schedule of up to 4 steps", outcome.out());
        assertContains("states/s", outcome.err());
    }

    @Test
    void aCounterexampleIsReplayedReportedAndShrunk() throws IOException {
        String file = folder.resolve("found.json").toString();
        String page = folder.resolve("found.html").toString();
        Shell.Outcome found = Shell.run("explore", "--zoo", "013", "--elections", "1", "--late-syncs", "1", "-o", file);
        assertContains(
                "After 6 steps, the fewest within these bounds, DurableOnQuorum",
                found.expect(1).out());
        String shortest = Files.readString(Path.of(file));
        assertContains("; syncs late", shortest);
        assertContains("Passes now.", Shell.run("replay", file).expect(0).out());
        assertContains("nothing to shrink", Shell.run("shrink", file).expect(1).err());

        Files.writeString(
                Path.of(file), shortest.replace("\"n1 times out\"", "\"n3 times out\", \"n1 times out; syncs late\""));
        String replayed = Shell.run("replay", file, "--zoo", "013", "--trace", "--html", page)
                .expect(1)
                .out();
        assertContains("gets n2>n1 AppendEntriesReply term 1 matches to 1", replayed);
        assertContains("Still fails.", replayed);
        assertContains("<b>VIOLATION</b> of <b>DurableOnQuorum</b>", Files.readString(Path.of(page)));
        assertEquals(
                shortest.strip(),
                Shell.run("shrink", page, "--zoo", "013").expect(0).out().strip());
    }

    /** The first core acts on stale messages; the second is wrong only in view of what other nodes have done. */
    @ParameterizedTest
    @CsvSource({"048, --elections 2, 6", "005, --settled --elections 0 --proposals 2, 6"})
    void reductionsDoNotChangeTheShortestViolation(String bug, String options, int steps) {
        Bounds bounds = CommandLine.populateCommand(new BoundsOptions(), options.split(" ", -1))
                .bounds();
        Explorer explorer = CommandLine.populateCommand(new ZooOption(), "--zoo", bug)
                .explorer(Shell.surroundings(new RaftSimulator(), () -> 0));
        Function<Set<Reduction>, Exploration> with =
                some -> explorer.explore(bounds, some, Workers.CALLER, coverage -> true);
        Exploration reduced = with.apply(EnumSet.allOf(Reduction.class));
        Exploration plain = with.apply(EnumSet.of(Reduction.ANSWERS));
        assertEquals(steps, reduced.coverage().depth());
        assertEquals(steps, plain.coverage().depth());
        assertEquals(
                plain.counterexample().made().expect(),
                reduced.counterexample().made().expect());
        assertEquals(reduced, with.apply(EnumSet.complementOf(EnumSet.of(Reduction.VERDICTS))));
    }

    @Test
    void aMoveThatIsNotPossibleIsSkippedAndNamed() throws IOException {
        String file = Files.writeString(folder.resolve("s.json"), SCHEDULE).toString();
        assertContains(
                "not possible: n2 takes a proposal",
                Shell.run("replay", file).expect(0).out());
        assertEquals(
                1, Shell.run("replay", file, "--json").json().get("skipped").asInt());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--nodes 6 | nodes must be between 1 and 5, not 6",
                "--voters 4 | voters must be between 1 and 3, not 4",
                "--crashes 16 | crashes must be between 0 and 15, not 16",
                "--change 1,4 | must be between 1 and 3, not 4",
                "--change 1,1 | names a node twice",
                "--change n1 | such as 2,3",
                "--without luck | takes some of [symmetry,",
                "--jobs 0 | at least 1",
                "-o no/such/folder.json | a folder that exists"
            })
    void badOptionsAreRefused(String options, String error) {
        assertContains(
                error,
                Shell.run(("explore " + options).split(" ", -1)).expect(2).err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "n1 times out | n1 sleeps | expected a move",
                "n1 times out | n1 transfers to | expected a move",
                "n1 times out | n4 times out | between 1 and 3, not 4",
                "false | 0 | leases: expected true or false, found 0",
                "voters | votes | unknown field",
                "schedule\": 1 | schedule\": 2 | expected format 1, found 2",
                "]} | }} | in line 2"
            })
    void badSchedulesAreRefused(String good, String bad, String error) throws IOException {
        Path file = Files.writeString(folder.resolve("bad.json"), SCHEDULE.replace(good, bad));
        assertContains(error, Shell.run("replay", file.toString()).expect(2).err());
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}
