package dev.seaworthy.storage;

import dev.seaworthy.storage.directory.LogCopy;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.log.OverlayStore;
import dev.seaworthy.storage.log.PointReadFallback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * The log and the snapshots of a member that does not run. Opening a log writes to it, which fails on a full disk and
 * cuts a damaged log. This one is therefore a temporary copy, as for the {@link Inspector}. Internal: not part of the
 * supported API.
 *
 * @param data the member's data directory
 */
public record StoppedReplica(Path data, DurableLogStore log, SnapshotArchive snapshots) {
    /**
     * Reads a data directory without changing it. Throws as {@link DataDirectory#open} does, and if no temporary
     * directory has space for the copy.
     *
     * @param reader must not keep its argument
     */
    public static <T> T read(Path data, Function<StoppedReplica, T> reader) {
        DataDirectory.identityOf(data);
        DirectoryLock lock = DirectoryLock.acquireIfExists(data);
        try (lock;
                SnapshotArchive snapshots = new SnapshotArchive(FileBlobStore.view(data.resolve(Layout.SNAPSHOTS)))) {
            return LogCopy.withCopy(LogFolder.existing(data), copy -> {
                try (DurableLogStore log = DataDirectory.openLog(
                        copy.data(), slots -> forReading(LogCopy.openCopy(copy, slots, data)), MarkSync.LATER, 0)) {
                    return reader.apply(new StoppedReplica(data, log, snapshots));
                }
            });
        }
    }

    /** A damaged block that the log does not need must not fail the reader. */
    private static LogFolder.OpenedStore forReading(LogFolder.OpenedStore files) {
        return new LogFolder.OpenedStore(
                new OverlayStore(new PointReadFallback(files.store(), () -> {})), files.verdict());
    }

    /** Like {@link #read}, but opens the log itself if there is no space for a copy. That cuts it at any damage. */
    public static <T> T readCopyOrOriginal(Path data, Function<StoppedReplica, T> reader) throws IOException {
        if (LogCopy.hasSpaceForCopy(LogFolder.existing(data))) {
            return read(data, reader);
        }
        try (DataDirectory directory = DataDirectory.open(data, DataDirectory.identityOf(data), 0)) {
            return reader.apply(new StoppedReplica(data, directory.log(), directory.snapshots()));
        } finally {
            Directories.giveToOwner(data);
        }
    }
}
