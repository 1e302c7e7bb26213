package dev.seaworthy.storage.rotation;

import dev.seaworthy.storage.log.MergedScan;

/**
 * How much is written to a database of a {@link RotatingStore} before the next one begins.
 *
 * @param bytes the amount for a short log with few records
 */
record DatabaseSize(long bytes, boolean isShared) {
    /** A batch may store the range of every database, so in a very long log their size doubles after so many. */
    private static final int DATABASES_PER_SIZE = 16;

    /** The same for a shared store, whose ranges change once in many batches. */
    private static final int SHARED_DATABASES_PER_SIZE = 1024;

    /**
     * @param olderDatabases how many are still needed
     * @param recordBytes what a rotation has to copy
     */
    long bytesMax(int olderDatabases, long recordBytes) {
        return isShared
                ? Math.max(
                        bytes << (olderDatabases / SHARED_DATABASES_PER_SIZE),
                        MergedScan.FILE_BYTES_PER_RECORD_BYTE * recordBytes)
                : bytes << (olderDatabases / DATABASES_PER_SIZE);
    }
}
