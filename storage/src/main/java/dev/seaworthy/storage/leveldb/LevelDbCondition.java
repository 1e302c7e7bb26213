package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import java.nio.file.Path;
import java.util.List;

/**
 * The condition of a LevelDB store's files, determined before LevelDB opens them.
 *
 * @param manifest the file that lists the tables and log files; null if it was not found
 * @param logs the live log files, oldest first, up to and including the first damaged one
 * @param tables number of tables
 * @param tableBytes total size of the tables, in bytes
 * @param damage why the store cannot be opened; null if it can, once torn ends are cut off
 */
public record LevelDbCondition(
        FileCondition manifest, List<FileCondition> logs, int tables, long tableBytes, DamagedStoreException damage) {

    /** How a file ends. */
    public enum Ending {
        /** Only zeros follow the last complete record. */
        CLEAN,
        /** The last record was not completely written, and so was never acknowledged. */
        TORN,
        /** Anything else. */
        DAMAGED
    }

    /**
     * One file in LevelDB's log format.
     *
     * @param file the file
     * @param bytes its size, in bytes
     * @param soundBytes end of the last sound record, in bytes
     * @param writtenBytes end of the last nonzero byte, in bytes
     * @param records number of sound records, counted from the beginning
     * @param ending how it ends
     * @param offset where it is torn or damaged, in bytes; {@code soundBytes} if it is clean
     * @param reason what is wrong there; empty if it is clean
     */
    public record FileCondition(
            Path file,
            long bytes,
            long soundBytes,
            long writtenBytes,
            int records,
            Ending ending,
            long offset,
            String reason) {}

    /** The total size of the log files, in bytes. */
    public long logBytes() {
        return logs.stream().mapToLong(FileCondition::bytes).sum();
    }
}
