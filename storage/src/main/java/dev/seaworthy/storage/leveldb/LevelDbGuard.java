package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.RandomFile;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Watches over an open LevelDB store: finds the errors that LevelDB hides ({@link LevelDbInfoLog}), and keeps what it
 * deletes until it is certain that no error came before ({@link LevelDbHardLinks}).
 *
 * <p>Thread safe, and usable while a write is blocked in LevelDB.
 */
public final class LevelDbGuard {
    /** After this part of a write buffer, a log file that LevelDB has begun surely is not obsolete yet. */
    private static final int PARTS_OF_BUFFER = 8;

    private final Path directory;
    private final long checkIntervalBytes;
    private final LevelDbInfoLog infoLog;
    private long writtenBytes;
    private boolean due = true;
    private boolean compactsManually;
    private boolean verifiesDeletedTables;
    private long filesVersion;
    private boolean closed;

    /**
     * Begins to watch a store that LevelDB has just opened. If a compaction has met a damaged block already, only
     * writes fail, so that the rest can still be copied.
     *
     * @param logs the number of log files that LevelDB had to read
     * @throws StoreException if LevelDB has hidden an error; it must close the store without writing anything
     */
    public LevelDbGuard(Path directory, LevelDbOptions options, int logs) throws IOException {
        this.directory = directory;
        checkIntervalBytes = options.writeBufferBytes() / PARTS_OF_BUFFER;
        infoLog = new LevelDbInfoLog(directory);
        boolean sound = false;
        try {
            infoLog.readOpening(logs);
            if (infoLog.mayHaveLostData()) {
                throw hiddenErrorException(infoLog.failure());
            }
            LevelDbHardLinks.endOpening(directory);
            checkForErrors();
            sound = true;
        } finally {
            if (!sound) {
                infoLog.close();
            }
        }
    }

    /**
     * Looks for errors before a write.
     *
     * @throws ShortageException if LevelDB would block, or a log file could be lost, for lack of a file descriptor
     * @throws StoreException if LevelDB has hidden an error
     */
    public synchronized void beforeWrite(long bytes) {
        writtenBytes += bytes;
        try {
            checkForErrors();
        } catch (IOException e) {
            if (OsErrorAdvice.isShortage(e)) {
                throw new ShortageException("the names in " + directory + " cannot be read", e.getMessage());
            }
            throw monitoringException(e);
        }
        if (infoLog.failure() != null) {
            throw hiddenErrorException(infoLog.failure());
        }
        if (infoLog.shortage() != null) {
            throw new ShortageException("LevelDB cannot write a table in " + directory, infoLog.shortage());
        }
    }

    /** The error that LevelDB has hidden; null if there is none. */
    public synchronized StoreException failure() {
        try {
            checkForErrors();
        } catch (IOException e) {
            if (!OsErrorAdvice.isShortage(e)) {
                return monitoringException(e);
            }
        }
        return infoLog.failure() == null ? null : hiddenErrorException(infoLog.failure());
    }

    /**
     * A manual compaction makes the current log file obsolete however short it is, so until it ends, every check gives
     * new files their second names.
     *
     * @return false if it must not begin, because LevelDB has failed or the files cannot be examined
     */
    synchronized boolean beginManualCompaction() {
        due = true;
        try {
            checkForErrors();
        } catch (IOException e) {
            // The next write reports this error.
            return false;
        }
        compactsManually = infoLog.failure() == null && infoLog.shortage() == null;
        return compactsManually;
    }

    /** The next flush can make that file obsolete however short it is, so the next check gives it its second name. */
    public synchronized void onNewLogFile() {
        due = true;
    }

    synchronized void endManualCompaction() {
        compactsManually = false;
        // A write that is in progress may have gone to a log file without a second name.
        due = true;
    }

    private StoreException hiddenErrorException(String reason) {
        if (reason.startsWith("Corruption: ")) {
            // Every later compaction would meet the same block, so opening the store again is no remedy.
            return new DamagedStoreException(
                    directory,
                    DamagedStoreException.WHOLE_FILE,
                    "holds a store that could not be compacted (" + reason + ")",
                    null);
        }
        return new StoreException("LevelDB could not write its files in " + directory + " (" + reason + "): "
                + OsErrorAdvice.remedy(reason) + ", then open the store again");
    }

    private StoreException monitoringException(IOException e) {
        return new StoreException("LevelDB's files in " + directory + " cannot be watched", e);
    }

    private void checkForErrors() throws IOException {
        if (closed) {
            return;
        }
        due |= infoLog.read() || compactsManually || writtenBytes >= checkIntervalBytes;
        if (due) {
            List<Path> deleted = LevelDbHardLinks.update(directory);
            writtenBytes = 0;
            // LevelDB reports an error before it deletes files because of it.
            due = infoLog.read();
            filesVersion++;
            for (Path spare : deleted) {
                verifyDeleted(spare);
            }
            if (infoLog.failure() == null) {
                for (Path spare : deleted) {
                    Files.deleteIfExists(spare);
                }
            }
        }
    }

    /** Makes the store fail if a compaction has read a table whose index is damaged: it may have skipped rows. */
    synchronized void verifyDeletedTables() {
        verifiesDeletedTables = true;
    }

    /** A number that changes when LevelDB has finished or deleted a table. */
    synchronized long filesVersion() throws IOException {
        checkForErrors();
        return filesVersion;
    }

    private void verifyDeleted(Path spare) throws IOException {
        if (verifiesDeletedTables
                && LevelDbPairs.TABLE.matcher(spare.getFileName().toString()).matches()) {
            try (RandomFile table = RandomFile.forReading(spare)) {
                LevelDbPairs.verifyIndex(LevelDbHardLinks.original(spare), table);
            } catch (DamagedStoreException e) {
                infoLog.onDamage("Corruption: " + e.getMessage());
            }
        }
    }

    /** To be called when LevelDB has closed the store. If the files cannot be tidied, the next opening does it. */
    public synchronized void close() {
        if (closed) {
            return;
        }
        due = true;
        try (infoLog) {
            checkForErrors();
            LevelDbHardLinks.putBack(directory);
        } catch (IOException e) {
            // Second names are left, and perhaps files that are no longer needed.
        }
        closed = true;
    }

    /**
     * Syncs all log files. LevelDB itself syncs only the newest log file, as part of the write that follows, and begins
     * a new one whenever a write buffer is full.
     */
    public void syncLogFiles() throws IOException {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*.log")) {
            for (Path log : logs) {
                syncIfThere(log);
            }
        }
    }

    /** Syncs a log file if it still exists. LevelDB deletes it only after its contents are in a synced table. */
    private static void syncIfThere(Path log) throws IOException {
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            channel.force(false);
        } catch (NoSuchFileException | AccessDeniedException e) {
            // Windows denies access to a file whose deletion is pending.
            if (Files.exists(log)) {
                throw e;
            }
        }
    }
}
