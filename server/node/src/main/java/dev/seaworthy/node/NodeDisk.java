package dev.seaworthy.node;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.SnapshotStore;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.DirectoryStartup;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.thread.ReplicaInbox;
import dev.seaworthy.storage.thread.ReplicaStorage;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageStatistics;
import dev.seaworthy.storage.thread.SyncObserver;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member's open data directory and the threads that work on it. */
final class NodeDisk implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDisk.class);

    /** A start keeps at most this part of the heap of its log in memory, and replays the rest from the disk. */
    private static final int LOADED_HEAP_DIVISOR = 32;

    /** Null once it has been taken. */
    private Restored restored;

    private final DataDirectory directory;
    private final ReplicaStorage storage;

    /**
     * Opens a directory made by {@link RaftNode#format}, provided that it belongs to the given member.
     *
     * @param inbox takes the disk's results, for the replica's thread
     */
    NodeDisk(RaftNodeBuilder wanted, ReplicaInbox inbox) {
        long loadedBytesMax =
                Math.min(wanted.logCacheBytesMax, Runtime.getRuntime().maxMemory() / LOADED_HEAP_DIVISOR);
        StoreIdentity identity = new StoreIdentity(wanted.clusterId, wanted.member);
        String runtime = wanted.service == null ? RuntimeMarker.NODE : RuntimeMarker.SERVER;
        Executor verifier = task -> new Thread(task, "seaworthy-verify-" + wanted.member.nodeId()).start();
        try (DirectoryLock own = wanted.directoryLock == null ? DataDirectory.lock(wanted.directory, identity) : null) {
            DirectoryLock lock = own == null ? wanted.directoryLock : own;
            directory = DirectoryStartup.open(
                    wanted.directory,
                    runtime,
                    () -> DataDirectory.open(lock, identity, loadedBytesMax, verifier, wanted.logStore),
                    DataDirectory::close,
                    LOG::warn);
        }
        LOG.info("node {}: opened {}, {}", wanted.member.nodeId(), wanted.directory, describe(directory.verdict()));

        boolean usesLevelDb =
                wanted.logStore.isEmpty() && DataDirectory.logStoreOf(wanted.directory) == LogStoreKind.LEVELDB;
        DirectoryStartup.logWarnings(
                wanted.directory, usesLevelDb, warning -> LOG.warn("node {}: {}", wanted.member.nodeId(), warning));
        restored = directory.log().restored();
        SpaceBudget budget = new SpaceBudget(directory::leftBytes, wanted.storage);
        wanted.budgetListener.accept(budget);
        storage = new ReplicaStorage(
                directory,
                inbox,
                wanted.storage,
                new SpaceWarnings(wanted.member.nodeId(), wanted.syncs, new Complaints(System::nanoTime, LOG::warn)),
                budget);
    }

    private record SpaceWarnings(long nodeId, SyncObserver next, Complaints warnings) implements SyncObserver {
        @Override
        public void onSynced(long nanos, int batches, long bytes) {
            next.onSynced(nanos, batches, bytes);
        }

        @Override
        public void onCondition(DiskCondition condition) {
            next.onCondition(condition);
        }

        @Override
        public void onSnapshotTooLarge(long bytes) {
            warnings.say(
                    "snapshot",
                    "node " + nodeId + " needs " + (bytes >> 20) + " MiB for its leader's snapshot: enlarge the disk");
            next.onSnapshotTooLarge(bytes);
        }
    }

    private static String describe(Verdict verdict) {
        if (verdict instanceof Verdict.Torn torn) {
            return "torn: " + torn.what();
        }
        return verdict instanceof Verdict.Damaged damaged
                ? "damaged: " + damaged.why() + "; a leader has to give back what is missing"
                : verdict.word();
    }

    /**
     * Returns what was restored when the directory was opened. Works only once, so that a whole log does not stay in
     * memory.
     */
    Restored takeRestored() {
        Restored taken = restored;
        restored = null;
        return taken;
    }

    /** The directory, whose log and snapshots belong to the disk's threads. */
    DataDirectory directory() {
        return directory;
    }

    LogStore log() {
        return storage;
    }

    SnapshotStore snapshots() {
        return storage;
    }

    /** Statistics of the disk. May be called from any thread. */
    StorageStatistics statistics() {
        return storage.statistics();
    }

    /**
     * Finishes pending work, closes the files, and releases the directory.
     *
     * @throws dev.seaworthy.storage.StoreException if the disk does not respond; the directory then stays locked
     */
    @Override
    public void close() {
        storage.close();
    }
}
