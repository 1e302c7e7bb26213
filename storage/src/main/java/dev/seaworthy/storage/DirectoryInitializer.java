package dev.seaworthy.storage;

import static dev.seaworthy.storage.DataDirectory.IDENTITY;
import static dev.seaworthy.storage.DataDirectory.INITIALISING;
import static dev.seaworthy.storage.DataDirectory.SNAPSHOTS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/** Durably creates the data directory of a member or a host, or completes an interrupted attempt. */
final class DirectoryInitializer {
    private DirectoryInitializer() {}

    /**
     * @param identity the content of the file of that name
     * @param log initializes the empty stores
     */
    static void init(LogFolder folder, byte[] identity, BiConsumer<OrderedStore, SlotStore> log) {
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
            try {
                if (Files.exists(path.resolve(IDENTITY))) {
                    // Another process has initialized the directory since the check above.
                    throw notEmpty(path);
                }
                createContents(folder, identity, log);
            } finally {
                lock.close();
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
            Directories.delete(kind.in(path));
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
}
