package dev.seaworthy.storage.group;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.records.RecordChecksum;
import java.nio.ByteBuffer;

/**
 * The counters of a host: a format byte, 1, the fields with 8 bytes each, and a CRC32C of all that.
 *
 * @param starts grows with every start of the host
 * @param catalogVersion the newest version of the catalog that the host has acted on
 * @param replicas how many replicas are registered, which reveals a registration that has vanished
 * @param lostReplicaId a replica with an id up to this one may have existed here, and been lost
 */
record HostRecord(long starts, long catalogVersion, long replicas, long lostReplicaId) {
    /** The {@link #lostReplicaId} after a rollback, until the catalog has been read. */
    static final long UNBOUNDED = Long.MAX_VALUE;

    private static final byte FORMAT = 1;
    private static final int CHECKED_BYTES = 1 + 4 * Long.BYTES;

    HostRecord afterChange(long version, int addedReplicas) {
        return new HostRecord(starts, Math.max(catalogVersion, version), replicas + addedReplicas, lostReplicaId);
    }

    HostRecord withLostReplicaId(long bound) {
        return new HostRecord(starts, catalogVersion, replicas, bound);
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(CHECKED_BYTES + Integer.BYTES)
                .put(FORMAT)
                .putLong(starts)
                .putLong(catalogVersion)
                .putLong(replicas)
                .putLong(lostReplicaId);
        return out.putInt(RecordChecksum.of(out.array(), 0, CHECKED_BYTES)).array();
    }

    /** @param bytes null if the record is missing */
    static HostRecord decode(byte[] bytes) {
        if (bytes == null
                || bytes.length != CHECKED_BYTES + Integer.BYTES
                || bytes[0] != FORMAT
                || RecordChecksum.stored(bytes) != RecordChecksum.of(bytes, 0, CHECKED_BYTES)) {
            throw new AmnesiaException("the record of which groups this host holds is missing or damaged");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, 1, CHECKED_BYTES);
        return new HostRecord(in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }
}
