package dev.seaworthy.storage.records;

import dev.seaworthy.storage.StoreException;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * What all records have in common: the first byte is the version of the format, and the last four bytes are the CRC32C
 * (big-endian) of the key followed by all other bytes of the record. The checksum covers the key so that a record
 * stored under the wrong key, such as that of another log entry, is detected as damage.
 */
public final class RecordChecksum {
    /** The size of the checksum at the end of a record. */
    public static final int BYTES = Integer.BYTES;

    private RecordChecksum() {}

    /** Fills in the last four bytes of a record that is otherwise complete. */
    public static void close(byte[] key, byte[] record) {
        BigEndian.putInt(record, record.length - BYTES, checksum(key, record));
    }

    /**
     * Verifies version, size and checksum of a record.
     *
     * @param bytesMin size of the shortest record of this kind, including the checksum
     * @throws StoreException if one of them is wrong
     */
    public static void check(byte[] key, byte[] record, byte version, int bytesMin) {
        if (record.length == 0) {
            throw CorruptionErrors.of(key, "is empty");
        }
        if (record[0] != version) {
            throw CorruptionErrors.ofUnknownVersion(key, record[0], version);
        }
        if (record.length < bytesMin) {
            throw CorruptionErrors.of(key, "has " + record.length + " bytes, at least " + bytesMin + " are needed");
        }
        int stored = stored(record);
        int computed = checksum(key, record);
        if (stored != computed) {
            throw CorruptionErrors.of(
                    key, String.format(Locale.ROOT, "has checksum %08x, its bytes give %08x", stored, computed));
        }
    }

    /** Whether this is a sound record in another version of its format. */
    public static boolean isOfOtherVersion(byte[] key, byte[] record, byte version) {
        return record.length > BYTES && record[0] != version && matches(key, record);
    }

    /** Whether a record of at least {@link #BYTES} bytes ends with its checksum. */
    public static boolean matches(byte[] key, byte[] record) {
        return stored(record) == checksum(key, record);
    }

    /** The checksum with which a record ends; verifies nothing. */
    public static int stored(byte[] record) {
        return BigEndian.getInt(record, record.length - BYTES);
    }

    /** The CRC32C of a key and of all bytes of its record but the last four. */
    public static int checksum(byte[] key, byte[] record) {
        CRC32C crc = new CRC32C();
        crc.update(key, 0, key.length);
        crc.update(record, 0, record.length - BYTES);
        return (int) crc.getValue();
    }

    /** The CRC32C of a part of an array, for the formats that have no key. */
    public static int of(byte[] bytes, int from, int count) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, count);
        return (int) crc.getValue();
    }
}
