package dev.seaworthy.storage.contract;

import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MarkSync;
import java.util.List;

/**
 * The parameters of a {@link Writer}.
 *
 * @param seed the seed of its course
 * @param payloadBytesMax size of the largest payload
 * @param steps number of steps until it closes its directory
 * @param openings number of times it opens the directory
 * @param writeBufferBytes number of bytes written until LevelDB begins another log file
 * @param markSync when marks are synced
 * @param logStore where the log is at first
 * @param migrates whether the log is moved to the other kind of store after each closing
 * @param rotates false for a single LevelDB database, as hosts and older directories have
 */
record Run(
        long seed,
        int payloadBytesMax,
        int steps,
        int openings,
        int writeBufferBytes,
        MarkSync markSync,
        LogStoreKind logStore,
        boolean migrates,
        boolean rotates) {
    Run(long seed, int payloadBytesMax, int steps, int openings) {
        this(seed, payloadBytesMax, steps, openings, LevelDbOptions.DEFAULT.writeBufferBytes());
    }

    /** With exact marks. */
    Run(long seed, int payloadBytesMax, int steps, int openings, int writeBufferBytes) {
        this(
                seed,
                payloadBytesMax,
                steps,
                openings,
                writeBufferBytes,
                MarkSync.BEFORE_ACKNOWLEDGING,
                LogStoreKind.LEVELDB,
                false,
                true);
    }

    /** The same, with marks that are only synced when idle, which a writer never is. */
    Run withMarksLater() {
        return new Run(
                seed, payloadBytesMax, steps, openings, writeBufferBytes, MarkSync.LATER, logStore, migrates, rotates);
    }

    Run on(LogStoreKind kind) {
        return new Run(seed, payloadBytesMax, steps, openings, writeBufferBytes, markSync, kind, migrates, rotates);
    }

    Run migrating() {
        return new Run(seed, payloadBytesMax, steps, openings, writeBufferBytes, markSync, logStore, true, rotates);
    }

    Run rotating(boolean wanted) {
        return new Run(seed, payloadBytesMax, steps, openings, writeBufferBytes, markSync, logStore, migrates, wanted);
    }

    WorkloadPlan course() {
        return new WorkloadPlan(seed, payloadBytesMax);
    }

    List<String> arguments() {
        return List.of(
                Long.toString(seed),
                Integer.toString(payloadBytesMax),
                Integer.toString(steps),
                Integer.toString(openings),
                Integer.toString(writeBufferBytes),
                markSync.name(),
                logStore.name(),
                Boolean.toString(migrates),
                Boolean.toString(rotates));
    }

    /** Parses the arguments of a process, the first of which is its directory. */
    static Run of(String[] arguments) {
        return new Run(
                Long.parseLong(arguments[1]),
                Integer.parseInt(arguments[2]),
                Integer.parseInt(arguments[3]),
                Integer.parseInt(arguments[4]),
                Integer.parseInt(arguments[5]),
                MarkSync.valueOf(arguments[6]),
                LogStoreKind.valueOf(arguments[7]),
                Boolean.parseBoolean(arguments[8]),
                Boolean.parseBoolean(arguments[9]));
    }
}
