package dev.seaworthy.cli.torture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.seaworthy.checker.History;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.check.CheckReport;
import dev.seaworthy.cli.check.HistoryCheck;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.torture.DiskFullInjector;
import dev.seaworthy.torture.FaultKind;
import dev.seaworthy.torture.FaultSchedule;
import dev.seaworthy.torture.workload.WorkloadKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A short torture of three processes, and what the command refuses. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "torture needs Linux")
class TortureCommandTest {
    private static final Pattern READ =
            Pattern.compile("(\\{:process \\d+, :type :ok, :f :get, :key \"[^\"]*\", :value \")[^\"]*(\"\\})");

    @TempDir
    Path home;

    @Test
    void noFileSystemStaysMounted() throws Exception {
        assumeTrue(DiskFullInjector.areAllowed(home), "this process may not mount");
        TortureCluster.create(home, 1, true, new TortureCluster.NodeStart("", Duration.ofSeconds(1), false, false))
                .close();
        assertFalse(Files.readString(Path.of("/proc/self/mounts")).contains(home.toString()));
    }

    @Tag("release")
    @Test
    void clusterThatNeedsAllItsNodesFails() throws Exception {
        String arguments = "torture --nodes 3 --time 10s --faults kill --seed 3 --workloads none"
                + " --election-timeout 1s --zoo no-service-while-a-voter-is-down";
        Shell.Outcome outcome = Shell.run(arguments.split(" ")).expect(ExitCode.FOUND);
        assertTrue(outcome.out().contains("does not serve while only the nodes"), outcome::out);
    }

    @Test
    @Tag("release")
    void listAppendFindsTransactionsThatReadAStaleState() throws Exception {
        String arguments = "torture --nodes 3 --clients 1 --time 20s --faults partition --seed 3 --workloads appends"
                + " --election-timeout 500ms --zoo read-only-transaction-stale --json";
        JsonNode result = Shell.run(Stream.concat(Stream.of(arguments.split(" ")), Stream.of("--out", home.toString()))
                        .toArray(String[]::new))
                .expect(ExitCode.FOUND)
                .json();
        assertEquals("LINEARIZABLE", result.get("verdict").asText(), "the other clients do not notice");
        assertTrue(result.at("/appends/explanation/anomaly").asText().endsWith("-realtime"), result::toString);
        assertTrue(Files.exists(home.resolve("appends.html")));
    }

    @Test
    void groupsMoveBetweenPartitionedHostsWhichAreNotKilled() throws Exception {
        String arguments = "torture --nodes 3 --groups 3 --clients 4 --time 10s --faults partition --seed 3"
                + " --election-timeout 1s --json --out";
        JsonNode result = Shell.run(Stream.concat(Stream.of(arguments.split(" ")), Stream.of(home.toString()))
                        .toArray(String[]::new))
                .expect(ExitCode.CLEAN)
                .json();
        assertTrue(result.at("/workloads/moves").asLong() > 0, result::toString);
        String history = Files.readString(home.resolve("history.edn"));
        for (int group = 1; group <= 3; group++) {
            assertTrue(history.contains(":type :ok, :f :get, :key \"g" + group + "/"), result::toString);
        }
        for (int node = 1; node <= 3; node++) {
            String log = Files.readString(home.resolve("node-" + node + "/node.log"));
            assertFalse(log.contains(", and not at 127.0.0.1"), () -> "a proxy was bypassed: " + log);
        }
        String chronicle = Files.readString(home.resolve("chronicle.txt"));
        assertTrue(chronicle.contains("over: ") && !chronicle.contains("minority"), chronicle);
    }

    @Test
    void bankKeepsItsBooksWhileHostsAreKilledAndGroupsMove() {
        String arguments = "torture --nodes 3 --groups 3 --clients 2 --time 12s --faults kill --seed 3"
                + " --workloads bank,moves --election-timeout 1s --json";
        JsonNode result = Shell.run(arguments.split(" ")).expect(ExitCode.CLEAN).json();
        assertTrue(result.at("/workloads/bank").asLong() > 0, result::toString);
    }

    @Test
    void threeNodesSurviveKillsAndPartitions() throws Exception {
        Path out = home.resolve("out");
        JsonNode result = Shell.run(
                        "torture",
                        "--nodes",
                        "3",
                        "--time",
                        "30s",
                        "--faults",
                        "kill,partition",
                        "--seed",
                        "3",
                        "--election-timeout",
                        "1s",
                        "--out",
                        out.toString(),
                        "--json")
                .expect(ExitCode.CLEAN)
                .json();
        assertEquals("LINEARIZABLE", result.get("verdict").asText());
        assertEquals(0, result.get("problems").size());
        assertTrue(result.get("acknowledged").asLong() > 50, result::toString);
        for (WorkloadKind kind : WorkloadKind.named(List.of(), false)) {
            assertTrue(result.get("workloads").get(kind.word()).asLong() > 0, result::toString);
        }
        JsonNode schedule = new ObjectMapper().readTree(Files.readString(out.resolve("schedule.json")));
        FaultSchedule drawn = FaultSchedule.generate(3, 3, 30_000, EnumSet.of(FaultKind.KILL, FaultKind.PARTITION));
        assertEquals(drawn.toJson().toString(), schedule.toString());
        int faults = 0;
        for (JsonNode count : result.get("faults")) {
            faults += count.asInt();
        }
        assertTrue(faults > 0 && faults <= drawn.faults().size(), result::toString);
        assertTrue(Files.readString(out.resolve("history.html")).contains("LINEARIZABLE"));
        assertTrue(Files.readString(out.resolve("node-3/node.log")).contains("node 3 serves clients"));
        assertFalse(Files.exists(out.resolve("node-3/data")), "data of nodes that are gone");
        aReadOfWhatNobodyWroteIsFound(out.resolve("history.edn"), drawn);
    }

    /** The clean history with one answer changed: the command would have ended with 1. */
    private void aReadOfWhatNobodyWroteIsFound(Path history, FaultSchedule schedule) throws Exception {
        Shell.run("check", history.toString()).expect(ExitCode.CLEAN);
        Matcher read = READ.matcher(Files.readString(history));
        assertTrue(read.find(), "nobody has read anything");
        Path bent = home.resolve("bent.edn");
        Files.writeString(bent, read.replaceFirst("$1nobody's$2"));
        CheckReport check = HistoryCheck.withDefaults(
                        Shell.surroundings(new RaftSimulator(), () -> 0), "kv", Duration.ofMinutes(1))
                .of(bent, verdict -> {});
        TortureRun.Outcome outcome = new TortureRun.Outcome(
                History.of(List.of()), History.of(List.of()), Map.of(), Map.of(), Map.of(), 1, List.of());
        assertEquals(
                ExitCode.FOUND,
                new TortureReport(schedule, outcome, check, Optional.empty(), Optional.empty()).exitCode());
        TortureRun.Outcome broken = new TortureRun.Outcome(
                History.of(List.of()),
                History.of(List.of()),
                Map.of(),
                Map.of(),
                Map.of(),
                1,
                List.of("node 1 is gone"));
        CheckReport clean = HistoryCheck.withDefaults(
                        Shell.surroundings(new RaftSimulator(), () -> 0), "kv", Duration.ofMinutes(1))
                .of(history, verdict -> {});
        assertEquals(
                ExitCode.FOUND,
                new TortureReport(schedule, broken, clean, Optional.empty(), Optional.empty()).exitCode());
        assertEquals(
                ExitCode.CLEAN,
                new TortureReport(schedule, outcome, clean, Optional.empty(), Optional.empty()).exitCode());
    }

    @Test
    void invalidOptionsAreRefused() throws Exception {
        refused("there is no fault 'flood'", "--faults", "kill,flood");
        refused("there is no workload 'queues'; use any of leases, ", "--workloads", "locks,queues");
        refused("the workloads 'moves' and 'bank' need --groups", "--workloads", "moves");
        refused("--workloads must be moves, bank or none", "--groups", "2", "--workloads", "locks");
        refused("--groups must be 0 to 100, not -1", "--groups", "-1");
        refused("--nodes must be 3 to 9, not 2", "--nodes", "2");
        refused("--clients must be 1 to 200, not 0", "--clients", "0");
        refused("--election-timeout must be 50ms to 10s", "--election-timeout", "1ms");
        refused("--time must be 4s to 1h", "--time", "100ms");
        refused("there is no bug 'none-such'", "--zoo", "none-such");
        Files.writeString(home.resolve("file"), "something");
        refused("needs an empty or new one", "--out", home.toString());
    }

    private static void refused(String why, String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "torture";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        Shell.Outcome outcome = Shell.run(all).expect(ExitCode.BAD_INPUT);
        assertTrue(outcome.err().contains(why), outcome::err);
        assertFalse(outcome.err().contains("\tat "), outcome::err);
    }
}
