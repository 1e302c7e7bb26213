package dev.seaworthy.storage.records;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The records of consecutive log entries in one value, under the key of the last of them. Big-endian:
 *
 * <pre>
 *   0       version, 2; an {@link EntryRecord} has 1 here
 *   1..     for each entry, the size of its record (4), and the record
 *   last 4  CRC32C over the key and all of the above
 * </pre>
 *
 * <p>Not part of the supported API.
 */
public final class PackRecord {
    private static final byte VERSION = 2;

    private PackRecord() {}

    /** Whether a value begins like a pack, so that it cannot be stored as it is. */
    public static boolean resembles(byte[] value) {
        return value.length > 0 && value[0] == VERSION;
    }

    public static byte[] encode(byte[] key, List<byte[]> records) {
        int bytes = 1 + RecordChecksum.BYTES;
        for (byte[] record : records) {
            bytes += Integer.BYTES + record.length;
        }
        byte[] value = new byte[bytes];
        value[0] = VERSION;
        int at = 1;
        for (byte[] record : records) {
            BigEndian.putInt(value, at, record.length);
            System.arraycopy(record, 0, value, at + Integer.BYTES, record.length);
            at += Integer.BYTES + record.length;
        }
        RecordChecksum.close(key, value);
        return value;
    }

    /** The records in a value; none unless it is an intact pack. */
    public static List<byte[]> decode(byte[] key, byte[] value) {
        int end = value.length - RecordChecksum.BYTES;
        if (!resembles(value) || end < 1 || !RecordChecksum.matches(key, value)) {
            return List.of();
        }
        List<byte[]> records = new ArrayList<>();
        for (int at = 1; at < end; ) {
            int size = BigEndian.getInt(value, at);
            at += Integer.BYTES;
            if (size < 0 || size > end - at) {
                return List.of();
            }
            records.add(Arrays.copyOfRange(value, at, at + size));
            at += size;
        }
        return Collections.unmodifiableList(records);
    }
}
