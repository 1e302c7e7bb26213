package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.typed.ServiceProcesses.IDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.cli.ClassCache;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.embedded.Bookings.Booking;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.cli.typed.ServiceProcess;
import dev.seaworthy.cli.typed.ServiceProcesses;
import dev.seaworthy.cli.typed.ServiceProcesses.Code;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.ServiceClient;
import java.io.File;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Upgrades processes of the built releases under load. {@code .ci/run} builds the previous one, and {@code .ci/run
 * upgrade} also the last one that has created logs of commands.
 */
@Tag("e2e")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MixedReleasesTest {
    private static final String RELEASES = System.getProperty("seaworthy.releases");
    private static final String CURRENT = "current";
    private static final String PREVIOUS = "0.6.0";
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

    @Test
    void membersHostsAndNodesOfThePreviousReleaseAreUpgradedAndRolledBackUnderLoad() throws Exception {
        upgradeFrom(PREVIOUS);
        restart(1, PREVIOUS);

        assertNoAlarm();
    }

    @ParameterizedTest
    @EnumSource
    @DefaultCases({2, 3})
    void typedServiceOfThePreviousReleaseIsUpgradedUnderLoad(ServiceProcess.Kind kind) throws Exception {
        assumeBuilt(PREVIOUS);
        Code current = Code.current(Bookings.Rules.class);
        try (ServiceProcesses cluster = new ServiceProcesses(home, kind)) {
            cluster.form(current.withClassPath(classPath(PREVIOUS)));
            ServiceClient<Bookings> client = cluster.client(Bookings.class);
            List<Booking> rows;
            try (BookingLoad load = new BookingLoad(client)) {
                load.awaitProgress();
                cluster.deploy(1, current);
                // So far, the previous release has led. Now it follows.
                load.awaitProgress();
                cluster.transferLeadership(1);
                for (int id : List.of(2, 3)) {
                    load.awaitProgress();
                    cluster.deploy(id, current);
                }
                load.awaitProgress();
                rows = load.finish();
            }
            assertRows(rows, cluster, client, IDS);
            for (int id : IDS) {
                assertEquals(
                        List.of(),
                        cluster.log(id).lines().filter(ALARM.asPredicate()).toList());
            }
        }
    }

    private static void assumeBuilt(String release) {
        assumeTrue(
                RELEASES != null && Files.isDirectory(Path.of(RELEASES, release)),
                "release " + release + " has not been built: run '.ci/run upgrade' in a clone with the history");
    }

    private void upgradeFrom(String release) throws Exception {
        assumeBuilt(release);
        addresses = TestPorts.free(12);
        for (int id = 1; id <= 3; id++) {
            start(id, release);
        }
        awaitService();
        for (int id = 1; id <= 3; id++) {
            restart(id, CURRENT);
        }
    }

    private void assertNoAlarm() throws Exception {
        for (int id = 1; id <= 3; id++) {
            assertEquals(
                    List.of(),
                    Files.readAllLines(log(id)).stream()
                            .filter(ALARM.asPredicate())
                            .toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void serviceThatReplicatesCommandsSwitchesToOutcomesUnderLoad(ServiceProcess.Kind kind) throws Exception {
        assumeBuilt("0.5.0");
        Code next = Code.current(Bookings.NextRules.class);
        try (ServiceProcesses cluster = new ServiceProcesses(home, kind)) {
            Code current = Code.current(Bookings.Rules.class);
            cluster.form(current.withClassPath(classPath("0.5.0")));
            ServiceClient<Bookings> client = cluster.client(Bookings.class);
            List<Booking> rows;
            try (BookingLoad load = new BookingLoad(client)) {
                deployAll(cluster, load, current.withClassPath(classPath(PREVIOUS)));
                awaitServiceLog(cluster, "commands", 3);

                cluster.deploy(1, current);
                // A leader that still replays its commands would be replaced before it can switch.
                assertFalse(cluster.replica(1, Bookings.class, client.position())
                        .page(0)
                        .isEmpty());
                cluster.transferLeadership(1);
                awaitServiceLog(cluster, "outcomes", 3);
                // The previous release leads again, now with outcomes.
                cluster.transferLeadership(2);
                deployAll(cluster, load, next);
                CallFailedException failure = assertThrows(
                        CallFailedException.class,
                        cluster.client(Bookings.Next.class).blocking()::bookAndFail);
                assertEquals(CallFailedException.Reason.BUG, failure.reason());
                load.awaitProgress();
                rows = load.finish();
            }
            assertRows(rows, cluster, client, IDS);
            for (int id : IDS) {
                assertEquals(
                        List.of(),
                        cluster.log(id)
                                .lines()
                                .filter(ALARM.asPredicate())
                                .filter(it -> !it.contains("bookAndFail"))
                                .toList());
            }

            if (kind.isHost()) {
                Shell.run("host", "rebalance", cluster.endpointsOption()).expect(ExitCode.CLEAN);
                String hosts =
                        Shell.run("host", "list", cluster.endpointsOption()).out();
                IDS.forEach(id ->
                        assertTrue(hosts.contains(cluster.clientAddress(id).toString()), hosts));
            } else {
                assertBackupRestores(rows, cluster, kind);
                Shell.run("member", "add", "--peer=" + cluster.peerAddress(4), cluster.endpointsOption())
                        .expect(ExitCode.CLEAN);
                cluster.start(4, Code.current(Bookings.OtherRules.class));
                cluster.awaitHealth();
                assertRows(rows, cluster, client, List.of(4));
            }
        }
    }

    private static void deployAll(ServiceProcesses cluster, BookingLoad load, Code code) throws Exception {
        for (int id : IDS) {
            load.awaitProgress();
            cluster.deploy(id, code);
        }
        load.awaitProgress();
    }

    /** Waits until a clean status says this of the cluster and in so many rows, and nothing in the other rows. */
    private static void awaitServiceLog(ServiceProcesses cluster, String expected, int rows) throws Exception {
        List<String> wanted = Collections.nCopies(1 + rows, expected);
        long begun = System.nanoTime();
        Shell.Outcome status = cluster.status();
        while (status.code() != ExitCode.CLEAN || !wanted.equals(status.json().findValuesAsText("serviceLog"))) {
            assertTrue(System.nanoTime() - begun < TimeUnit.MINUTES.toNanos(1), status.out());
            Thread.sleep(50);
            status = cluster.status();
        }
    }

    private static void assertRows(
            List<Booking> rows, ServiceProcesses cluster, ServiceClient<Bookings> client, List<Integer> ids) {
        assertIterableEquals(rows, BookingLoad.rowsOf(client.blocking()));
        for (int id : ids) {
            assertIterableEquals(rows, BookingLoad.rowsOf(cluster.replica(id, Bookings.class, client.position())));
        }
    }

    private void assertBackupRestores(List<Booking> rows, ServiceProcesses cluster, ServiceProcess.Kind kind)
            throws Exception {
        Path backup = home.resolve("backup");
        Shell.run("snapshot", "save", backup.toString(), cluster.endpointsOption())
                .expect(ExitCode.CLEAN);
        RaftServer.restoreBackup(backup, home.resolve("restored/node-1/data"));
        try (EmbeddedCluster restored = EmbeddedCluster.start(home.resolve("restored"), 1, (id, server) -> {
            server.requestTimeout(Duration.ofMinutes(1));
            if (kind == ServiceProcess.Kind.MEMBER_ON_DISK) {
                server.durableStateMachine(Bookings.OtherRules.SERVICE.onDisk());
            } else {
                server.stateMachine(Bookings.OtherRules.SERVICE.inMemory());
            }
        })) {
            Bookings.Next service =
                    ServiceClient.of(Bookings.Next.class, restored.server(1)).blocking();
            assertIterableEquals(rows, BookingLoad.rowsOf(service));
            assertThrows(CallFailedException.class, service::bookAndFail);
            assertTrue(service.book().id() > rows.size());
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

    private static String classPath(String release) throws Exception {
        Path tests = Path.of(UpgradedProcess.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        return release.equals(CURRENT)
                ? System.getProperty("java.class.path")
                : tests + File.pathSeparator + Path.of(RELEASES, release) + File.separator + "*";
    }

    private void start(int id, String release) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                release.equals(CURRENT) ? ClassCache.jvmOption() : "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath(release),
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
