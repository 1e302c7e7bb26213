package dev.seaworthy.cli.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.seaworthy.cli.Main;
import dev.seaworthy.cli.node.Nodes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes of this build on JVMs for ARM, under QEMU, and for Windows, under Wine. */
@Tag("e2e")
@Timeout(900)
@EnabledIfSystemProperty(
        named = "seaworthy.jdk.aarch64",
        matches = ".+",
        disabledReason = "needs the emulated JVMs that .ci/run platforms sets up")
class EmulatedPlatformsTest {
    private static final Path ROOT = Path.of(System.getProperty("seaworthy.home"));
    private static final String HOST = "host";
    private static final String WINDOWS = "windows";

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"host, aarch64", "aarch64, host", "host, windows", "windows, host"})
    void dataOfACrashedMemberOpensOnTheOtherPlatformAndCanBeDeleted(String creator, String other) throws Exception {
        String addresses = String.join(",", Nodes.freeAddresses(2));
        List<String> platforms = List.of(creator, other, creator);
        for (int round = 1; round <= platforms.size(); round++) {
            String output = java(
                    platforms.get(round - 1),
                    CountingMember.class,
                    "data",
                    addresses,
                    round < platforms.size() ? "crash" : "delete");

            long count = (long) round * CountingMember.COMMANDS;
            assertTrue(output.contains("counts " + List.of(count, count)), output);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"aarch64", WINDOWS})
    void seedsHaveTheSameHash(String platform) throws Exception {
        for (String arguments :
                List.of("hash --seeds 1..20", "hash --seeds 1..3 --profile durable", "sim --groups --seeds 1..3")) {
            assertEquals(
                    hashIn(java(HOST, Main.class, arguments.split(" "))),
                    hashIn(java(platform, Main.class, arguments.split(" "))),
                    arguments);
        }
    }

    @Test
    void batchFileRunsTheCommandsAndPassesOnTheirExitCodes() throws Exception {
        Path installation =
                Files.createDirectories(home.resolve("Programs (x86)/lib")).getParent();
        Files.copy(ROOT.resolve("seaworthy.cmd"), installation.resolve("seaworthy.cmd"));
        Files.writeString(installation.resolve("stale read.edn"), """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 1, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :read, :value 2}
        """.replace("\n", "\r\n"));
        // A command line of a batch file is too short for the class path of the tests.
        List<String> folders = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(":")) {
            if (entry.endsWith(".jar")) {
                Files.copy(
                        Path.of(entry),
                        installation.resolve("lib").resolve(Path.of(entry).getFileName()));
            } else {
                folders.add(entry);
            }
        }
        ProcessBuilder cmd = new ProcessBuilder().directory(installation.toFile());
        cmd.environment().put("SEAWORTHY_CLASSPATH", String.join(";", folders));
        String shell = jdkOf(WINDOWS) + "/cmd";

        assertTrue(run(0, cmd.command(shell, "seaworthy.cmd", "sim", "--seeds", "1..2"))
                .contains("No violation"));
        assertTrue(run(1, cmd.command(shell, "seaworthy.cmd", "check", "stale read.edn"))
                .contains("linearizable"));
        // Through a shell, because this JVM may have no UTF-8 for arguments.
        String put = "LC_ALL=C.UTF-8 \"$0\" seaworthy.cmd put $(printf '\\346\\227\\245') value";
        assertTrue(run(2, cmd.command("sh", "-c", put, shell)).contains("cannot pass"));
        assertTrue(
                run(0, cmd.command(shell, "seaworthy.cmd", "cluster", "--demo")).contains("the same history"));
    }

    private static String hashIn(String output) {
        return Pattern.compile("[0-9a-f]{32}")
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static String jdkOf(String platform) {
        String folder = System.getProperty("seaworthy.jdk." + platform, "");
        assumeFalse(folder.isEmpty(), "there is no JDK for " + platform);
        return folder;
    }

    private String java(String platform, Class<?> main, String... arguments) throws Exception {
        String folder = platform.equals(HOST) ? System.getProperty("java.home") + "/bin" : jdkOf(platform);
        String classPath = System.getProperty("java.class.path").replace(':', platform.equals(WINDOWS) ? ';' : ':');
        List<String> command = new ArrayList<>(List.of(
                folder + "/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "-cp",
                classPath,
                main.getName()));
        command.addAll(List.of(arguments));
        return run(0, new ProcessBuilder(command).directory(home.toFile()));
    }

    /** The output goes to a file, because Wine's services would hold a pipe open. */
    private String run(int exitCode, ProcessBuilder command) throws Exception {
        Path log = Files.createTempFile(home, "output", ".log");
        Process process =
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            process.getOutputStream().close();
            int actual = process.waitFor();
            String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            assertEquals(exitCode, actual, output);
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
