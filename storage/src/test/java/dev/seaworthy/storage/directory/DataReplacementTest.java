package dev.seaworthy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DirectoryInUseException;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.SmallDisk;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a data directory has its old contents, its new ones, or is refused, wherever the replacement ends. */
class DataReplacementTest {
    private static final StoreIdentity OLD = new StoreIdentity(77, new Member(1, 11));
    private static final StoreIdentity NEW = new StoreIdentity(78, new Member(1, 11));

    @TempDir
    Path root;

    @Test
    void directoryReplacementSurvivesAnInterruptionAtAnyStep() throws Exception {
        Path data = root.resolve("data");
        interruptEverywhere(data, root.resolve("data-before-recovery"));
    }

    @Test
    void aDirectoryMayBeNamedByADot() throws Exception {
        Path data = root.resolve("data");
        fill(data, OLD);
        DataReplacement replacement = DataReplacement.of(data.resolve("."));
        fill(replacement.made(), NEW);
        replace(replacement);
        assertHolds(data, NEW);
        assertHolds(root.resolve("data-before-recovery"), OLD);
    }

    @Test
    void mountPointReplacementSurvivesAnInterruptionAtAnyStep() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("data"), "size=256m")) {
            Files.createDirectory(disk.directory().resolve("lost+found"));
            interruptEverywhere(disk.directory(), disk.directory().resolve("before-recovery"));
            assertTrue(Files.exists(disk.directory().resolve("lost+found")));
        }
    }

    @Test
    void dataInUseStaysWhereItIs() throws Exception {
        Path data = root.resolve("data");
        fill(data, OLD);
        DataReplacement replacement = DataReplacement.of(data);
        fill(replacement.made(), NEW);
        DirectoryLock lock = DirectoryLock.acquire(data);
        assertThrows(DirectoryInUseException.class, replacement::takeOut);
        lock.close();
        assertHolds(data, OLD);
    }

    private static void interruptEverywhere(Path data, Path kept) throws IOException {
        boolean interrupted = true;
        for (int last = 1; interrupted; last++) {
            fill(data, OLD);
            Files.writeString(data.resolve("addresses"), "2=two:2380\n");
            DataReplacement first = DataReplacement.of(data, new Interrupted(last));
            assertEquals(kept, first.kept());
            fill(first.made(), NEW);
            interrupted = isInterrupted(first);
            if (interrupted) {
                if (last == 1) {
                    assertHolds(data, OLD);
                } else {
                    StoreException refused = assertThrows(StoreException.class, () -> DataDirectory.identityOf(data));
                    assertTrue(refused.getMessage().contains("repeat `seaworthy recover`"), refused::getMessage);
                }
                DataReplacement again = DataReplacement.of(data);
                assertEquals(last > 1, again.isUnderWay());
                replace(again);
            } else {
                assertTrue(last > 8, "nothing was interrupted");
            }
            assertFalse(DataReplacement.of(data).isUnderWay());
            assertHolds(data, NEW);
            assertHolds(kept, OLD);
            assertFalse(Files.exists(data.resolve("addresses")));
            assertFalse(Files.exists(first.made()));
            clear(data);
            Directories.delete(kept);
        }
    }

    private static boolean isInterrupted(DataReplacement replacement) {
        try {
            replace(replacement);
            return false;
        } catch (IOException e) {
            assertEquals("interrupted", e.getMessage());
            return true;
        }
    }

    private static void replace(DataReplacement replacement) throws IOException {
        replacement.takeOut();
        replacement.putIn();
    }

    /** Writes something like the data of this member. */
    private static void fill(Path directory, StoreIdentity identity) throws IOException {
        Files.createDirectories(directory.resolve("log"));
        Files.writeString(directory.resolve("log/CURRENT"), identity.toString());
        Files.writeString(directory.resolve("lock"), "");
        Files.writeString(directory.resolve("mark-a"), identity.toString());
        Files.write(directory.resolve("identity"), IdentityFile.encode(identity, LogStoreKind.LEVELDB));
    }

    private static void assertHolds(Path directory, StoreIdentity identity) throws IOException {
        assertEquals(identity, DataDirectory.identityOf(directory));
        assertEquals(identity.toString(), Files.readString(directory.resolve("log/CURRENT")));
        assertEquals(identity.toString(), Files.readString(directory.resolve("mark-a")));
        assertTrue(Files.exists(directory.resolve("lock")));
    }

    private static void clear(Path directory) throws IOException {
        for (Path file : Directories.files(directory, it -> directory.equals(it.getParent()))) {
            if (!file.endsWith("lost+found")) {
                Directories.delete(file);
            }
        }
    }

    /** Fails instead of the last of so many moves. */
    private static final class Interrupted implements DataReplacement.Mover {
        private final int last;
        private int moved;

        private Interrupted(int last) {
            this.last = last;
        }

        @Override
        public void rename(Path from, Path to) throws IOException {
            if (++moved == last) {
                throw new IOException("interrupted");
            }
            Directories.rename(from, to);
        }
    }
}
