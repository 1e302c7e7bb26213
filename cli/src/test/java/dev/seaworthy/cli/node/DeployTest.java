package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is there to run a node as a service goes with the node. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "checks files for Linux")
class DeployTest {
    private static final Path DEPLOY = Path.of(System.getProperty("seaworthy.home"), "deploy");
    private static final Path UNIT = DEPLOY.resolve("seaworthy.service");

    @Test
    void everyVariableThatIsSetIsRecognized() throws IOException {
        List<String> known = NodeConfigKeys.inFile().stream()
                .flatMap(key -> Stream.of(NodeConfigKeys.variableOf(key), NodeConfigKeys.defaultVariableOf(key)))
                .toList();
        TreeSet<String> set = new TreeSet<>();
        for (Path file : List.of(UNIT, DEPLOY.resolve("Dockerfile"))) {
            Matcher variable =
                    Pattern.compile(NodeConfigKeys.PREFIX + "[A-Z_]+").matcher(Files.readString(file));
            while (variable.find()) {
                set.add(variable.group());
                assertTrue(known.contains(variable.group()), file + ": " + variable.group());
            }
        }
        assertTrue(
                set.contains("SEAWORTHY_NODE_DATA") && set.contains("SEAWORTHY_NODE_DEFAULT_HEALTH_PORT"),
                set::toString);
    }

    @Test
    void unitAndImageStartTheInstalledLauncher() throws IOException {
        assertTrue(Files.readString(UNIT).contains("ExecStart=/bin/sh /opt/seaworthy/seaworthy node --config "));
        String image = Files.readString(DEPLOY.resolve("Dockerfile"));
        assertTrue(image.contains("cp seaworthy LICENSE /opt/seaworthy/"));
        assertTrue(image.contains("ENTRYPOINT [\"/opt/seaworthy/seaworthy\"]"));
    }

    /** The node's disk may have lost writes that it had acknowledged: a restart could build on them. */
    @Test
    void onlyAHaltedNodeIsNotRestarted() throws IOException {
        String code = setting("Environment=" + NodeCommand.HALT_CODE);
        assertEquals(code, setting("RestartPreventExitStatus"));
        assertEquals(Integer.parseInt(code), NodeCommand.haltCode(code));
        // A JVM that has no memory ends with 1, a node that finds no address to listen at with 2.
        assertFalse(List.of("0", "1", "2").contains(code));
        assertEquals("0", setting("StartLimitIntervalSec"));
    }

    @Test
    void filesThatRootPutsBesideTheDataAreOwnedByTheService() throws IOException {
        String folder = "/var/lib/" + setting("StateDirectory");
        assertEquals(folder, setting("WorkingDirectory"));
        String give = "+/bin/chown -Rh --reference=" + folder + "/ " + folder + "/";
        assertEquals(give, setting("ExecStartPre"));
        assertEquals(give, setting("ExecReload"));
    }

    private static String setting(String name) throws IOException {
        return Files.readAllLines(UNIT).stream()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElseThrow(() -> new AssertionError(UNIT + " does not set " + name));
    }

    @ParameterizedTest
    @CsvSource({"seaworthy.service, seaworthy.service", "seaworthy-backup.service, seaworthy-backup.timer"})
    void systemdFindsNothingWrongWithTheUnit(String service, String enabled) throws Exception {
        assumeTrue(
                isInstalled("systemd-analyze"), "systemd-analyze is not on the PATH: Debian's package systemd has it");
        String unit = DEPLOY.resolve(service).toString();
        assertEquals(
                "",
                run("systemd-analyze", "verify", unit, DEPLOY.resolve(enabled).toString()));
        String security = run("systemd-analyze", "security", "--offline=yes", "--no-pager", unit);
        Matcher exposure =
                Pattern.compile("exposure level for " + service + ": ([0-9.]+)").matcher(security);
        assertTrue(exposure.find(), security);
        assertTrue(Double.parseDouble(exposure.group(1)) <= 1.5, security);
    }

    static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    static boolean isInstalled(String tool) {
        String path = System.getenv("PATH");
        return path != null
                && Stream.of(path.split(File.pathSeparator)).anyMatch(it -> Files.isExecutable(Path.of(it, tool)));
    }
}
