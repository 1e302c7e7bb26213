package dev.seaworthy.node;

import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.node.runtime.Inbox;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.concurrent.LaneThreads;
import dev.seaworthy.storage.group.GroupStorage;
import dev.seaworthy.storage.group.HostStart;
import dev.seaworthy.storage.thread.StorageLimits;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A host's open data directory and the threads that work on it. */
final class HostDisk implements HostStart.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(HostDisk.class);

    /** Two, so that one group's large or hung snapshot does not hold up those of the others. */
    private static final int SNAPSHOT_THREADS = 2;

    private final LaneThreads<Lane> lanes;
    private final Complaints warnings = new Complaints(System::nanoTime, LOG::warn);
    private final Inbox<GroupHost> inbox;
    private final HostStart start;
    private final HostStart.Opened files;
    private final long patienceNanos;
    private volatile boolean closing;

    /** Opens the directory. */
    HostDisk(RaftHostBuilder wanted, Inbox<GroupHost> inbox) {
        this.inbox = inbox;
        StorageLimits limits = wanted.storage.withQueueBytesMax(wanted.options.memoryPartBytes());
        patienceNanos = limits.closePatienceNanos();
        start = new HostStart(
                wanted.directory, new StoreIdentity(wanted.clusterId, wanted.member), wanted.runtime, limits, this);
        files = start.run();
        wanted.budgetListener.accept(files.budget());
        lanes = new LaneThreads<>(
                Lane.class,
                lane -> lane == Lane.LOG || lane == Lane.CHECK ? 1 : SNAPSHOT_THREADS,
                lane -> "seaworthy-" + lane + "-" + wanted.member.nodeId());
    }

    GroupStorage storage() {
        return files.storage();
    }

    @Override
    public void onWarning(String warning) {
        LOG.warn("host {}: {}", start.identity().member().nodeId(), warning);
    }

    @Override
    public void onError(String error) {
        LOG.error("host {}: {}", start.identity().member().nodeId(), error);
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
        storage().cancelSaves();
        if (!lanes.close(lane -> patienceNanos)) {
            throw new StoreException(
                    "the disk has not finished a request: its files stay open until this process ends");
        }
        try {
            if (sound) {
                files.log().syncMark();
            }
        } finally {
            start.close(files);
        }
    }
}
