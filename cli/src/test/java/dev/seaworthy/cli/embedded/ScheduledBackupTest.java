package dev.seaworthy.cli.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.LocalCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command lines of the backup's systemd unit and CronJob against a member and a host. */
@Tag("e2e")
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs commands for Linux")
class ScheduledBackupTest {
    private static final Path DEPLOY = Path.of(System.getProperty("seaworthy.home"), "deploy");
    private static final Path UNIT = DEPLOY.resolve("seaworthy-backup.service");
    private static final Path CRON_JOB = DEPLOY.resolve("kubernetes/backup/cronjob.yaml");

    @TempDir
    Path home;

    @Test
    void unitAndCronJobBackUpAMemberThatRequiresALogin() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(home.resolve("cluster"), 1)) {
            cluster.startAll();
            cluster.awaitLeader(Duration.ofSeconds(60));
            String endpoints = cluster.clients().get(1L).toString();
            Shell.run("put", "key", "value", "--endpoints", endpoints).expect(0);
            enableAuthentication(endpoints);

            String said =
                    run(unitArguments(), "--endpoints", endpoints).expect(2).err();
            assertTrue(said.contains("set SEAWORTHY_USER"), said);
            ProcessBuilder unit = Shell.process(unitArguments().toArray(String[]::new));
            succeed(unit, Map.of("SEAWORTHY_ENDPOINTS", endpoints, "SEAWORTHY_USER", "root:secret"));
            run(cronJobArguments(), "--endpoints", endpoints, "--user", "root:secret")
                    .expect(0);
        }
        for (String volume : List.of("seaworthy-backup", "seaworthy")) {
            String said = Shell.run("snapshot", "verify", onlyBackupIn(volume).toString())
                    .expect(0)
                    .out();
            assertTrue(said.contains("valid; 1 key"), said);
        }
    }

    @Test
    void unitAndCronJobBackUpAllGroupsOfAHost() throws Exception {
        try (GroupCluster cluster = new GroupCluster(
                home.resolve("hosts"), 1, (id, server) -> server.stateMachines(group -> new MemoryCounter()))) {
            cluster.client.createGroup(7, List.of(1L)).join();
            cluster.execute(7, "add");
            String endpoints = cluster.endpoints();

            String said =
                    run(unitArguments(), "--endpoints", endpoints).expect(2).err();
            assertTrue(said.contains("this is a GroupServer"), said);
            run(unitArguments(), "--all-groups", "--endpoints", endpoints).expect(0);
            run(cronJobArguments(), "--all-groups", "--endpoints", endpoints).expect(0);
            Path first = onlyBackupIn("seaworthy");
            List<String> keepOne =
                    List.of("snapshot", "rotate", first.getParent().toString(), "--keep=1");
            run(keepOne, "--all-groups", "--endpoints", endpoints).expect(0);
            assertTrue(Files.notExists(first));
        }
        for (String volume : List.of("seaworthy-backup", "seaworthy")) {
            String said = Shell.run("snapshot", "verify", onlyBackupIn(volume).toString())
                    .expect(0)
                    .out();
            assertTrue(said.contains("the catalog and 1 group"), said);
        }
    }

    @Test
    void unitPublishesTheMetricThatTheAlertReads() throws Exception {
        String script = find(UNIT, "(?s)\nExecStartPost=-\\+/bin/sh -c '(.*?)'\n")
                .replace("\\\n", " ")
                .replace("$$", "$")
                .replace("%%", "%");
        long before = Instant.now().getEpochSecond();
        succeed(new ProcessBuilder("/bin/sh", "-c", script), Map.of("SEAWORTHY_BACKUP_METRICS", home.toString()));

        Path file = home.resolve("seaworthy-backup.prom");
        String[] sample = Files.readString(file).strip().split(" ");
        assertTrue(Files.readString(DEPLOY.resolve("prometheus/alerts.yml")).contains("(" + sample[0] + "["));
        assertTrue(Long.parseLong(sample[1]) >= before, sample[1]);
        assertEquals("rw-r--r--", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    private List<String> unitArguments() throws IOException {
        String options = find(UNIT, "\nEnvironment=\"SEAWORTHY_BACKUP_OPTIONS=(.*)\"");
        String line = find(UNIT, "\nExecStart=/bin/sh /opt/seaworthy/seaworthy (.*)");
        return relocated(line.replace("$SEAWORTHY_BACKUP_OPTIONS", options).split(" "));
    }

    private List<String> cronJobArguments() throws IOException {
        return relocated(find(CRON_JOB, "args: \\[(.*)]").split(", "));
    }

    private List<String> relocated(String[] arguments) {
        return Stream.of(arguments)
                .map(it -> it.replace("/var/lib/", home + "/"))
                .toList();
    }

    private Path onlyBackupIn(String volume) throws IOException {
        try (Stream<Path> files = Files.list(home.resolve(volume).resolve("backups"))) {
            List<Path> backups =
                    files.filter(it -> !it.endsWith(".rotate.lock")).toList();
            assertEquals(1, backups.size(), backups::toString);
            return backups.get(0);
        }
    }

    private static String find(Path file, String pattern) throws IOException {
        Matcher matcher = Pattern.compile(pattern).matcher(Files.readString(file));
        assertTrue(matcher.find(), file + " lacks " + pattern);
        return matcher.group(1);
    }

    private static Shell.Outcome run(List<String> arguments, String... more) {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of(more));
        return Shell.run(all.toArray(String[]::new));
    }

    private static void succeed(ProcessBuilder command, Map<String, String> environment) throws Exception {
        command.environment().putAll(environment);
        Process process = command.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), said);
    }

    private static void enableAuthentication(String endpoints) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream("secret\n".getBytes(UTF_8)));
        try {
            Shell.run("user", "add", "root", "--endpoints", endpoints).expect(0);
        } finally {
            System.setIn(before);
        }
        Shell.run("user", "grant-role", "root", "root", "--endpoints", endpoints)
                .expect(0);
        Shell.run("auth", "enable", "--endpoints", endpoints).expect(0);
    }
}
