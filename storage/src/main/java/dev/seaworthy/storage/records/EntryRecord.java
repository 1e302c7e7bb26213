package dev.seaworthy.storage.records;

import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.storage.StoreException;
import java.util.Arrays;

/**
 * The stored form of a log entry. Big-endian:
 *
 * <pre>
 *   0       version, 1
 *   1       kind, {@link EntryKind#code()}
 *   2..9    term
 *   10..17  cluster time, in nanoseconds
 *   18..25  hash of the log up to the previous entry, {@link LogChain}
 *   26..    payload
 *   last 4  CRC32C over the key (thus the index) and all of the above
 * </pre>
 */
public final class EntryRecord {
    public static final byte VERSION = 1;
    private static final int KIND_AT = 1;
    private static final int TERM_AT = 2;
    private static final int TIME_AT = 10;
    private static final int BEFORE_AT = 18;
    private static final int PAYLOAD_AT = 26;

    /** The size of a record beyond its payload, in bytes. */
    public static final int OVERHEAD_BYTES = PAYLOAD_AT + RecordChecksum.BYTES;

    private EntryRecord() {}

    /**
     * Encodes an entry.
     *
     * @param before hash of the log up to the previous entry
     */
    public static byte[] encode(byte[] key, LogEntry entry, long before) {
        byte[] payload = entry.payload();
        byte[] value = new byte[OVERHEAD_BYTES + payload.length];
        value[0] = VERSION;
        value[KIND_AT] = entry.kind().code();
        BigEndian.putLong(value, TERM_AT, entry.term());
        BigEndian.putLong(value, TIME_AT, entry.timeNanos());
        BigEndian.putLong(value, BEFORE_AT, before);
        System.arraycopy(payload, 0, value, PAYLOAD_AT, payload.length);
        RecordChecksum.close(key, value);
        return value;
    }

    /**
     * Decodes the entry with this index.
     *
     * @throws StoreException if the value is damaged or of an unknown version
     */
    public static LogEntry decode(long index, byte[] value) {
        return decode(KeyLayout.entryKey(index), value);
    }

    public static LogEntry decode(byte[] key, byte[] value) {
        RecordChecksum.check(key, value, VERSION, OVERHEAD_BYTES);
        byte[] payload = Arrays.copyOfRange(value, PAYLOAD_AT, value.length - RecordChecksum.BYTES);
        try {
            return new LogEntry(KeyLayout.indexOf(key), termOf(value), kindOf(value), timeNanosOf(value), payload);
        } catch (IllegalArgumentException e) {
            throw CorruptionErrors.of(key, "has a sound checksum over impossible contents", e);
        }
    }

    /** Reads the term from a value; verifies and allocates nothing. */
    public static long termOf(byte[] value) {
        return BigEndian.getLong(value, TERM_AT);
    }

    /** Reads the hash of the log up to the previous entry from a value; verifies nothing. */
    public static long beforeOf(byte[] value) {
        return BigEndian.getLong(value, BEFORE_AT);
    }

    /** Computes the hash of the log up to and including the entry in a value; verifies nothing. */
    public static long chainOf(byte[] value) {
        return LogChain.next(beforeOf(value), termOf(value), RecordChecksum.stored(value));
    }

    /** Reads the cluster time, in nanoseconds, from a value; verifies and allocates nothing. */
    public static long timeNanosOf(byte[] value) {
        return BigEndian.getLong(value, TIME_AT);
    }

    /** Reads the kind from a value; verifies nothing else and allocates nothing. */
    public static EntryKind kindOf(byte[] value) {
        return EntryKind.ofCode(value[KIND_AT]);
    }

    /** The size of the payload in a value, in bytes; verifies and allocates nothing. */
    public static int payloadBytesOf(byte[] value) {
        return value.length - OVERHEAD_BYTES;
    }
}
