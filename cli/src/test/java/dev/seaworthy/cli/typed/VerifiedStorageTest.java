package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code storage verify} or a start finds a flipped bit in the state of one replica, and the advice repairs it. */
@Tag("e2e")
@Timeout(180)
class VerifiedStorageTest {
    private static final Pattern COMMAND = Pattern.compile("`seaworthy ([^`]*)`");
    private static final String CONFIRMATION = "the others are permanently lost";

    @TempDir
    Path home;

    private static Shell.Outcome verify(Path data) {
        return Shell.run("storage", "verify", "--json", data.toString());
    }

    /** A restart moves the rows to a table. */
    private static void writeAndStop(Deployment cluster) throws Exception {
        cluster.client(Notes.class).blocking().write("tea", Duration.ofDays(1));
        Path data = cluster.directory(3);
        while (filesWithTheNote(data.resolve("state"), ".log").isEmpty()) {
            Thread.sleep(10);
        }
        cluster.stop(3);
        cluster.restart(3);
        while (filesWithTheNote(data.resolve("state"), ".sst").isEmpty()) {
            Thread.sleep(10);
        }
        cluster.stop(3);
    }

    private static List<Path> filesWithTheNote(Path folder, String suffix) {
        List<Path> found = new ArrayList<>();
        try {
            for (Path file : Directories.files(
                    folder, it -> Files.isRegularFile(it) && it.toString().endsWith(suffix))) {
                if (Files.readString(folder.resolve(file), StandardCharsets.ISO_8859_1)
                        .contains("tea")) {
                    found.add(folder.resolve(file));
                }
            }
        } catch (IOException | UncheckedIOException deletedMeanwhile) {
            // The caller tries again.
        }
        return found;
    }

    private static Path damage(Path folder, String suffix) throws IOException {
        Path file = filesWithTheNote(folder, suffix).get(0);
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        return Files.writeString(file, content.replace("tea", "uea"), StandardCharsets.ISO_8859_1);
    }

    private static List<String> commandsIn(String advice) {
        return COMMAND.matcher(advice).results().map(it -> it.group(1)).toList();
    }

    /** Returns the commands of the advice. */
    private static List<String> damageAndVerify(Path data, String folder, String suffix, String verdict)
            throws IOException {
        assertEquals("clean", verify(data).expect(0).json().get("verdict").asText());
        Path file = damage(data.resolve(folder), suffix);

        JsonNode json = verify(data).expect(1).json();
        String advice = json.get("replacements").get(0).asText();
        String text = Shell.run("storage", "verify", data.toString()).expect(1).out();
        assertTrue(json.findValuesAsText("verdict").contains(verdict), json.toString());
        assertEquals(text.indexOf(advice) + advice.indexOf('`'), text.indexOf('`'), text);
        assertFalse(text.contains("not examined"), text);
        assertTrue(!folder.equals("state") || text.contains(file + " at byte "), text);
        return commandsIn(advice);
    }

    private static Shell.Outcome run(Deployment cluster, String command) {
        return Shell.run((command + " --timeout 60s --endpoints " + cluster.endpoints()).split(" "))
                .expect(0);
    }

    @Test
    void memberWithADamagedTableIsReplaced() throws Exception {
        try (Deployment cluster = new Deployment(Deployment.Kind.MEMBERS_ON_DISK, home, 3, Notes.Rules.SERVICE)) {
            writeAndStop(cluster);

            damageAndVerify(cluster.directory(3), "state", ".sst", "damaged").forEach(it -> run(cluster, it));

            RaftServer added = cluster.members.addMember();
            assertEquals(
                    "tea",
                    ServiceClient.of(Notes.class, added)
                            .blocking()
                            .read(1)
                            .orElseThrow()
                            .text());
        }
    }

    @Test
    void replicaWithADamagedTableIsReplacedOnItsHost() throws Exception {
        try (Deployment cluster = new Deployment(Deployment.Kind.HOSTS_ON_DISK, home, 3, Notes.Rules.SERVICE)) {
            writeAndStop(cluster);

            follow(cluster, damageAndVerify(cluster.directory(3), "state", ".sst", "damaged"));

            Deployment.await(() -> !filesWithTheNote(cluster.directory(3).resolve("state"), ".log")
                    .isEmpty());
            cluster.stop(3);
            assertEquals(
                    1,
                    verify(cluster.directory(3))
                            .expect(0)
                            .json()
                            .get("databases")
                            .size());
        }
    }

    @Test
    void replicaWithADamagedSnapshotIsReplacedOnItsHost() throws Exception {
        try (Deployment cluster = new Deployment(Deployment.Kind.HOSTS_IN_MEMORY, home, 3, Notes.Rules.SERVICE)) {
            snapshotAndStop(cluster, 3, "--group 1");

            follow(cluster, damageAndVerify(cluster.directory(3), "snapshots", "", "amnesia"));

            cluster.stop(3);
            verify(cluster.directory(3)).expect(0);
        }
    }

    @Test
    void groupWithAMajorityIsMovedOffTheHostWhoseSnapshotIsDamaged() throws Exception {
        try (Deployment cluster = new Deployment(Deployment.Kind.HOSTS_IN_MEMORY, home, 3, Notes.Rules.SERVICE)) {
            String advice = haltByDamagedSnapshot(cluster, 3);
            assertTrue(advice.contains("move the group off it"), advice);

            move(cluster, "1,2");
            move(cluster, "3");

            assertHasTheNote(cluster);
        }
    }

    @Test
    void groupWithoutAMajorityIsRecoveredAfterItsSnapshotWasDamaged() throws Exception {
        try (Deployment cluster = new Deployment(Deployment.Kind.HOSTS_IN_MEMORY, home, 3, Notes.Rules.SERVICE)) {
            move(cluster, "2,3");
            String advice = haltByDamagedSnapshot(cluster, 3);
            cluster.stop(3);

            String recover = recoveryAdvisedBy(advice, cluster.directory(3));
            cluster.restart(3);
            Deployment.await(() -> cluster.halts.size() > 1);
            Shell.run(words(
                            recover,
                            "--keep-in",
                            home.toString(),
                            "--endpoints",
                            cluster.endpoints(),
                            "--confirm",
                            CONFIRMATION))
                    .expect(0);

            assertHasTheNote(cluster);
        }
    }

    @Test
    void soleMemberIsRecoveredAfterItsSnapshotWasDamaged() throws Exception {
        try (Deployment cluster = new Deployment(Deployment.Kind.MEMBERS_IN_MEMORY, home, 1, Notes.Rules.SERVICE)) {
            snapshotAndStop(cluster, 1, "");
            damage(cluster.directory(1).resolve("snapshots"), "");
            String advice =
                    assertThrows(Exception.class, () -> cluster.restart(1)).getMessage();

            String recover = recoveryAdvisedBy(advice, cluster.directory(1));
            String code = getClass().getName() + "::notes";
            Shell.run(words(recover, "--state-machine", code, "--confirm", CONFIRMATION))
                    .expect(0);

            cluster.restart(1);
            assertHasTheNote(cluster);
        }
    }

    static CommandHandler notes() {
        return Notes.Rules.SERVICE.inMemory();
    }

    /** Returns the message of the halt. */
    private static String haltByDamagedSnapshot(Deployment cluster, long host) throws Exception {
        snapshotAndStop(cluster, host, "--group 1");
        damage(cluster.directory(host).resolve("snapshots"), "");
        cluster.restart(host);
        Deployment.await(() -> !cluster.halts.isEmpty());
        return cluster.halts.getFirst().evidence();
    }

    /** Runs the command that a message names on a stopped node's directory, and returns the last one that it prints. */
    private static String recoveryAdvisedBy(String message, Path data) {
        List<String> commands = commandsIn(message);
        assertEquals(1, commands.size(), message);
        String report =
                Shell.run(words(commands.getFirst(), data.toString())).expect(1).out();
        assertFalse(report.contains(commands.getFirst()), report);
        return commandsIn(report).getLast();
    }

    private static String[] words(String command, String... more) {
        return Stream.concat(Stream.of(command.split(" ")), Stream.of(more)).toArray(String[]::new);
    }

    private static void assertHasTheNote(Deployment cluster) {
        assertEquals(
                "tea",
                cluster.client(Notes.class).blocking().read(1).orElseThrow().text());
    }

    private static void snapshotAndStop(Deployment cluster, long node, String options) throws Exception {
        cluster.client(Notes.class).blocking().write("tea", Duration.ofDays(1));
        Deployment.await(() -> {
            run(cluster, ("snapshot take " + options).strip());
            return !filesWithTheNote(cluster.directory(node).resolve("snapshots"), "")
                    .isEmpty();
        });
        cluster.stop(node);
    }

    private static void move(Deployment cluster, String hosts) throws Exception {
        runAndAwaitMoves(cluster, "group move 1 --hosts " + hosts);
    }

    private static void runAndAwaitMoves(Deployment cluster, String command) throws Exception {
        run(cluster, command);
        Deployment.await(() -> !run(cluster, "group list").out().contains("moving"));
    }

    private static void follow(Deployment cluster, List<String> commands) throws Exception {
        cluster.restart(3);
        for (String command : commands) {
            runAndAwaitMoves(cluster, command);
        }
    }
}
