package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.SnapshotStore;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The logs and snapshots of all replicas of a host. All methods and callbacks run on the host's thread, and none
 * blocks. Not part of the supported API.
 */
@ApiStatus.Internal
public interface HostStorage {
    /**
     * A replica as it was found or created.
     *
     * @param restored its log; null if its data cannot be used
     * @param verdict one word for the condition of its data
     * @param evidence the reason for that verdict; empty if the data is clean
     */
    record Stored(ReplicaId id, Restored restored, String verdict, String evidence) {}

    /** The storage of one replica. */
    interface ReplicaStores {
        LogStore log();

        SnapshotStore snapshots();

        /** The condition of the disk for this replica, which depends on its share of the pending writes. */
        DiskCondition condition();

        /** Whether reading the snapshot that was opened last has failed for lack of a file descriptor. */
        boolean lackedDescriptor();

        /** Frees the space of a snapshot that is arriving, because the replica has halted. */
        void discardIncoming();
    }

    /** How many boots a process can choose from. */
    int BOOTS_PER_START = 1 << 12;

    /**
     * The highest boot of this process. It grows by at least {@link #BOOTS_PER_START} with every start, whatever the
     * disk has lost, unless the whole disk is rolled back.
     */
    long boot();

    /**
     * The newest catalog version that a creation, a removal or {@link #recordVersion} made durable, as of this start.
     */
    long catalogVersion();

    /** Hands over the replicas that were found, the catalog's first. Called once. */
    List<Stored> takeReplicas();

    /**
     * Whether a replica with this id that was not found at the start has certainly been removed. Otherwise its creation
     * may be among lost writes. May be called by any thread.
     */
    boolean accountsFor(long replicaId);

    /** The fences of the replicas that were found, by group. */
    Map<Long, RecoveryFence> fences();

    /** Durably sets a replica's fence, or clears it if that is null, in order with creations and removals. */
    void saveFence(ReplicaId id, RecoveryFence fence, Runnable then);

    /** Durably creates a replica. Creations and removals take effect in the order of the calls. */
    void create(ReplicaId id, Configuration initial, long catalogVersion, Consumer<Stored> then);

    /** Durably saves the state of a replica that does not exist yet, as a snapshot in which it is the only voter. */
    void saveImage(ReplicaId id, ReplicaImage image, Consumer<SnapshotMeta> then, Consumer<String> onFailure);

    /** Deletes such a snapshot if its replica will never be created. After a failure, the next start does that. */
    void discardImage(ReplicaId id, SnapshotMeta snapshot);

    /** Like {@link #create}, with a log that starts from that snapshot. */
    void createFrom(ReplicaId id, SnapshotMeta snapshot, long catalogVersion, Consumer<Stored> then);

    /**
     * Reads durable entries, both indexes inclusive, apart from the replica's own reads. Yields none after a failure.
     */
    void read(ReplicaId id, long firstIndex, long lastIndex, Consumer<List<LogEntry>> then);

    /** Durably removes a replica, and drops its pending requests. */
    void remove(ReplicaId id, long catalogVersion, Runnable then);

    /** Durably raises the {@link #catalogVersion} of later starts, in order with creations and removals. */
    void recordVersion(long catalogVersion, Runnable then);

    /**
     * Durably records that the disk was rolled back, no later than the writes that replicas have submitted. From then
     * on, each replica that is found in a lower incarnation is recovering, and so is each new one until
     * {@link #boundLoss}.
     *
     * @param then gets the incarnation for the recoveries, which is above the given one
     */
    void recordRollback(long incarnation, LongConsumer then);

    /**
     * Records that the last rollback, if it has this incarnation, has lost no replica with an id above this version.
     */
    void boundLoss(long incarnation, long catalogVersion);

    /** The incarnation of a rollback that awaited {@link #boundLoss} at this start; 0 if there was none. */
    long unboundedLoss();

    /** Returns the storage of a usable replica, which reports its results through {@code inbox}. */
    ReplicaStores attach(ReplicaId id, Consumer<Consumer<Replica>> inbox);

    /** Starts the work that has been submitted, and what is due. Called at the end of each run of the host. */
    void flush(long nowNanos);

    /** When to call {@link #flush} at the latest; {@link Long#MAX_VALUE} for never. */
    long nextDeadlineNanos();

    /** The condition of the disk for all replicas: {@code OK}, {@code STALLED} or {@code FULL}. */
    DiskCondition condition(long nowNanos);

    /** The free space beyond the store's reserve, as of the last check; {@link Long#MAX_VALUE} if unknown. */
    long usableBytes();

    /** Why no replica can use the storage any longer; null if there is no reason. */
    String failure();
}
