package dev.seaworthy.storage.records;

import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import java.util.Arrays;

/** Reads and verifies the records in slots. */
public final class SlotRecord {
    private SlotRecord() {}

    /**
     * The record at the beginning of a slot; null if it is damaged or none was ever written.
     *
     * @param key the key that its checksum also covers
     * @param bytes its size, checksum included
     * @throws StoreException if a newer release wrote it
     */
    public static byte[] readIfValid(byte[] key, byte[] slot, byte version, int bytes) {
        byte[] value = Arrays.copyOf(slot, bytes);
        if (!RecordChecksum.matches(key, value) || value[0] == 0) {
            return null;
        }
        if (value[0] != version) {
            throw CorruptionErrors.ofUnknownVersion(key, value[0], version);
        }
        return value;
    }

    /** The content of a slot; null if it cannot be read. */
    public static byte[] readOrNull(SlotStore slots, Slot slot) {
        try {
            return slots.read(slot);
        } catch (StoreException e) {
            return null;
        }
    }
}
