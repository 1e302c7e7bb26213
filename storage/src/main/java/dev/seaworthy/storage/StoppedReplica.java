package dev.seaworthy.storage;

import java.nio.file.Path;
import java.util.function.Function;

/**
 * The log and the snapshots of a member that does not run. Opening a log writes to it, which fails on a full disk and
 * cuts a damaged log. This one is therefore a temporary copy, as for the {@link Inspector}. Internal: not part of the
 * supported API.
 */
public record StoppedReplica(DurableLogStore log, SnapshotArchive snapshots) {
    /**
     * Reads a data directory without changing it. Only if no temporary directory has space for the copy, it opens the
     * log itself; a caller that must not cut it has it inspected first, which then fails. Throws as
     * {@link DataDirectory#open} does.
     *
     * @param reader must not keep its argument
     */
    public static <T> T read(Path data, Function<StoppedReplica, T> reader) {
        StoreIdentity identity = DataDirectory.identityOf(data);
        if (!Inspector.hasSpaceForCopy(LogFolder.existing(data))) {
            try (DataDirectory directory = DataDirectory.open(data, identity, 0)) {
                return reader.apply(new StoppedReplica(directory.log(), directory.snapshots()));
            }
        }
        DirectoryLock lock = DirectoryLock.acquireIfExists(data);
        try (lock;
                SnapshotArchive snapshots =
                        new SnapshotArchive(FileBlobStore.view(data.resolve(DataDirectory.SNAPSHOTS)))) {
            return Inspector.withCopy(LogFolder.existing(data), copy -> {
                try (DurableLogStore log = DataDirectory.openLog(
                        copy.data(), slots -> Inspector.openCopy(copy, slots, data), MarkSync.LATER, 0)) {
                    return reader.apply(new StoppedReplica(log, snapshots));
                }
            });
        }
    }
}
