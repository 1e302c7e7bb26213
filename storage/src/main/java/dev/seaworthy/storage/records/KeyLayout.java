package dev.seaworthy.storage.records;

import dev.seaworthy.storage.OrderedStore;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The keys of a replica's log in an {@link OrderedStore}: one byte that names the kind of record and, for log entries,
 * the index as a 64-bit big-endian number, so that the order of the keys is the order of the log.
 *
 * <pre>
 *   'B'            where a compacted log begins              {@link LogStartRecord}
 *   'C'            initial configuration                     {@link ConfigurationRecord}
 *   'D' + number   header of one of the last batches         {@link BatchHeader}
 *   'L' + index    log entry                                 {@link EntryRecord}
 * </pre>
 *
 * <p>The records needed to verify the entries precede them in key order, so one pass is enough. The letters are part of
 * the disk format and never change. All methods are pure functions.
 */
@SuppressWarnings("MutablePublicArray") // the log shares these keys with its stores, which never modify them
public final class KeyLayout {
    public static final byte LOG_START_PREFIX = 'B';
    public static final byte CONFIGURATION_PREFIX = 'C';
    static final byte HEADER_PREFIX = 'D';
    static final byte ENTRY_PREFIX = 'L';

    /** Shared constants: stores never modify the keys passed to them. */
    public static final byte[] LOG_START = {LOG_START_PREFIX};

    public static final byte[] CONFIGURATION = {CONFIGURATION_PREFIX};

    /** Sorts after all records that are not entries, and before all entries. */
    public static final byte[] BEFORE_ENTRIES = {ENTRY_PREFIX};

    /** The letters of slot records, which have no key: their checksums cover the letter instead. */
    private static final String SLOT_LETTERS = "HM";

    /** Bounds of a scan over all records: none of the keys is empty or begins with 0xFF. */
    public static final byte[] BEFORE_ALL = {};

    public static final byte[] AFTER_ALL = {(byte) 0xFF};

    static final int ENTRY_KEY_BYTES = 1 + Long.BYTES;

    private KeyLayout() {}

    /** The key of the record of where a compacted log begins. */
    public static byte[] logStartKey() {
        return LOG_START.clone();
    }

    /** The key of the initial configuration. */
    public static byte[] configurationKey() {
        return CONFIGURATION.clone();
    }

    /** The key of a batch's header. The header overwrites one that is no longer needed. */
    public static byte[] headerKey(long sequence) {
        return new byte[] {HEADER_PREFIX, (byte) (sequence % BatchHeader.KEPT)};
    }

    /** Whether this is the key of a batch's header. */
    public static boolean isHeaderKey(byte[] key) {
        return key.length == 2 && key[0] == HEADER_PREFIX && key[1] >= 0 && key[1] < BatchHeader.KEPT;
    }

    /** The key of the log entry at this index, which must not be negative: keys are ordered as unsigned numbers. */
    public static byte[] entryKey(long index) {
        assert index >= 0 : index;
        byte[] key = new byte[ENTRY_KEY_BYTES];
        key[0] = ENTRY_PREFIX;
        BigEndian.putLong(key, 1, index);
        return key;
    }

    /** Whether this is the key of a log entry. */
    public static boolean isEntryKey(byte[] key) {
        return key.length == ENTRY_KEY_BYTES && key[0] == ENTRY_PREFIX;
    }

    /** The index in the key of a log entry. */
    public static long indexOf(byte[] entryKey) {
        assert isEntryKey(entryKey) : describe(entryKey);
        return BigEndian.getLong(entryKey, 1);
    }

    /** The lowest index whose key is not less than this one; {@link Long#MAX_VALUE} if there is none. */
    public static long firstIndexFrom(byte[] key) {
        if (Arrays.compareUnsigned(key, BEFORE_ENTRIES) < 0) {
            return 0;
        }
        if (Arrays.compareUnsigned(key, entryKey(Long.MAX_VALUE)) >= 0) {
            return Long.MAX_VALUE;
        }
        return indexOf(Arrays.copyOf(key, ENTRY_KEY_BYTES)) + (key.length > ENTRY_KEY_BYTES ? 1 : 0);
    }

    /** Describes a key for error messages. */
    public static String describe(byte[] key) {
        if (isEntryKey(key)) {
            return "log entry " + indexOf(key);
        }
        if (isHeaderKey(key)) {
            return "header of a batch (key 'D', " + key[1] + ")";
        }
        if (key.length == 1 && SLOT_LETTERS.indexOf(key[0]) >= 0) {
            return key[0] == 'H' ? "hard state" : "mark of the last batch";
        }
        return switch (key.length == 1 ? key[0] : 0) {
            case LOG_START_PREFIX -> "log start record (key 'B')";
            case CONFIGURATION_PREFIX -> "configuration record (key 'C')";
            default -> "record of key 0x" + HexFormat.of().formatHex(key);
        };
    }
}
