package dev.seaworthy.sim.disk;

import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.HardStateCopies;
import dev.seaworthy.storage.records.EntryRecord;
import dev.seaworthy.storage.records.HardStateRecord;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogStartRecord;
import dev.seaworthy.storage.records.PackRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/** What a power failure would leave of one replica's log and hard state. Not thread safe. */
public final class StoredLog {
    private final SimDisk disk;
    private final byte[] prefix;
    private final Function<Slot, byte[]> slots;
    private final byte[] startKey;
    private final byte[] entriesEnd;

    // Nearly every event asks and few change the answer, so records are decoded only when their arrays are new.
    private long version = -1;
    private byte[] firstCopy;
    private byte[] secondCopy;
    private byte[] startRecord;
    private HardState hardState = HardState.INITIAL;
    private LogStart start;
    private byte[] lastValue;
    private List<byte[]> records;

    /**
     * @param prefix that of the log's keys
     * @param slots yields the durable content of a copy of the hard state, or null
     */
    public StoredLog(SimDisk disk, byte[] prefix, Function<Slot, byte[]> slots) {
        this.disk = disk;
        this.prefix = prefix;
        this.slots = slots;
        startKey = join(prefix, KeyLayout.logStartKey());
        entriesEnd = join(prefix, KeyLayout.entryKey(Long.MAX_VALUE));
    }

    /** A key with its prefix. */
    public static byte[] join(byte[] prefix, byte[] key) {
        byte[] whole = Arrays.copyOf(prefix, prefix.length + key.length);
        System.arraycopy(key, 0, whole, prefix.length, key.length);
        return whole;
    }

    /** After its removal, the last one that was seen. */
    public HardState hardState() {
        decode();
        return hardState;
    }

    /** Null if the log was never compacted. */
    public LogStart start() {
        decode();
        return start;
    }

    public long base() {
        return start() == null ? 0 : start.base().index();
    }

    /** 0 if the log has no such entry. */
    public long termAt(long index) {
        byte[] value = index <= base() ? null : recordAt(index);
        return value == null ? 0 : EntryRecord.termOf(value);
    }

    public long lastIndex() {
        long index = base();
        while (termAt(index + 1) != 0) {
            index++;
        }
        return index;
    }

    /** Adds the payloads that the store has left on the disk. */
    public Restored withAllPayloads(Restored restored) {
        List<LogEntry> entries = new ArrayList<>();
        for (int i = 1; i <= restored.unloaded().count(); i++) {
            long index = restored.base().index() + i;
            entries.add(EntryRecord.decode(index, recordAt(index)));
        }
        entries.addAll(restored.entries());
        return new Restored(restored.configuration(), restored.hardState(), restored.start(), entries);
    }

    @SuppressWarnings("ReferenceEquality") // the disk never modifies an array in place
    private void decode() {
        if (version == disk.version()) {
            return;
        }
        version = disk.version();
        byte[] first = slots.apply(Slot.HARD_STATE_A);
        byte[] second = slots.apply(Slot.HARD_STATE_B);
        byte[] record = disk.durableValue(startKey);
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
        } catch (StoreException unreadable) {
            // The oracles keep what the record held before a fault damaged it.
            if (!disk.hasFlippedBits()) {
                throw unreadable;
            }
        }
    }

    /** Null if there is none, or if its pack is damaged. */
    private byte[] recordAt(long index) {
        long place = index - firstStoredWith(index);
        return place < 0 ? null : records.get((int) place);
    }

    /**
     * The first index in the pack of an entry, which has the key of its last one. Greater if there is no such entry.
     */
    @SuppressWarnings("ReferenceEquality") // the disk never modifies an array in place
    public long firstStoredWith(long index) {
        byte[] stored = join(prefix, KeyLayout.entryKey(index));
        byte[] value = disk.durableValue(stored);
        if (value == null) {
            stored = firstDurableKey(stored, entriesEnd);
            if (stored == null) {
                return Long.MAX_VALUE;
            }
            value = disk.durableValue(stored);
        }
        byte[] key = Arrays.copyOfRange(stored, prefix.length, stored.length);
        if (value != lastValue) {
            lastValue = value;
            records = PackRecord.resembles(value) ? PackRecord.decode(key, value) : List.of(value);
        }
        return KeyLayout.indexOf(key) - records.size() + 1;
    }

    private static byte[] asSlot(byte[] value) {
        return value == null ? null : Arrays.copyOf(value, SlotStore.SLOT_BYTES);
    }

    /** The smallest key from one (inclusive) to another that has a durable value; null if there is none. */
    private byte[] firstDurableKey(byte[] from, byte[] to) {
        // The oldest unsynced change of a key has replaced its durable value.
        TreeMap<byte[], Boolean> changed = new TreeMap<>(disk.pairs().comparator());
        for (UnsyncedWrite write : disk.unsyncedWrites()) {
            for (int i = 0; write.slot == null && i < write.replaced.size(); i++) {
                WriteBatch.Change before = write.replaced.get(i);
                if (disk.pairs().comparator().compare(before.key(), from) >= 0) {
                    changed.putIfAbsent(before.key(), before.value() != null);
                }
            }
        }
        for (byte[] key : disk.pairs().subMap(from, to).keySet()) {
            if (changed.putIfAbsent(key, true) == null) {
                break;
            }
        }
        changed.values().removeIf(isDurable -> !isDurable);
        return changed.headMap(to).isEmpty() ? null : changed.firstKey();
    }
}
