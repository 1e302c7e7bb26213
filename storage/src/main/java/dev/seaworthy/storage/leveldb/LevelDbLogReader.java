package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.RandomFile;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.RecordChecksum;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the log entries of a closed LevelDB database that has a single log file and no table. LevelDB would have to
 * keep that file's content in memory, or write it a second time as a table. Other keys are not visible.
 *
 * <p>The first read indexes the file, without its damaged batches. Every read verifies what it returns. It takes a file
 * descriptor while it runs, and throws {@link ShortageException} without one. Used by one thread at a time.
 */
public final class LevelDbLogReader implements OrderedStore {
    private final Path log;

    /** Null until the first read, which most files never get. */
    private LevelDbLogIndex index;

    private LevelDbLogReader(Path log) {
        this.log = log;
    }

    /** A reader for the database in a directory; empty unless it has exactly one log file and no table. */
    public static Optional<LevelDbLogReader> of(Path directory) throws IOException {
        List<Path> data = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.{log,sst,log.spare,sst.spare}")) {
            files.forEach(data::add);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        data.removeIf(LevelDbHardLinks::isRedundant);
        return data.size() == 1 && data.get(0).toString().endsWith(".log")
                ? Optional.of(new LevelDbLogReader(data.get(0)))
                : Optional.empty();
    }

    /** Whether this is the log file with which the database began. If not, the database has lost a table. */
    public boolean isFirstLog() {
        return index().isFirstLog();
    }

    /**
     * Verifies the whole file, including the batches that reads leave out.
     *
     * @throws DamagedStoreException at the first damage; also at a torn end, because the database was closed
     */
    public void verify() {
        try {
            LevelDbLogIndex.verify(log);
        } catch (IOException e) {
            throw readFailure(e);
        }
    }

    private LevelDbLogIndex index() {
        try {
            index = index == null ? LevelDbLogIndex.of(log) : index;
            return index;
        } catch (IOException e) {
            throw readFailure(e);
        }
    }

    @Override
    public byte[] get(byte[] key) {
        List<byte[]> found = new ArrayList<>(1);
        if (KeyLayout.isEntryKey(key)) {
            scan(key, KeyLayout.entryKey(KeyLayout.indexOf(key) + 1), (same, value) -> found.add(value));
        }
        return found.isEmpty() ? null : found.get(0);
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        int end = index().positionOf(KeyLayout.firstIndexFrom(to));
        try (RandomFile file = RandomFile.forReading(log)) {
            for (int position = index.positionOf(KeyLayout.firstIndexFrom(from)); position < end; position++) {
                LevelDbLogIndex.Value value = index.get(position);
                visitor.pair(KeyLayout.entryKey(value.index()), read(file, value));
            }
        } catch (IOException e) {
            throw readFailure(e);
        }
    }

    private byte[] read(RandomFile file, LevelDbLogIndex.Value value) throws IOException {
        byte[] content = LevelDbLogScan.readData(file, 0, value.offset(), value.bytes());
        if (RecordChecksum.of(content, 0, content.length) != value.checksum()) {
            throw new DamagedStoreException(log, value.offset(), "a value has a wrong checksum", null);
        }
        return content;
    }

    private StoreException readFailure(IOException e) {
        return OsErrorAdvice.isShortage(e)
                ? new ShortageException(log + " cannot be opened", e.getMessage())
                : new StoreException(log + " could not be read: look at the disk", e);
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        throw new IllegalStateException(log + " is only read");
    }

    @Override
    public void close() {}
}
