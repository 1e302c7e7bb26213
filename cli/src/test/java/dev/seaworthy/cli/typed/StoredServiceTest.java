package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.ReleasedDataTest;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.service.StoredService;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.store.Rows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads backups and stopped directories without the rules. */
@Tag("e2e")
@Timeout(120)
class StoredServiceTest {
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path home;

    private final List<String> replayed = new ArrayList<>();

    private StoredService open(Path source, OptionalLong group) {
        return StoredService.open(
                source,
                group,
                home.resolve("scratch"),
                BackupProgress.NONE,
                (index, outcome, before) -> replayed.add(outcome.method() + " after " + notesIn(before)));
    }

    private static long notesIn(Rows rows) {
        byte[] prefix = "notes\0".getBytes(StandardCharsets.US_ASCII);
        return Stream.generate(rows.scan(prefix, Rows.endOf(prefix), false)::next)
                .takeWhile(Objects::nonNull)
                .count();
    }

    private void assertRefused(String advice, Path source, OptionalLong group) {
        String message =
                assertThrows(BadInputException.class, () -> open(source, group)).getMessage();
        assertTrue(message.contains(advice), message);
    }

    private static Shell.Outcome snapshot(Object... arguments) {
        return Shell.run(Stream.concat(Stream.of("snapshot"), Stream.of(arguments))
                .map(Object::toString)
                .toArray(String[]::new));
    }

    private static Map<Path, String> contentOf(Path folder) throws IOException {
        Map<Path, String> content = new TreeMap<>();
        for (Path file : Directories.files(folder, it -> true)) {
            content.put(file, Files.size(file) + " bytes at " + Files.getLastModifiedTime(file));
        }
        return content;
    }

    @ParameterizedTest
    @EnumSource(Deployment.Kind.class)
    @DefaultCases({1, 4})
    void backupsAndDirectoriesHaveTheSameRows(Deployment.Kind kind) throws Exception {
        OptionalLong group = kind.hasHosts() ? OptionalLong.of(1) : OptionalLong.empty();
        String ofGroup = kind.hasHosts() ? "--group=1" : "--json";
        Path backup = home.resolve("backup");
        Path data;
        try (Deployment cluster = new Deployment(kind, home.resolve("old"), 1, Notes.Rules.SERVICE)) {
            String endpoints = "--endpoints=" + cluster.endpoints();
            Notes notes = cluster.client(Notes.class).blocking();
            notes.write("tea", DAY);
            snapshot("take", ofGroup, endpoints).expect(0);
            notes.write("milk".repeat(100_000), DAY);
            notes.write("sugar", DAY);
            snapshot("save", backup, ofGroup, endpoints).expect(0);
            if (kind.hasHosts()) {
                snapshot("save", home.resolve("all"), "--all-groups", endpoints).expect(0);
            }
            data = cluster.directory(1);
            assertRefused("in use", data, group);
        }
        Map<Path, String> before = contentOf(data);
        snapshot("save", home.resolve("stale"), "--allow-stale", "--data", data, ofGroup)
                .expect(0);
        long digest;
        try (StoredService stored = open(data, group)) {
            assertEquals(3, notesIn(stored.state().rows()));
            digest = stored.state().rows().digest();
        }
        if (!kind.isOnDisk()) {
            assertEquals(List.of("write after 1", "write after 2"), replayed);
        }
        for (Path source : List.of(backup, home.resolve("stale"), kind.hasHosts() ? home.resolve("all") : backup)) {
            try (StoredService stored = open(source, group)) {
                assertEquals(digest, stored.state().rows().digest());
                assertEquals(3, notesIn(stored.state().rows()));
            }
        }
        assertEquals(before, contentOf(data));

        assertRefused("--group", data, kind.hasHosts() ? OptionalLong.empty() : OptionalLong.of(1));
        assertRefused("--group", backup, OptionalLong.of(2));
        if (kind.hasHosts()) {
            assertRefused("name one with --group", home.resolve("all"), OptionalLong.empty());
            assertRefused("no working replica of group 2", data, OptionalLong.of(2));
        }
        byte[] bytes = Files.readAllBytes(backup);
        bytes[bytes.length / 2] ^= 1;
        assertRefused("is damaged", Files.write(backup, bytes), group);
        assertTrue(Directories.isEmpty(home.resolve("scratch")));
    }

    /** Without the rules, the whole database would be given up, although they can salvage most of it. */
    @Test
    void damagedDatabaseIsNotGivenUpWithoutTheRules() throws Exception {
        Path data = home.resolve("data");
        try (Deployment old =
                new Deployment(Deployment.Kind.MEMBERS_ON_DISK, home.resolve("old"), 1, Notes.Rules.SERVICE)) {
            old.client(Notes.class).blocking().write("tea", DAY);
            old.members.server(1).saveBackup(home.resolve("backup"));
        }
        snapshot("restore", home.resolve("backup"), "--dir", data, "--peers=1=127.0.0.1:1", "--clients=1=127.0.0.1:2")
                .expect(0);
        data = data.resolve("node-1/data");
        Files.write(data.resolve("state/current/00000001.pairs"), new byte[10]);
        assertRefused("--state-machine", data, OptionalLong.empty());
        String refusal = snapshot(
                        "save", home.resolve("stale"), "--allow-stale", "--data", data, "--accept-damaged-database")
                .expect(2)
                .err();
        assertTrue(refusal.contains("--state-machine"), refusal);
    }

    @Test
    void sourceWithoutAServiceIsRefused() throws Exception {
        Path backup = home.resolve("backup");
        Path data;
        try (EmbeddedCluster cluster = EmbeddedCluster.startKeyValueStore(home.resolve("old"), 1)) {
            cluster.server(1).saveBackup(backup);
            data = cluster.directory(1);
        }
        assertRefused("no typed service", backup, OptionalLong.empty());
        assertRefused("no typed service", data, OptionalLong.empty());
        assertRefused("there is no file or folder", home.resolve("typo"), OptionalLong.empty());
        assertRefused("data directory", Files.createDirectory(home.resolve("empty")), OptionalLong.empty());
    }

    @Test
    void logWithCommandsNeedsTheRulesButItsBackupDoesNot() throws Exception {
        ReleasedDataTest.unzip(ReleasedDataTest.FOURTH.resolveSibling("0.5.0").resolve("services.zip"), home);
        assertRefused("commands as in release 0.5.0", home.resolve("in-memory"), OptionalLong.empty());
        for (String name : List.of("backup-in-memory", "backup-on-disk")) {
            try (StoredService stored = open(home.resolve(name), OptionalLong.empty())) {
                assertTrue(stored.state().position() > 0);
            }
        }
    }
}
