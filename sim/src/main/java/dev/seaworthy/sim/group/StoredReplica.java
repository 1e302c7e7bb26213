package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.storage.EntryRecord;
import dev.seaworthy.storage.HardStateCopies;
import dev.seaworthy.storage.HardStateRecord;
import dev.seaworthy.storage.KeyLayout;
import dev.seaworthy.storage.LogStartRecord;
import dev.seaworthy.storage.PackRecord;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What a power failure would leave of one replica, read from its keys on the shared disk. */
final class StoredReplica {
    static final byte LOG = 'G';
    static final byte REGISTRY = 'R';
    static final byte SLOTS = 'S';
    static final int PREFIX_BYTES = 1 + 2 * Long.BYTES;

    final ReplicaId id;

    private final SharedDisk disk;
    private final byte[] registryKey;
    private final byte[] logPrefix;
    private final byte[] startKey;
    private final byte[] entriesEnd;
    private final byte[] firstCopyKey;
    private final byte[] secondCopyKey;

    // Nearly every event asks and few change the answer, so records are decoded only when their arrays are new.
    private long version = -1;
    private byte[] firstCopy;
    private byte[] secondCopy;
    private byte[] startRecord;
    private HardState hardState = HardState.INITIAL;
    private LogStart start;
    private byte[] lastValue;
    private List<byte[]> records;

    StoredReplica(SharedDisk disk, ReplicaId id) {
        this.disk = disk;
        this.id = id;
        registryKey = prefix(REGISTRY, id);
        logPrefix = prefix(LOG, id);
        entriesEnd = join(logPrefix, KeyLayout.entryKey(Long.MAX_VALUE));
        startKey = join(logPrefix, KeyLayout.logStartKey());
        firstCopyKey = join(prefix(SLOTS, id), new byte[] {'H'});
        secondCopyKey = join(prefix(SLOTS, id), new byte[] {'h'});
    }

    private static byte[] prefix(byte kind, ReplicaId id) {
        return ByteBuffer.allocate(PREFIX_BYTES)
                .put(kind)
                .putLong(id.groupId())
                .putLong(id.member().diskId())
                .array();
    }

    /** The replica to which a key of the kind {@link #LOG}, {@link #REGISTRY} or {@link #SLOTS} belongs. */
    static ReplicaId ownerOf(byte[] key, long nodeId) {
        ByteBuffer in = ByteBuffer.wrap(key, 1, PREFIX_BYTES - 1);
        return new ReplicaId(in.getLong(), new Member(nodeId, in.getLong()));
    }

    private static byte[] join(byte[] prefix, byte[] key) {
        byte[] whole = Arrays.copyOf(prefix, prefix.length + key.length);
        System.arraycopy(key, 0, whole, prefix.length, key.length);
        return whole;
    }

    boolean exists() {
        return disk.keys.durableValue(registryKey) != null;
    }

    /** After its removal, the last one that was seen. */
    HardState hardState() {
        decode();
        return hardState;
    }

    /** Null if the log was never compacted. */
    LogStart start() {
        decode();
        return start;
    }

    long baseIndex() {
        return start() == null ? 0 : start.base().index();
    }

    /** 0 if the log has no such entry. */
    long termAt(long index) {
        byte[] value = index <= baseIndex() ? null : recordAt(index);
        return value == null ? 0 : EntryRecord.termOf(value);
    }

    /** Null if there is none, or if its pack is damaged. A pack has the key of its last entry. */
    @SuppressWarnings("ReferenceEquality") // the disk never modifies an array in place
    private byte[] recordAt(long index) {
        byte[] stored = disk.keys.firstDurableKey(join(logPrefix, KeyLayout.entryKey(index)), entriesEnd);
        if (stored == null) {
            return null;
        }
        byte[] key = Arrays.copyOfRange(stored, PREFIX_BYTES, stored.length);
        byte[] value = disk.keys.durableValue(stored);
        if (value != lastValue) {
            lastValue = value;
            records = PackRecord.resembles(value) ? PackRecord.decode(key, value) : List.of(value);
        }
        long place = records.size() - 1 - (KeyLayout.indexOf(key) - index);
        return place < 0 ? null : records.get((int) place);
    }

    long lastIndex() {
        long index = baseIndex();
        while (termAt(index + 1) != 0) {
            index++;
        }
        return index;
    }

    /** Adds the payloads that the store has left on the disk. */
    Restored withAllPayloads(Restored restored) {
        List<LogEntry> entries = new ArrayList<>();
        for (int i = 1; i <= restored.unloaded().count(); i++) {
            long index = restored.base().index() + i;
            entries.add(EntryRecord.decode(index, recordAt(index)));
        }
        entries.addAll(restored.entries());
        return new Restored(restored.configuration(), restored.hardState(), restored.start(), entries);
    }

    /** The keys of its log and of its hard state. */
    List<byte[]> keys() {
        List<byte[]> keys = new ArrayList<>();
        for (byte[] prefix : List.of(logPrefix, prefix(SLOTS, id))) {
            keys.addAll(disk.keys.keys(prefix, join(prefix, new byte[] {-1})));
        }
        return keys;
    }

    String blobPrefix() {
        return Long.toString(id.groupId(), Character.MAX_RADIX) + "-"
                + Long.toString(id.member().diskId(), Character.MAX_RADIX) + "-";
    }

    boolean holds(SnapshotMeta snapshot) {
        return disk.blobs.isDurable(blobPrefix() + SnapshotArchive.nameOf(snapshot));
    }

    @SuppressWarnings("ReferenceEquality") // the disk never modifies an array in place
    private void decode() {
        if (version == disk.keys.version()) {
            return;
        }
        version = disk.keys.version();
        byte[] first = disk.keys.durableValue(firstCopyKey);
        byte[] second = disk.keys.durableValue(secondCopyKey);
        byte[] record = disk.keys.durableValue(startKey);
        try {
            if (first != firstCopy || second != secondCopy) {
                firstCopy = first;
                secondCopy = second;
                HardStateRecord newest = HardStateCopies.newest(asSlot(first), asSlot(second));
                hardState = newest == null ? hardState : newest.state();
            }
            if (record != startRecord) {
                startRecord = record;
                start = record == null ? null : LogStartRecord.decode(record);
            }
        } catch (StoreException flipped) {
            // The oracles keep what the record held before a fault damaged it.
        }
    }

    private static byte[] asSlot(byte[] value) {
        return value == null ? null : Arrays.copyOf(value, SlotStore.SLOT_BYTES);
    }
}
