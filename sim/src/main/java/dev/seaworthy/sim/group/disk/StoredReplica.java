package dev.seaworthy.sim.group.disk;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.sim.disk.StoredLog;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SnapshotArchive;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What a power failure would leave of one replica, read from its keys on the shared disk. */
public final class StoredReplica {
    public static final byte LOG = 'G';
    public static final byte REGISTRY = 'R';
    public static final byte SLOTS = 'S';
    public static final int PREFIX_BYTES = 1 + 2 * Long.BYTES;

    public final ReplicaId id;
    public final StoredLog log;

    private final SharedDisk disk;
    private final byte[] registryKey;
    private final byte[] logPrefix;

    StoredReplica(SharedDisk disk, ReplicaId id) {
        this.disk = disk;
        this.id = id;
        registryKey = prefix(REGISTRY, id);
        logPrefix = prefix(LOG, id);
        byte[] firstCopy = StoredLog.join(prefix(SLOTS, id), new byte[] {'H'});
        byte[] secondCopy = StoredLog.join(prefix(SLOTS, id), new byte[] {'h'});
        log = new StoredLog(
                disk.keys,
                logPrefix,
                slot -> disk.keys.durableValue(slot == Slot.HARD_STATE_A ? firstCopy : secondCopy));
    }

    private static byte[] prefix(byte kind, ReplicaId id) {
        return ByteBuffer.allocate(PREFIX_BYTES)
                .put(kind)
                .putLong(id.groupId())
                .putLong(id.member().diskId())
                .array();
    }

    /** The replica to which a key of the kind {@link #LOG}, {@link #REGISTRY} or {@link #SLOTS} belongs. */
    public static ReplicaId ownerOf(byte[] key, long nodeId) {
        ByteBuffer in = ByteBuffer.wrap(key, 1, PREFIX_BYTES - 1);
        return new ReplicaId(in.getLong(), new Member(nodeId, in.getLong()));
    }

    public boolean exists() {
        return disk.keys.durableValue(registryKey) != null;
    }

    /** The keys of its log and of its hard state. */
    public List<byte[]> keys() {
        List<byte[]> keys = new ArrayList<>();
        for (byte[] prefix : List.of(logPrefix, prefix(SLOTS, id))) {
            keys.addAll(disk.keys.keys(prefix, StoredLog.join(prefix, new byte[] {-1})));
        }
        return keys;
    }

    /** Whether a damaged block lies among its keys. */
    public boolean isUnreadable() {
        return Stream.of(logPrefix, prefix(SLOTS, id))
                .anyMatch(prefix -> disk.keys.files().isUnreadable(prefix, StoredLog.join(prefix, new byte[] {-1})));
    }

    public String blobPrefix() {
        return Long.toString(id.groupId(), Character.MAX_RADIX) + "-"
                + Long.toString(id.member().diskId(), Character.MAX_RADIX) + "-";
    }

    public boolean holds(SnapshotMeta snapshot) {
        return disk.blobs.isDurable(blobPrefix() + SnapshotArchive.nameOf(snapshot));
    }
}
