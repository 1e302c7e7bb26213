package dev.seaworthy.node;

import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.node.runtime.Inbox;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.concurrent.LaneThreads;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.HostLogRebuild;
import dev.seaworthy.storage.group.GroupStorage;
import dev.seaworthy.storage.group.LogSalvage;
import dev.seaworthy.storage.group.RebuildPolicy;
import dev.seaworthy.storage.group.SharedLog;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A host's open data directory and the threads that work on it. */
final class HostDisk implements StorageWorkers {
    private static final Logger LOG = LoggerFactory.getLogger(HostDisk.class);

    /** Two, so that one group's large or hung snapshot does not hold up those of the others. */
    private static final int SNAPSHOT_THREADS = 2;

    private final LaneThreads<Lane> lanes;
    private final Complaints warnings = new Complaints(System::nanoTime, LOG::warn);
    private final Inbox<GroupHost> inbox;
    private final Path path;
    private final HostDirectory directory;
    private final SharedLog log;
    private final GroupStorage storage;
    private final long patienceNanos;
    private volatile boolean closing;

    /** Opens the directory, and rebuilds its store as {@link RebuildPolicy} decides. */
    static HostDisk open(RaftHostBuilder wanted, Inbox<GroupHost> inbox) {
        return RebuildPolicy.open(new Startup(wanted, inbox), new RequestFile(wanted.directory));
    }

    private record RequestFile(Path directory) implements RebuildPolicy.Request {
        @Override
        public boolean isSet() {
            return HostLogRebuild.isRequested(directory);
        }

        @Override
        public void set() {
            HostLogRebuild.request(directory);
            LOG.warn("the log in {} has a damaged block. Keep the directory: a start rebuilds the log", directory);
        }
    }

    private record Startup(RaftHostBuilder wanted, Inbox<GroupHost> inbox) implements RebuildPolicy.Disk<HostDisk> {
        @Override
        public HostDisk open() {
            return new HostDisk(wanted, inbox);
        }

        @Override
        public SharedLog logOf(HostDisk opened) {
            return opened.log;
        }

        @Override
        public void close(HostDisk opened) {
            opened.close(/* sound= */ false);
        }

        @Override
        public void rebuild() {
            try (HostDirectory files = openDirectory(wanted)) {
                if (!HostLogRebuild.isRequested(wanted.directory)) {
                    // Opening has completed an interrupted rebuild.
                    return;
                }
                Path old = HostLogRebuild.run(
                        wanted.directory,
                        files.store(),
                        target -> LogSalvage.copy(
                                files.store(), files.slots(), wanted.member, files.packBytesMax(), target));
                LOG.warn(
                        "host {}: the log was rebuilt without its damaged block; the old one is in {}",
                        wanted.member.nodeId(),
                        old);
            }
        }

        @Override
        public void onRebuildFailed(StoreException failure) {
            LOG.error(
                    "host {}: the log has a damaged block, and cannot be rebuilt. The host can halt"
                            + " at any time, so move its groups now: {}",
                    wanted.member.nodeId(),
                    failure.getMessage());
        }
    }

    private static HostDirectory openDirectory(RaftHostBuilder wanted) {
        HostDirectory.identityOf(wanted.directory);
        return DirectoryStartup.open(
                wanted.directory,
                wanted.runtime,
                () -> HostDirectory.open(wanted.directory, new StoreIdentity(wanted.clusterId, wanted.member)),
                HostDirectory::close);
    }

    private HostDisk(RaftHostBuilder wanted, Inbox<GroupHost> inbox) {
        path = wanted.directory;
        this.inbox = inbox;
        StorageLimits limits = wanted.storage.withQueueBytesMax(wanted.options.memoryPartBytes());
        patienceNanos = limits.closePatienceNanos();
        directory = openDirectory(wanted);
        try {
            log = SharedLog.open(
                            directory.store(), directory.slots(), wanted.member, directory.verdict(), MarkSync.LATER)
                    .withPacks(directory.packBytesMax());
            SpaceBudget budget = new SpaceBudget(directory.space()::getAsLong, limits);
            wanted.budgetListener.accept(budget);
            storage = new GroupStorage(log, directory.blobs(), this, budget, limits);
        } catch (RuntimeException | Error e) {
            directory.close();
            throw e;
        }
        DirectoryStartup.logWarnings(wanted.directory, "host " + wanted.member.nodeId(), /* usesLevelDb= */ true);
        lanes = new LaneThreads<>(
                Lane.class,
                lane -> lane == Lane.LOG || lane == Lane.CHECK ? 1 : SNAPSHOT_THREADS,
                lane -> "seaworthy-" + lane + "-" + wanted.member.nodeId());
    }

    GroupStorage storage() {
        return storage;
    }

    @Override
    public void submit(Lane lane, Runnable work, Runnable done) {
        lanes.execute(lane, () -> {
            if (!closing) {
                work.run();
                inbox.add(host -> done.run());
            }
        });
    }

    @Override
    public void onSnapshotTooLarge(ReplicaId replica, long bytes) {
        warnings.say(
                "snapshot",
                "host " + replica.member().nodeId() + ": group " + replica.groupId() + " needs " + (bytes >> 20)
                        + " MiB for a snapshot: enlarge the disk, or move the group off it",
                LOG::warn);
    }

    /**
     * Waits for the running jobs, and closes the files. The host must have stopped.
     *
     * @param sound false if the host has halted, after which nothing may be synced
     * @throws StoreException if a job does not end; the directory then stays locked
     */
    void close(boolean sound) {
        closing = true;
        storage.cancelSaves();
        if (!lanes.close(lane -> patienceNanos)) {
            throw new StoreException(
                    "the disk has not finished a request: its files stay open until this process ends");
        }
        try (directory) {
            if (sound) {
                log.syncMark();
            }
            RebuildPolicy.onClosing(log, new RequestFile(path));
        }
    }
}
