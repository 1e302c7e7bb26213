package dev.seaworthy.storage.files;

import dev.seaworthy.storage.DirectoryInUseException;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The exclusive lock on a data directory: an operating system lock on a file, released when the process ends. Not part
 * of the supported API. Thread-safe.
 */
public final class DirectoryLock implements AutoCloseable {
    public static final String FILE = "lock";

    private static final HeldDirectories HELD = new HeldDirectories();

    private final Path directory;
    private final Path held;
    private final FileChannel channel;
    /** How many of the instances that share the channel are open. */
    private final AtomicInteger holders;

    private final AtomicBoolean closed = new AtomicBoolean();

    private DirectoryLock(Path directory, Path held, FileChannel channel, AtomicInteger holders) {
        this.holders = holders;
        this.directory = directory;
        this.held = held;
        this.channel = channel;
    }

    /**
     * Acquires the lock, and creates its file if there is none.
     *
     * @throws DirectoryInUseException if it is already held, in this process or another
     */
    public static DirectoryLock acquire(Path directory) {
        return acquire(directory, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    }

    /**
     * Keeps writers out without writing anything, so it works on a read-only disk. Returns null if there is no file,
     * because then no process has the directory open.
     *
     * @throws DirectoryInUseException if it is already held, in this process or another
     */
    public static DirectoryLock acquireIfExists(Path directory) {
        return Files.exists(directory.resolve(FILE)) ? acquire(directory, Set.of(StandardOpenOption.READ)) : null;
    }

    private static DirectoryLock acquire(Path directory, Set<StandardOpenOption> options) {
        Path held;
        try {
            held = directory.toRealPath();
        } catch (IOException e) {
            throw new StoreException("the data directory " + directory + " could not be locked", e);
        }
        if (!HELD.add(held)) {
            throw inUse(directory, "this process already");
        }
        FileChannel channel = null;
        boolean locked = false;
        try {
            channel = FileChannel.open(directory.resolve(FILE), options);
            locked =
                    channel.tryLock(0, Long.MAX_VALUE, /* shared= */ options.contains(StandardOpenOption.READ)) != null;
            if (!locked) {
                throw inUse(directory, "another process");
            }
            return new DirectoryLock(directory, held, channel, new AtomicInteger(1));
        } catch (IOException e) {
            throw new StoreException(directory.resolve(FILE) + " could not be locked", e);
        } finally {
            if (!locked) {
                close(channel);
                HELD.remove(held);
            }
        }
    }

    /** Returns another instance for this open lock, which is released when both are closed. */
    public DirectoryLock share() {
        holders.incrementAndGet();
        return new DirectoryLock(directory, held, channel, holders);
    }

    /** The locked directory. */
    public Path directory() {
        return directory;
    }

    /** Releases the lock. The operating system does the same when the process ends. */
    @Override
    public void close() {
        if (!closed.getAndSet(true) && holders.decrementAndGet() == 0) {
            close(channel);
            HELD.remove(held);
        }
    }

    private static void close(FileChannel channel) {
        if (channel != null) {
            try {
                channel.close();
            } catch (IOException e) {
                // The lock is released when the process ends, at the latest.
            }
        }
    }

    private static StoreException inUse(Path directory, String who) {
        return new DirectoryInUseException("the data directory " + directory + " is in use by " + who
                + ": stop the node that runs on it, or name another directory; `fuser "
                + directory.resolve(FILE) + "` names the process");
    }
}
