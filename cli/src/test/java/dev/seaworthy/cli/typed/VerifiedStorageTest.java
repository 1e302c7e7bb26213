package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.storage.Directories;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code storage verify} finds a flipped bit in the state of one replica of three, and its first advice repairs it. */
@Tag("e2e")
@Timeout(180)
class VerifiedStorageTest {
    private static final Pattern COMMAND = Pattern.compile("`seaworthy ([^`]*)`");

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

    /** Returns the commands of the advice. */
    private static List<String> damageAndVerify(Path data, String folder, String suffix, String verdict)
            throws IOException {
        assertEquals("clean", verify(data).expect(0).json().get("verdict").asText());
        Path file = filesWithTheNote(data.resolve(folder), suffix).get(0);
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(file, content.replace("tea", "uea"), StandardCharsets.ISO_8859_1);

        JsonNode json = verify(data).expect(1).json();
        String advice = json.get("replacements").get(0).asText();
        String text = Shell.run("storage", "verify", data.toString()).expect(1).out();
        assertTrue(json.findValuesAsText("verdict").contains(verdict), json.toString());
        assertEquals(text.indexOf(advice) + advice.indexOf('`'), text.indexOf('`'), text);
        assertFalse(text.contains("not examined"), text);
        assertTrue(!folder.equals("state") || text.contains(file + " at byte "), text);
        return COMMAND.matcher(advice).results().map(it -> it.group(1)).toList();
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
            cluster.client(Notes.class).blocking().write("tea", Duration.ofDays(1));
            Deployment.await(() -> {
                run(cluster, "snapshot take --group 1");
                return !filesWithTheNote(cluster.directory(3).resolve("snapshots"), "")
                        .isEmpty();
            });
            cluster.stop(3);

            follow(cluster, damageAndVerify(cluster.directory(3), "snapshots", "", "amnesia"));

            cluster.stop(3);
            verify(cluster.directory(3)).expect(0);
        }
    }

    private static void follow(Deployment cluster, List<String> commands) throws Exception {
        cluster.restart(3);
        for (String command : commands) {
            run(cluster, command);
            Deployment.await(() -> !run(cluster, "group list").out().contains("moving"));
        }
    }
}
