package dev.seaworthy.cli.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Main;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A campaign on a real master with two workers, each a process. */
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "campaigns need Linux")
class SparkClusterTest {
    private static final Path ROOT = Path.of(System.getProperty("seaworthy.home"));
    private static final Path SPARK_HOME = ROOT.resolve("testing/spark/target/home");
    private static final Path APPLICATION = ROOT.resolve("testing/spark/target/seaworthy-spark.jar");
    private static final String SEEDS = "1..150";
    private static final int TASKS = 50 + 3;

    private final Map<String, Process> processes = new ConcurrentHashMap<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void needsSpark() {
        assumeTrue(Files.exists(APPLICATION), "needs the module spark: ./mvnw -pl testing/spark package");
    }

    @AfterEach
    void killAll() {
        processes.values().forEach(SparkClusterTest::killMachine);
    }

    @Test
    @Tag("release")
    void nothingIsLostOrCountedTwiceWhenTheDriverAndThenAWorkerDie() throws Exception {
        String master = startCluster();
        Process first = campaign("first", master);
        await("first", () -> results().size() >= 4);
        ProcessHandle driver = first.children().findFirst().orElseThrow();
        first.destroyForcibly().waitFor();
        await("master", () -> !isRunning(driver));
        List<String> kept = results();

        Process second = campaign("second", master);
        // A task is under way on the first machine that has an executor and a worker below it.
        await("second", () -> busyMachine().isPresent() && results().size() > kept.size());
        String refusal = Shell.run("campaign", "--seeds", "1", "--out", out().toString())
                .expect(2)
                .err();
        killMachine(busyMachine().orElseThrow());

        int code = second.waitFor();
        // Whether the mutant that is drawn survives depends on the sources.
        assertEquals(log("second").contains("Survived: ") ? 1 : 0, code, log("second"));
        assertTrue(refusal.contains("is being written by another process"), refusal);
        assertTrue(log("second").contains("is gone"), log("second"));
        assertEquals(kept, results().subList(0, kept.size()));
        assertEquals(TASKS, results().size());
        JsonNode summary = Json.parse(Files.readString(out().resolve("summary.json")));
        JsonNode alone = Shell.run("sim", "--seeds", SEEDS, "--json").json();
        for (String field : List.of("seeds", "events", "faults", "hash")) {
            assertEquals(alone.get(field), summary.get(field), field);
        }
        assertTrue(summary.at("/bugs/0/found").asBoolean(), summary::toString);
        assertEquals(1, summary.get("mutants").size());
        assertEquals("COMPLETE", summary.at("/bounds/--elections=1/ending").asText());
    }

    @Test
    void invalidMasterUrlEndsTheCampaignWithoutAStackTrace() throws Exception {
        assertEquals(ExitCode.UNKNOWN, campaign("lost", "spark://").waitFor());

        assertTrue(log("lost").contains("Invalid master URL") && !log("lost").contains("\tat "), log("lost"));
    }

    private String startCluster() throws Exception {
        spark("master", "master.Master", "--port", "0");
        Pattern url = Pattern.compile("spark://127.0.0.1:\\d+(?=\\s)");
        await("master", () -> url.matcher(log("master")).find());
        String master =
                url.matcher(log("master")).results().findFirst().orElseThrow().group();
        for (String name : List.of("a", "b")) {
            spark(
                    name,
                    "worker.Worker",
                    "--cores",
                    "1",
                    "--memory",
                    "1g",
                    "--work-dir",
                    folder.resolve(name).toString(),
                    master);
        }
        return master;
    }

    private void spark(String name, String main, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(SPARK_HOME + "/bin/spark-class", "org.apache.spark.deploy." + main));
        command.addAll(List.of("--host", "127.0.0.1", "--webui-port", "0"));
        command.addAll(List.of(arguments));
        start(name, command);
    }

    private Process campaign(String name, String master) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Dseaworthy.home=" + ROOT,
                "-Dseaworthy.spark=" + APPLICATION,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of("campaign", "--master", master, "--out", out().toString()));
        command.addAll(List.of("--seeds", SEEDS, "--chunk", "3", "--bounds", "elections=1"));
        command.addAll(List.of("--bugs", "vote-not-persisted", "--mutants", "1", "--hunt-seeds", "3"));
        command.addAll(List.of("--conf", "spark.ui.enabled=false"));
        return start(name, command);
    }

    private Process start(String name, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"),
                        "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1",
                        "SPARK_HOME", SPARK_HOME.toString(),
                        "SPARK_LOCAL_IP", "127.0.0.1",
                        "SPARK_LOCAL_DIRS", folder.toString()));
        Process process = builder.start();
        processes.put(name, process);
        return process;
    }

    private Optional<Process> busyMachine() {
        return Stream.of("a", "b")
                .map(processes::get)
                .filter(worker -> worker.descendants().count() >= 2)
                .findFirst();
    }

    private static void killMachine(Process process) {
        List<ProcessHandle> below = process.descendants().toList();
        process.destroyForcibly();
        below.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    /** An orphan that has not been reaped counts as alive, but no longer has a command. */
    private static boolean isRunning(ProcessHandle process) {
        return process.info().command().isPresent();
    }

    private void await(String name, Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertFalse(processes.get(name).waitFor(50, TimeUnit.MILLISECONDS), log(name));
        }
    }

    private List<String> results() throws IOException {
        Path journal = out().resolve("campaign.jsonl");
        String text = Files.exists(journal) ? Files.readString(journal) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().skip(1).toList();
    }

    private Path out() {
        return folder.resolve("the campaign");
    }

    private String log(String name) throws IOException {
        return Files.readString(folder.resolve(name + ".log"));
    }
}
