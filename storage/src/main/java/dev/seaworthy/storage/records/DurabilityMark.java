package dev.seaworthy.storage.records;

import dev.seaworthy.storage.StoreException;

/**
 * Evidence that a batch was durable, stored separately from the batch. Big-endian:
 *
 * <pre>
 *   0       version, 1
 *   1..8    batch number
 *   9..16   hash of the batch's header
 *   17..24  last index of the log after the batch
 *   25      1 if marks were synced before batches were acknowledged, else 0
 *   26..29  CRC32C over the letter M and all of the above
 * </pre>
 *
 * @param sequence batch number
 * @param headerHash hash of the batch's header
 * @param lastIndex last index of the log after the batch
 * @param exact whether marks were synced before batches were acknowledged, so that no later batch can have been
 *     acknowledged unless its mark is durable
 */
public record DurabilityMark(long sequence, long headerHash, long lastIndex, boolean exact) {
    static final byte VERSION = 1;
    private static final byte[] KEY = {'M'};
    private static final int BYTES = 26 + RecordChecksum.BYTES;

    public static DurabilityMark of(BatchHeader header, long headerHash, boolean exact) {
        return new DurabilityMark(
                header.sequence(), headerHash, header.last().entry().index(), exact);
    }

    public byte[] encode() {
        byte[] value = new byte[BYTES];
        value[0] = VERSION;
        BigEndian.putLong(value, 1, sequence);
        BigEndian.putLong(value, 9, headerHash);
        BigEndian.putLong(value, 17, lastIndex);
        value[25] = (byte) (exact ? 1 : 0);
        RecordChecksum.close(KEY, value);
        return value;
    }

    /**
     * Decodes the mark in a slot; null if it is missing or damaged.
     *
     * @throws StoreException if it was written by a newer release
     */
    public static DurabilityMark decodeOrNull(byte[] slot) {
        byte[] value = SlotRecord.readIfValid(KEY, slot, VERSION, BYTES);
        return value == null
                ? null
                : new DurabilityMark(
                        BigEndian.getLong(value, 1),
                        BigEndian.getLong(value, 9),
                        BigEndian.getLong(value, 17),
                        value[25] == 1);
    }
}
