package dev.seaworthy.storage.directory;

import static dev.seaworthy.storage.files.Layout.IDENTITY;
import static dev.seaworthy.storage.files.Layout.INITIALISING;
import static dev.seaworthy.storage.files.Layout.SNAPSHOTS;

import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.FileBlobStore;
import dev.seaworthy.storage.files.FileSlotStore;
import dev.seaworthy.storage.files.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/** Durably creates the data directory of a member or a host, or completes an interrupted attempt. */
public final class DirectoryInitializer {
    private DirectoryInitializer() {}

    /**
     * @param identity the content of the file of that name
     * @param log initializes the empty stores
     */
    public static void init(LogFolder folder, byte[] identity, BiConsumer<OrderedStore, SlotStore> log) {
        Path path = folder.data();
        try {
            Directories.create(path);
            boolean interrupted = Files.exists(path.resolve(INITIALISING)) && !Files.exists(path.resolve(IDENTITY));
            if (!interrupted && !Directories.isEmpty(path)) {
                throw notEmpty(path);
            }
            Directories.keepPrivate(path);
            Files.write(path.resolve(INITIALISING), new byte[0]);
            Directories.sync(path);
            DirectoryLock lock = DirectoryLock.acquire(path);
            try (lock) {
                if (Files.exists(path.resolve(IDENTITY))) {
                    // Another process has initialized the directory since the check above.
                    throw notEmpty(path);
                }
                createContents(folder, identity, log);
            }
        } catch (IOException e) {
            throw new StoreException("no data directory could be made at " + path, e);
        }
    }

    private static StoreException notEmpty(Path path) {
        return new StoreException("no data directory is made at " + path
                + " because it is not empty: open what is there, or name another directory");
    }

    private static void createContents(LogFolder folder, byte[] identity, BiConsumer<OrderedStore, SlotStore> log)
            throws IOException {
        Path path = folder.data();
        for (LogStoreKind kind : LogStoreKind.values()) {
            Directories.delete(Layout.logIn(path, kind));
        }
        for (String leftover : new String[] {SNAPSHOTS, IDENTITY + ".draft"}) {
            Directories.delete(path.resolve(leftover));
        }
        for (Slot slot : Slot.values()) {
            Files.deleteIfExists(path.resolve(slot.fileName()));
        }
        FileBlobStore.create(path.resolve(SNAPSHOTS)).close();
        try (SlotStore slots = FileSlotStore.create(path);
                OrderedStore store = folder.create()) {
            log.accept(store, slots);
        }
        Directories.sync(path);
        // Everything else is durable by now. The identity makes it a valid data directory.
        Directories.replace(path.resolve(IDENTITY), identity);
        Files.delete(path.resolve(INITIALISING));
        Directories.sync(path);
    }

    /**
     * Deletes what an interrupted initialization or formation has left beside a complete directory. With it, one that
     * loses a file could be formatted again, or resume its old identity.
     */
    public static void deleteLeftovers(Path path) throws IOException {
        // Its identity may not be durable yet.
        Directories.sync(path);
        Files.deleteIfExists(path.resolve(INITIALISING));
        FormationDirectory.deleteState(path);
    }
}
