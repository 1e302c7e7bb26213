package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.IdentityFile;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.group.SharedLog;
import dev.seaworthy.storage.log.PackedStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostFormatTest {
    private static final Member SELF = new Member(1, 10);
    private static final StoreIdentity IDENTITY = new StoreIdentity(42, SELF);

    @TempDir
    Path home;

    @Test
    void directoryOfAnEarlierReleaseKeepsItsFormatUntilItIsUpgraded() throws IOException {
        HostDirectory.init(
                home,
                IDENTITY,
                Configuration.NONE,
                LogStoreKind.SEGMENTS,
                (store, slots) -> SharedLog.init(store, slots, SELF, Configuration.NONE));
        LogMigration.migrate(new LogFolder(home, LogStoreKind.LEVELDB).withFormat(4));

        assertArrayEquals(released(4), Files.readAllBytes(home.resolve("identity")));
        assertEquals(0, packBytesMax());
        assertArrayEquals(released(4), Files.readAllBytes(home.resolve("identity")));

        Files.write(home.resolve("identity"), released(6));
        assertEquals(PackedStore.PACK_BYTES_MAX, packBytesMax());
        assertArrayEquals(released(6), Files.readAllBytes(home.resolve("identity")));
    }

    private static byte[] released(int format) {
        return IdentityFile.withChecksum(
                "seaworthy data directory\nformat " + format + "\ncluster 42\nnode 1\ndisk 10\n");
    }

    private int packBytesMax() {
        try (HostDirectory files = HostDirectory.open(home, IDENTITY)) {
            return files.packBytesMax();
        }
    }
}
