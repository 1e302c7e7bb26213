package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.log.BatchCopier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Replaces the store of a host by a copy, and sets the old one aside. It can be interrupted at any time: the file
 * {@code rebuild-log} stays until the end. The directory must be locked. Internal: not part of the supported API.
 */
public final class HostLogRebuild {
    private static final String REQUEST = "rebuild-log";
    private static final String COPY_SUFFIX = ".rebuilt";

    private HostLogRebuild() {}

    /**
     * Durably asks the next start to rebuild the store.
     *
     * @throws StoreException if the directory cannot be written
     */
    public static void request(Path data) {
        try {
            Directories.replace(data.resolve(REQUEST), new byte[0]);
        } catch (IOException e) {
            throw new StoreException(data + " cannot be written", e);
        }
    }

    public static Path requestIn(Path data) {
        return data.resolve(REQUEST);
    }

    /** Whether {@link #run} is due. */
    public static boolean isRequested(Path data) {
        return Files.exists(data.resolve(REQUEST));
    }

    /**
     * Rebuilds the store, and returns where the old one is now. That must still be {@linkplain #isRequested requested}.
     *
     * @param damaged the open store, which this closes
     * @param copy durably fills the empty new store
     * @throws StoreException if that fails; the old store then stays
     */
    public static Path run(Path data, OrderedStore damaged, Consumer<OrderedStore> copy) {
        try {
            Path log = logOf(data);
            Directories.delete(copyOf(log));
            try (damaged) {
                writeCopy(LogFolder.ofHost(data), copyOf(log), copy);
            } catch (StoreException e) {
                Directories.delete(copyOf(log));
                throw e;
            }
            Path old = SetAside.nextPathOf(log);
            if (Folders.isPinned(log)) {
                Folders.copyAtomically(log, old);
                Directories.rename(copyOf(log), installingOf(log));
            } else {
                Directories.rename(log, old);
            }
            complete(data);
            return old;
        } catch (IOException e) {
            throw new StoreException("the log in " + data + " cannot be rebuilt", e);
        }
    }

    private static void writeCopy(LogFolder log, Path folder, Consumer<OrderedStore> copy) {
        String written;
        try (OrderedStore target = log.createIn(folder)) {
            copy.accept(target);
            written = BatchCopier.digestOf(target);
        }
        BatchCopier.verify(written, () -> {
            try (OrderedStore target = log.openIntactIn(folder)) {
                return BatchCopier.digestOf(target);
            }
        });
    }

    /** Whether the log is incomplete until {@link #complete} has run. */
    static boolean isInterrupted(Path data) throws IOException {
        return isRequested(data) && (Files.notExists(logOf(data)) || Files.exists(installingOf(logOf(data))));
    }

    /** Puts the copy in place if the old store has been set aside, and otherwise frees its space. */
    static void complete(Path data) throws IOException {
        Path log = logOf(data);
        if (Files.exists(installingOf(log))) {
            // A killed process may have left that name unsynced.
            Directories.sync(log.toAbsolutePath().getParent());
            Folders.replaceContent(installingOf(log), log);
            Directories.rename(installingOf(log), copyOf(log));
            Directories.delete(copyOf(log));
            Files.deleteIfExists(data.resolve(REQUEST));
        }
        if (!isRequested(data) || !Files.exists(copyOf(log))) {
            return;
        }
        if (Files.exists(log)) {
            Directories.delete(copyOf(log));
        } else {
            Directories.rename(copyOf(log), log);
            Files.delete(data.resolve(REQUEST));
        }
    }

    /** The folder may be a link to another disk. */
    public static Path logOf(Path data) throws IOException {
        return logOf(data, LogFolder.ofHost(data).kind());
    }

    /** The same for any data directory. */
    public static Path logOf(Path data, LogStoreKind kind) throws IOException {
        Path log = Layout.logIn(data, kind);
        return Files.isSymbolicLink(log) ? data.resolve(Files.readSymbolicLink(log)) : log;
    }

    private static Path copyOf(Path log) {
        return log.resolveSibling(log.getFileName() + COPY_SUFFIX);
    }

    /** The name of the copy while it replaces the content of a mount point. */
    private static Path installingOf(Path log) {
        return log.resolveSibling(log.getFileName() + ".installing");
    }
}
