package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * LevelDB's own lock on a store, held while its files are examined and cut, so that no other process writes to them.
 * LevelDB acquires it again right afterwards. A process that already has the store open must not take it: closing the
 * file would release that process's lock.
 */
public final class LevelDbLock implements AutoCloseable {
    private static final String NAME = "LOCK";

    /** Null if the store has no lock file, because then no process has it open. */
    private final FileChannel file;

    private LevelDbLock(FileChannel file) {
        this.file = file;
    }

    /**
     * Acquires the lock.
     *
     * @throws StoreException if another process holds it
     */
    public static LevelDbLock acquire(Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        if (!Files.exists(path)) {
            return new LevelDbLock(null);
        }
        FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = file.tryLock();
        } finally {
            if (lock == null) {
                file.close();
            }
        }
        if (lock == null) {
            throw inUse(directory, "its lock is held");
        }
        return new LevelDbLock(file);
    }

    /** The exception for a store that is already in use. */
    public static StoreException inUse(Path directory, String reason) {
        return new StoreException("the store in " + directory + " is in use by another process, or twice by this one ("
                + reason + "): stop the other node, or give this one a directory of its own; `fuser "
                + directory.resolve(NAME) + "` names who holds it");
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
