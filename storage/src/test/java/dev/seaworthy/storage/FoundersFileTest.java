package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.directory.FoundersFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a data directory knows of the members that its cluster began with. */
class FoundersFileTest {
    private static final StoreIdentity IDENTITY = DataDirectoryTest.IDENTITY;
    private static final Configuration FORMATTED = LogModel.CONFIGURATION;
    private static final Configuration BEGUN = FORMATTED.withVoter(new Member(4, 14));

    @TempDir
    private Path root;

    private long founders() {
        try (DataDirectory directory = DataDirectory.open(root, IDENTITY)) {
            return directory.founders();
        }
    }

    private void write(StorageBatch batch) {
        try (DataDirectory directory = DataDirectory.open(root, IDENTITY)) {
            directory.log().write(batch);
        }
    }

    private Path file() {
        return root.resolve(FoundersFile.NAME);
    }

    private void initWithLog() throws IOException {
        DataDirectory.init(root, IDENTITY, FORMATTED);
        byte[] begun = ConfigurationCodec.encode(BEGUN);
        LogEntry first = new LogEntry(1, 1, EntryKind.CONFIGURATION, 0, begun);
        write(new StorageBatch(1, new HardState(1, null, 0, false), 0, null, List.of(first)));
        // As a release that does not know this file leaves the directory.
        Files.delete(file());
    }

    @Test
    void aNewDirectoryBelongsToTheMembersItWasFormattedWith() {
        DataDirectory.init(root, IDENTITY, FORMATTED);
        assertEquals(InitialMembersDigest.of(FORMATTED), founders());
        assertEquals(InitialMembersDigest.of(FORMATTED), founders());
    }

    @Test
    void firstLogEntryOverridesTheFormattedConfiguration() throws IOException {
        initWithLog();
        assertEquals(InitialMembersDigest.of(BEGUN), founders());
    }

    @Test
    void aDamagedFileIsMadeAnew() throws IOException {
        initWithLog();
        assertEquals(InitialMembersDigest.of(BEGUN), founders());
        byte[] sound = Files.readAllBytes(file());
        for (int i = 0; i < sound.length; i++) {
            byte[] damaged = sound.clone();
            damaged[i] ^= 1;
            Files.write(file(), damaged);
            assertEquals(InitialMembersDigest.of(BEGUN), founders());
            assertTrue(Arrays.equals(sound, Files.readAllBytes(file())), "byte " + i);
        }
    }

    @Test
    void foundersAreLearnedOnceIfAnEarlierReleaseCompactedTheLog() throws IOException {
        initWithLog();
        try (DataDirectory directory = DataDirectory.open(root, IDENTITY)) {
            EntryId last = new EntryId(1, 1);
            SnapshotMeta snapshot = directory.snapshots().save(last, 0, 1, BEGUN, out -> out.write(7));
            directory.log().write(new StorageBatch(2, null, 0, new LogStart(snapshot, last), List.of()));
        }
        Files.delete(file());
        assertEquals(InitialMembersDigest.UNKNOWN, founders());
        try (DataDirectory directory = DataDirectory.open(root, IDENTITY)) {
            directory.learnFounders(InitialMembersDigest.of(BEGUN));
            directory.learnFounders(InitialMembersDigest.of(FORMATTED));
        }
        assertEquals(InitialMembersDigest.of(BEGUN), founders());
    }
}
