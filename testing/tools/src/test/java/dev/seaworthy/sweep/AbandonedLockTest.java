package dev.seaworthy.sweep;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A campaign ends millions of simulated processes, none of which closes its locks or its stores. */
class AbandonedLockTest {
    @Test
    @Timeout(60)
    void fileSystemOfAnEndedProcessIsCollected() throws Exception {
        WeakReference<SimFileSystem> abandoned = lockAndAbandon();

        while (abandoned.get() != null) {
            System.gc();
            Thread.sleep(10);
        }
    }

    private static WeakReference<SimFileSystem> lockAndAbandon() throws IOException {
        SimFileSystem files = SimFileSystem.create();
        Path data = Files.createDirectories(files.getPath("/locked"));
        assertNotNull(DirectoryLock.acquire(data));
        assertNotNull(LevelDbStore.create(data.resolve("log")));
        return new WeakReference<>(files);
    }
}
