package dev.seaworthy.server.repair;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.group.BackupCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** The calls to one host. They block, and throw {@link HostCallException}. {@code toString} gives its address. */
public interface HostConnection {
    /**
     * @param storedId the id of the host's replica, whether or not it runs; 0 if there is none
     * @param position empty unless it runs
     */
    record ReplicaInfo(long clusterId, long nodeId, long storedId, Optional<ReplicaPosition> position) {}

    /** The hosts of the cluster that this one hears from. */
    List<Long> heard();

    ReplicaInfo replica(long groupId);

    /** Empty unless its replica has halted. */
    Optional<String> whyHalted(long groupId);

    /** See {@link HostBackups#write}. */
    void save(long groupId, boolean allowStale, OutputStream out) throws IOException;

    /** See {@link BackupCalls#fence}. */
    void fence(long groupId, RecoveryFence fence, EntryId saved);

    /** See {@link BackupCalls#unfenceCatalog}. */
    void unfenceCatalog(List<Member> hosts);

    /** See {@link HostBackups#restore}. */
    void restore(BackupCalls.Target target, boolean acceptsDamagedDatabase, InputStream backup) throws IOException;
}
