package dev.seaworthy.storage.group;

import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.DirectoryStartup;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.HostLogRebuild;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.nio.file.Path;

/**
 * Opens the data directory of a host, and rebuilds its store as {@link RebuildPolicy} decides. Not part of the
 * supported API.
 *
 * @param runtime see {@code RuntimeMarker}
 */
public record HostStart(Path data, StoreIdentity identity, String runtime, StorageLimits limits, Listener listener)
        implements RebuildPolicy.Disk<HostStart.Opened>, RebuildPolicy.Request {

    /** The process that starts. */
    public interface Listener extends StorageWorkers {
        void onWarning(String warning);

        void onError(String error);
    }

    public record Opened(HostDirectory directory, SharedLog log, SpaceBudget budget, GroupStorage storage) {}

    /** Throws as {@link HostDirectory#open} does. */
    public Opened run() {
        Opened opened = RebuildPolicy.open(this, this);
        DirectoryStartup.logWarnings(data, LogFolder.ofHost(data).kind() == LogStoreKind.LEVELDB, listener::onWarning);
        return opened;
    }

    private HostDirectory openDirectory() {
        HostDirectory.identityOf(data);
        return DirectoryStartup.open(
                data, runtime, () -> HostDirectory.open(data, identity), HostDirectory::close, listener::onWarning);
    }

    @Override
    public Opened open() {
        HostDirectory files = openDirectory();
        try {
            SharedLog log = SharedLog.open(
                            files.store(), files.slots(), identity.member(), files.verdict(), MarkSync.LATER)
                    .withPacks(files.packBytesMax());
            SpaceBudget budget = new SpaceBudget(files.space()::getAsLong, limits);
            return new Opened(files, log, budget, new GroupStorage(log, files.blobs(), listener, budget, limits));
        } catch (RuntimeException | Error e) {
            files.close();
            throw e;
        }
    }

    @Override
    public SharedLog logOf(Opened opened) {
        return opened.log();
    }

    @Override
    public void close(Opened opened) {
        try {
            RebuildPolicy.onClosing(opened.log(), this);
        } finally {
            opened.directory().close();
        }
    }

    @Override
    public void rebuild() {
        try (HostDirectory files = openDirectory()) {
            // Opening may have completed an interrupted rebuild.
            if (isSet()) {
                Path old = HostLogRebuild.run(
                        data,
                        files.store(),
                        target -> LogSalvage.copy(
                                files.store(), files.slots(), identity.member(), files.packBytesMax(), target));
                listener.onWarning("the log was rebuilt without its damaged block; the old one is in " + old);
            }
        }
    }

    @Override
    public void onRebuildFailed(StoreException failure) {
        listener.onError("the log has a damaged block, and cannot be rebuilt. The"
                + " host can halt at any time, so move its groups now: "
                + failure.getMessage());
    }

    @Override
    public boolean isSet() {
        return HostLogRebuild.isRequested(data);
    }

    @Override
    public void set() {
        HostLogRebuild.request(data);
        listener.onWarning("the log in " + data + " has a damaged block. Keep the directory: a start rebuilds the log");
    }
}
