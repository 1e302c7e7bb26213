package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.records.RecordChecksum;
import java.util.zip.CRC32C;

/**
 * Determines whether a single wrong byte explains why a fragment of a LevelDB log does not match its stored checksum.
 * If so, the fragment was completely written and damaged later, however many zeros it holds.
 *
 * <p>A CRC is linear: the difference between the checksums of two fragments of the same size depends only on the
 * difference between the fragments. So if the difference between computed and stored checksum is traced back through
 * the fragment, byte by byte from its end, it shrinks to a single byte at the place of a single wrong byte. By chance
 * that happens once in 16 million bytes.
 *
 * <p>All methods are pure functions.
 */
final class SingleByteErrorDetector {
    private static final int BYTE_VALUES = 256;
    private static final int POLYNOMIAL = 0x82F63B78;
    /** The effect of each byte on a checksum, and the inverse: the byte, by the highest byte of its effect. */
    private static final int[] STEPS = new int[BYTE_VALUES];

    private static final int[] STEP_BY_HIGHEST = new int[BYTE_VALUES];

    static {
        for (int value = 0; value < BYTE_VALUES; value++) {
            int step = value;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                step = (step >>> 1) ^ ((step & 1) == 0 ? 0 : POLYNOMIAL);
            }
            STEPS[value] = step;
            STEP_BY_HIGHEST[step >>> 24] = value;
        }
    }

    private SingleByteErrorDetector() {}

    /**
     * Whether one wrong byte explains the mismatch.
     *
     * @param file the file
     * @param from start of the bytes that the checksum covers, inclusive
     * @param to end of these bytes, exclusive
     * @param limit the furthest possible end, exclusive, if the wrong byte is in the fragment's size
     * @param stored the stored checksum, unmasked
     */
    static boolean explains(byte[] file, int from, int to, int limit, int stored) {
        return isOfAnotherSize(file, from, limit, stored)
                || to <= limit && (isInChecksum(file, from, to, stored) || isInData(file, from, to, stored));
    }

    private static boolean isOfAnotherSize(byte[] file, int from, int limit, int stored) {
        CRC32C crc = new CRC32C();
        for (int at = from; at < limit; at++) {
            crc.update(file[at]);
            if ((int) crc.getValue() == stored) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInChecksum(byte[] file, int from, int to, int stored) {
        int difference =
                LevelDbLogScan.masked(RecordChecksum.of(file, from, to - from)) ^ LevelDbLogScan.masked(stored);
        return Integer.numberOfLeadingZeros(difference) / Byte.SIZE
                        + Integer.numberOfTrailingZeros(difference) / Byte.SIZE
                == Integer.BYTES - 1;
    }

    private static boolean isInData(byte[] file, int from, int to, int stored) {
        int zerosFrom = to;
        while (zerosFrom > from && file[zerosFrom - 1] == 0) {
            zerosFrom--;
        }
        int difference = RecordChecksum.of(file, from, to - from) ^ stored;
        for (int at = to; at > from; at--) {
            int last = STEP_BY_HIGHEST[difference >>> 24];
            difference = (difference ^ STEPS[last]) << Byte.SIZE | last;
            // A zero at the end counts as the wrong byte only if fewer than ZEROS_MIN other zeros follow it.
            if (difference >>> Byte.SIZE == 0 && (at <= zerosFrom || at > to - LevelDbLogScan.ZEROS_MIN)) {
                return true;
            }
        }
        return false;
    }
}
