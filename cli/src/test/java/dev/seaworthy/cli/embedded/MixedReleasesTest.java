package dev.seaworthy.cli.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.cli.node.LoopbackPorts;
import dev.seaworthy.node.transport.HostPort;
import java.io.File;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades processes of the built releases under load. {@code .ci/run upgrade} builds those. */
@Tag("e2e")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MixedReleasesTest {
    private static final String RELEASES = System.getProperty("seaworthy.releases");
    private static final String CURRENT = "current";
    private static final Pattern ALARM =
            Pattern.compile(" ERROR |diverged|rolled back|" + UpgradedProcess.SERVED + "[1-9]");

    @TempDir
    Path home;

    private final Map<Integer, Process> processes = new TreeMap<>();
    private List<HostPort> addresses;

    @AfterEach
    void stop() {
        processes.values().forEach(it -> it.destroyForcibly().onExit().join());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3.0", "0.4.0"})
    void upgradeAndRollbackRaiseNoAlarm(String release) throws Exception {
        assumeTrue(RELEASES != null, "there are no built releases: run '.ci/run upgrade'");
        addresses = LoopbackPorts.free(12);
        for (int id = 1; id <= 3; id++) {
            start(id, release);
        }
        awaitService();
        for (int id = 1; id <= 3; id++) {
            restart(id, CURRENT);
        }
        restart(1, "0.4.0");
        restart(2, "0.4.0");

        for (int id = 1; id <= 3; id++) {
            assertEquals(
                    List.of(),
                    Files.readAllLines(log(id)).stream()
                            .filter(ALARM.asPredicate())
                            .toList());
        }
    }

    private void restart(int id, String release) throws Exception {
        try (OutputStream input = processes.get(id).getOutputStream()) {
            input.write('\n');
        }
        processes.get(id).waitFor();
        start(id, release);
        awaitService();
    }

    private void start(int id, String release) throws Exception {
        Path tests = Path.of(UpgradedProcess.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String classes = release.equals(CURRENT)
                ? System.getProperty("java.class.path")
                : tests + File.pathSeparator + Path.of(RELEASES, release) + File.separator + "*";
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classes,
                UpgradedProcess.class.getName(),
                home.resolve("data-" + id).toString(),
                Integer.toString(id)));
        addresses.forEach(it -> command.add(it.toString()));
        processes.put(
                id,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(id).toFile()))
                        .start());
    }

    /** Waits until each process in turn has reported further requests. */
    private void awaitService() throws Exception {
        for (int id = 1; id <= 3; id++) {
            int before = Files.readString(log(id)).length();
            while (!Files.readString(log(id)).substring(before).contains(UpgradedProcess.SERVED)) {
                assertFalse(processes.get(id).waitFor(100, TimeUnit.MILLISECONDS), Files.readString(log(id)));
            }
        }
    }

    private Path log(int id) {
        return home.resolve("log-" + id);
    }
}
