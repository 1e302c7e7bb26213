package dev.seaworthy.storage.directory;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.FileBlobStore;
import dev.seaworthy.storage.files.FileSlotStore;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.log.PackedStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The open files of a host of many groups, under an exclusive lock. They are those of a {@link DataDirectory};
 * {@code dev.seaworthy.storage.group} defines their contents. Not part of the supported API.
 *
 * @param verdict the verdict on the files of the log
 * @param space how many bytes can be written before the store refuses a batch; thread safe
 * @param packBytesMax the size of packs of entries; 0 if the directory's format has none
 */
public record HostDirectory(
        DirectoryLock lock,
        OrderedStore store,
        SlotStore slots,
        BlobStore blobs,
        Verdict verdict,
        LongSupplier space,
        int packBytesMax)
        implements AutoCloseable {

    /**
     * Like {@link DataDirectory#init}.
     *
     * @param log initializes the empty stores
     */
    public static void init(
            Path path,
            StoreIdentity identity,
            Configuration hosts,
            LogStoreKind kind,
            BiConsumer<OrderedStore, SlotStore> log) {
        IdentityFile.requireAmong(path, identity, hosts);
        LogFolder folder = LogFolder.ofNewHost(path, kind);
        DirectoryInitializer.init(folder, folder.encode(identity), log);
    }

    /** Like {@link DataDirectory#identityOf}. */
    public static StoreIdentity identityOf(Path path) {
        byte[] content = IdentityFile.read(path);
        if (!IdentityFile.isOfHost(content)) {
            throw new StoreException("the data directory " + path + " belongs to the single member "
                    + IdentityFile.describe(IdentityFile.decode(content))
                    + ", not to a host of many groups: name another directory");
        }
        return IdentityFile.decodeHost(content);
    }

    /** Whether a data directory is that of a host. Throws as {@link #identityOf} does if it is none at all. */
    public static boolean isOfHost(Path path) {
        return IdentityFile.isOfHost(IdentityFile.read(path));
    }

    /**
     * Lets a function read the files without changing them: it gets a temporary copy of the log, as the
     * {@link Inspector} does, and must not close it. Throws as {@link #open} does.
     */
    public static <T> T read(Path path, Function<HostDirectory, T> reader) {
        try (DirectoryLock lock = DirectoryLock.acquireIfExists(path)) {
            if (HostLogRebuild.isInterrupted(path)) {
                throw new StoreException("the rebuild of the log in " + path + " was interrupted: start the host once");
            }
            return LogCopy.withCopy(LogFolder.ofHost(path), copy -> {
                try (SlotStore slots = FileSlotStore.open(copy.data());
                        BlobStore blobs = FileBlobStore.view(path.resolve(Layout.SNAPSHOTS))) {
                    LogFolder.OpenedStore log = LogCopy.openCopy(copy, slots, path);
                    try (OrderedStore store = log.store()) {
                        return reader.apply(new HostDirectory(
                                lock, store, slots, blobs, log.verdict(), () -> Long.MAX_VALUE, packBytesOf(path)));
                    }
                }
            });
        } catch (IOException e) {
            throw new StoreException("the data directory " + path + " cannot be read", e);
        }
    }

    private static int packBytesOf(Path path) {
        return LogFolder.ofHost(path).hasPackedLogs() ? PackedStore.PACK_BYTES_MAX : 0;
    }

    /** Opens the files. Throws as {@link DataDirectory#open} does. */
    public static HostDirectory open(Path path, StoreIdentity expected) {
        IdentityFile.requireSame(path, identityOf(path), expected);
        DirectoryLock lock = DirectoryLock.acquire(path);
        SlotStore slots = null;
        BlobStore blobs = null;
        try {
            completeInterruptedStart(path);
            slots = FileSlotStore.open(path);
            blobs = FileBlobStore.open(path.resolve(Layout.SNAPSHOTS));
            int packBytesMax = packBytesOf(path);
            LogFolder folder = LogFolder.ofHost(path);
            LongSupplier space = folder.leftBytesOrUnlimited();
            LogFolder.OpenedStore log = folder.open(slots);
            return new HostDirectory(lock, log.store(), slots, blobs, log.verdict(), space, packBytesMax);
        } catch (RuntimeException | Error e) {
            if (slots != null) {
                slots.close();
            }
            if (blobs != null) {
                blobs.close();
            }
            lock.close();
            throw e;
        }
    }

    private static void completeInterruptedStart(Path path) {
        try {
            DirectoryInitializer.deleteLeftovers(path);
            HostLogRebuild.complete(path);
        } catch (IOException e) {
            throw new StoreException("the data directory " + path + " cannot be written", e);
        }
    }

    @Override
    public void close() {
        try (lock;
                blobs;
                slots) {
            store.close();
        }
    }
}
