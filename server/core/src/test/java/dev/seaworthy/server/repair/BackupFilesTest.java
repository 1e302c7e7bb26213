package dev.seaworthy.server.repair;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFilesTest {
    private static final long TERM = 4;
    private static final long GAP_FIRST = 41;
    private static final long GAP_LAST = 45;

    @TempDir
    Path home;

    @Test
    void entriesAfterAGapCountOnlyIfTheDatabaseIsKnownToReachIt() throws IOException {
        BackupFiles.Item sound = backup("sound", 99, 0, /* hasGap= */ false);
        BackupFiles.Item old = backup("old", 30, 0, /* hasGap= */ false);
        BackupFiles.Item behind = backup("behind", 100, 38, /* hasGap= */ true);
        BackupFiles.Item covered = backup("covered", 100, GAP_LAST, /* hasGap= */ true);

        assertEquals(new EntryId(TERM, GAP_FIRST - 1), behind.certain());
        assertEquals(sound, BackupFiles.mostRecent(List.of(behind, sound)));
        assertEquals(behind, BackupFiles.mostRecent(List.of(old, behind)));
        assertEquals(covered, BackupFiles.mostRecent(List.of(sound, covered)));
    }

    @Test
    void longerLogOfAnEarlierTermDoesNotReplaceOneWithAGap() throws IOException {
        BackupFiles.Item behind = backup("behind", 100, 38, /* hasGap= */ true);
        EntryId last = new EntryId(TERM - 1, 60);
        BackupFiles.Item deposed =
                new BackupFiles.Item(home, new GroupBackup(1, 2, 7, List.of(2L), last, true), List.of(2L), 0, last);

        assertEquals(behind, BackupFiles.mostRecent(List.of(deposed, behind)));
    }

    @Test
    void refusedRestoreKeepsTheUploadOfAnInterruptedOne() throws IOException {
        Path data = Files.createDirectory(home.resolve("data"));
        Path first = backup("first", 9, 0, /* hasGap= */ false).file();
        restore(data, first, GroupReply.Failure.UNKNOWN);

        restore(data, backup("second", 5, 0, /* hasGap= */ false).file(), GroupReply.Failure.REFUSED);

        assertArrayEquals(Files.readAllBytes(first), Files.readAllBytes(data.resolve("backup-of-group-7.set-aside")));
    }

    @Test
    void fileThatAKilledSaveHasLeftBelongsToItsFolder() {
        assertTrue(BackupFiles.isPartOfFolder(BackupFiles.partOf(BackupFiles.fileOf(home, 7))));
        assertTrue(BackupFiles.isPartOfFolder(home.resolve("consistent.draft")));
    }

    private static void restore(Path data, Path backup, GroupReply.Failure failure) throws IOException {
        HostBackups.Loader loader = upload -> {
            upload.transferTo(OutputStream.nullOutputStream());
            return null;
        };
        try (InputStream in = Files.newInputStream(backup)) {
            new HostBackups(data, SpaceBudget.unlimited())
                    .restore(
                            new BackupCalls.Target(7, List.of(1L), 3),
                            in,
                            loader,
                            image -> new GroupReply.Failed<>(failure, "failed"));
        }
    }

    private BackupFiles.Item backup(String name, long last, long databaseIndex, boolean hasGap) throws IOException {
        Checkpoint database = new Checkpoint(new Manifest(0, databaseIndex, databaseIndex, List.of()), home);
        try (OutputStream out = Files.newOutputStream(home.resolve(name))) {
            new GroupBackup(1, 1, 7, List.of(1L), new EntryId(TERM, last), /* stale= */ true)
                    .write(
                            new GroupBackup.Content(Optional.empty(), 0, Optional.of(database)),
                            null,
                            index -> List.of(command(hasGap && index == GAP_FIRST ? GAP_LAST + 1 : index)),
                            out);
        }
        return BackupFiles.verifyFile(home.resolve(name), BackupProgress.NONE);
    }

    private static LogEntry command(long index) {
        return new LogEntry(index, TERM, EntryKind.COMMAND, 0, new byte[1]);
    }
}
