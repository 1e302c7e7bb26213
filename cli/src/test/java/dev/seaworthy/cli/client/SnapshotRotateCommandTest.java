package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.UnusedAddress;
import io.grpc.Server;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code seaworthy snapshot rotate} deletes, and when. */
@Tag("e2e")
class SnapshotRotateCommandTest {
    private static final Path BACKUP =
            Path.of(System.getProperty("seaworthy.home"), "cli/src/test/resources/released/0.3.0/backup");

    private static final String OLDEST = "seaworthy-20010101T000000.000Z";
    private static final String OLD = "seaworthy-20020101T000000.000Z";

    @TempDir
    Path directory;

    @Test
    void onlyTheOldestBackupsOfItsOwnSeriesAreDeleted() throws IOException {
        Set<String> kept = new HashSet<>(Set.of(
                OLD,
                OLDEST + ".gz",
                "copy-of-" + OLDEST,
                "manual.part",
                "seaworthy-all-groups-20000101T000000.000Z",
                "seaworthy-group-7-20000101T000000.000Z.part"));
        for (String name : kept) {
            create(name);
        }
        create(OLDEST);

        Shell.Outcome outcome = rotate(intact(), "--keep=2", "--json").expect(0);

        kept.add(savedName(outcome));
        assertEquals(kept, names());
        assertEquals("deleted " + directory.resolve(OLDEST), outcome.err().strip());
    }

    @Test
    void backupsOfAnotherClusterAreNeitherCountedNorDeleted() throws IOException {
        byte[] foreign = intact();
        foreign[Long.BYTES] ^= 1;
        Files.write(directory.resolve(OLDEST), foreign);
        Files.write(directory.resolve(OLD), intact());

        Shell.Outcome outcome = rotate(intact(), "--keep=1", "--json").expect(0);

        assertEquals(Set.of(OLDEST, savedName(outcome)), names());
        assertTrue(
                outcome.err().contains("other clusters or accounts, up to " + directory.resolve(OLDEST)), outcome::err);
    }

    @Test
    void newBackupIsKeptAfterTheClockWasSetBack() throws IOException {
        create("seaworthy-29990101T000000.000Z");
        String saved = savedName(rotate(intact(), "--keep=1", "--json").expect(0));
        assertEquals(Set.of(saved), names());
    }

    @Test
    void leftoversAreDeletedButNoBackupIfTheClusterIsDown() throws IOException {
        create(OLDEST);
        create(OLD);
        create("seaworthy-20030101T000000.000Z.part.lock");
        create("seaworthy-20030101T000000.000Z.part");
        create("seaworthy-20000101T000000.000Z.part/catalog");
        try (UnusedAddress down = new UnusedAddress()) {
            run(down.toString(), "--keep=1", "--timeout=200ms").expect(4);
        }
        assertEquals(Set.of(OLDEST, OLD), names());
    }

    @Test
    void damagedDownloadReplacesNoBackup() throws IOException {
        create(OLD);
        byte[] damaged = intact();
        damaged[damaged.length - 40] ^= 1;
        rotate(damaged, "--keep=1").expect(1);
        rotate(damaged, "--keep=1", "--checksum-only").expect(1);
        assertEquals(Set.of(OLD), names());
    }

    @Test
    void backupWithACorrectChecksumMustAlsoLoad() throws Exception {
        create(OLD);
        byte[] bytes = intact();
        int indexOffset = 4 * Long.BYTES;
        int checksumOffset = bytes.length - 32;
        // The head now ends before the state does.
        ByteBuffer.wrap(bytes).putLong(indexOffset, 1);
        MessageDigest checksum = MessageDigest.getInstance("SHA-256");
        checksum.update(bytes, 0, checksumOffset);
        checksum.digest(bytes, checksumOffset, 32);

        String said = rotate(bytes, "--keep=1").expect(1).err();

        assertTrue(said.contains("do not go together"), said);
        assertEquals(Set.of(OLD), names());
        rotate(bytes, "--keep=1", "--checksum-only").expect(0);
    }

    @Test
    void secondRotationLeavesTheFilesOfARunningOne() throws IOException {
        create(OLD + ".part");
        BackupSeries running = BackupSeries.lock(directory, "seaworthy");
        try (running) {
            String said = rotate(intact(), "--keep=1").expect(2).err();
            assertTrue(said.contains("another 'snapshot rotate' is running"), said);
        }
        assertEquals(Set.of(OLD + ".part"), names());
    }

    @Test
    void keepingNoBackupIsRefused() throws IOException {
        create(OLD);
        rotate(intact(), "--keep=0").expect(2);
        assertEquals(Set.of(OLD), names());
    }

    private static byte[] intact() throws IOException {
        return Files.readAllBytes(BACKUP);
    }

    private static String savedName(Shell.Outcome outcome) {
        return Path.of(outcome.json().get("file").asText()).getFileName().toString();
    }

    private void create(String name) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.createFile(directory.resolve(name));
    }

    private Set<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.equals(".rotate.lock"))
                    .collect(Collectors.toSet());
        }
    }

    private Shell.Outcome rotate(byte[] sent, String... options) throws IOException {
        Server member = SnapshotCommandTest.behind(ByteString.copyFrom(sent), 0);
        try {
            return run("127.0.0.1:" + member.getPort(), options);
        } finally {
            member.shutdownNow();
        }
    }

    private Shell.Outcome run(String endpoint, String... options) {
        List<String> all =
                new ArrayList<>(List.of("snapshot", "rotate", directory.toString(), "--endpoints", endpoint));
        all.addAll(List.of(options));
        return Shell.run(all.toArray(String[]::new));
    }
}
