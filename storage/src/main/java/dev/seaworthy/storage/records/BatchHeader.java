package dev.seaworthy.storage.records;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.storage.StoreException;

/**
 * The header of a batch, written atomically with it. It describes the batch and the whole log after it. Headers are
 * chained by hash, and each describes the log completely, so whatever a lost batch changed shows up in the next header.
 * Big-endian:
 *
 * <pre>
 *   0         version, 1
 *   1..8      batch number, starting at 1
 *   9..16     hash of the previous header; 0 at the start of the chain
 *   17..24    first index that the batch wrote; 0 if it wrote no entry
 *   25..48    the log's base: term, index, hash of the log up to it
 *   49..72    the log's last entry: the same
 *   73..80    first index at or below the base whose entry may still be stored; base + 1 if none is
 *   81..84    checksum of the log start record; 0 if there is none
 *   85..88    CRC32C over the key and all of the above
 * </pre>
 *
 * @param sequence batch number
 * @param previousHash hash of the previous header
 * @param firstIndex first index that the batch wrote; 0 if it wrote no entry
 * @param base the log's base
 * @param last the log's last entry
 * @param garbageFrom first index of the compacted prefix that has yet to be deleted
 * @param startChecksum checksum of the log start record
 */
public record BatchHeader(
        long sequence,
        long previousHash,
        long firstIndex,
        LogPosition base,
        LogPosition last,
        long garbageFrom,
        int startChecksum) {
    /** Number of headers kept; a new header overwrites the oldest one. */
    public static final int KEPT = 8;

    public static final byte VERSION = 1;
    private static final int BASE_AT = 25;
    private static final int LAST_AT = 49;
    private static final int GARBAGE_AT = 73;
    private static final int START_AT = 81;
    private static final int BYTES = 85 + RecordChecksum.BYTES;

    /** The key under which it is stored. */
    public byte[] key() {
        return KeyLayout.headerKey(sequence);
    }

    public byte[] encode() {
        byte[] value = new byte[BYTES];
        value[0] = VERSION;
        BigEndian.putLong(value, 1, sequence);
        BigEndian.putLong(value, 9, previousHash);
        BigEndian.putLong(value, 17, firstIndex);
        put(value, BASE_AT, base);
        put(value, LAST_AT, last);
        BigEndian.putLong(value, GARBAGE_AT, garbageFrom);
        BigEndian.putInt(value, START_AT, startChecksum);
        RecordChecksum.close(key(), value);
        return value;
    }

    /** @throws StoreException if the value is damaged or of an unknown version */
    public static BatchHeader decode(byte[] key, byte[] value) {
        RecordChecksum.check(key, value, VERSION, BYTES);
        try {
            BatchHeader header = new BatchHeader(
                    BigEndian.getLong(value, 1),
                    BigEndian.getLong(value, 9),
                    BigEndian.getLong(value, 17),
                    link(value, BASE_AT),
                    link(value, LAST_AT),
                    BigEndian.getLong(value, GARBAGE_AT),
                    BigEndian.getInt(value, START_AT));
            if (value.length != BYTES
                    || header.sequence < 1
                    || header.base.entry().index() > header.last.entry().index()) {
                throw new IllegalArgumentException("no header looks like " + header);
            }
            return header;
        } catch (IllegalArgumentException e) {
            throw CorruptionErrors.of(key, "has a sound checksum over impossible contents", e);
        }
    }

    /** The hash by which the next header and the mark refer to this one; never 0. */
    public long hash() {
        return hashOf(encode());
    }

    /** The hash of the header with this encoding. */
    public static long hashOf(byte[] encoded) {
        return new Digest().add(encoded).low() | 1;
    }

    private static void put(byte[] value, int at, LogPosition link) {
        BigEndian.putLong(value, at, link.entry().term());
        BigEndian.putLong(value, at + 8, link.entry().index());
        BigEndian.putLong(value, at + 16, link.chain());
    }

    private static LogPosition link(byte[] value, int at) {
        return new LogPosition(
                new EntryId(BigEndian.getLong(value, at), BigEndian.getLong(value, at + 8)),
                BigEndian.getLong(value, at + 16));
    }
}
