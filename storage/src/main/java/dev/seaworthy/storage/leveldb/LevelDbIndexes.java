package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.RandomFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Verifies the index blocks that a read of an open store has relied on. LevelDB's library never does, and with a
 * damaged one it looks for a key in the wrong block, and returns an older value or none.
 *
 * <p>The library reads those blocks through a memory map, so damage on the disk reaches it whenever the system loads a
 * page again. It cannot while the page is in use. A block is therefore trusted for {@link #TRUSTED_NANOS} after it was
 * verified, which keeps the check cheap for frequent reads. A table that a compaction has read counts until the
 * {@link LevelDbGuard} has verified it, because a damaged index can also make a compaction skip rows.
 *
 * <p>Thread-safe.
 */
public final class LevelDbIndexes {
    static final long TRUSTED_NANOS = 100_000_000;

    private static final class Table {
        final Path file;
        final byte[] first;

        /** Null if it is unknown. */
        final byte[] last;

        long verifiedNanos;

        Table(Path file, List<byte[]> keys, long verifiedNanos) {
            this.file = file;
            first = keys.isEmpty() ? new byte[0] : keys.get(0);
            last = keys.isEmpty() ? null : keys.get(keys.size() - 1);
            this.verifiedNanos = verifiedNanos;
        }

        boolean endsBefore(byte[] key) {
            return last != null && Arrays.compareUnsigned(last, key) < 0;
        }
    }

    private interface Reader<T> {
        T read(RandomFile table) throws IOException;
    }

    private final Path directory;
    private final LevelDbGuard guard;
    private final LongSupplier clock;
    private Map<Path, Table> tables = Map.of();

    /** The tables by their first keys. Those of one run do not overlap, like those of one of LevelDB's levels. */
    private List<TreeMap<byte[], Table>> runs = List.of();

    private long listedVersion = -1;
    private long listedNanos;

    /**
     * Verifies all tables, and from now on has the guard verify those that LevelDB deletes.
     *
     * @param clock monotonic, in nanoseconds
     * @throws DamagedStoreException for the first damaged index
     */
    public LevelDbIndexes(Path directory, LevelDbGuard guard, LongSupplier clock) throws IOException {
        this.directory = directory;
        this.guard = guard;
        this.clock = clock;
        guard.verifyDeletedTables();
        list(clock.getAsLong());
    }

    /**
     * Verifies the tables that may have keys in a range. To be called after the read, and before its result is used.
     *
     * @param to inclusive; null for the end of the store
     * @throws DamagedStoreException for the first damaged index
     */
    synchronized void verify(byte[] from, byte[] to) throws IOException {
        long nowNanos = clock.getAsLong();
        if (nowNanos - listedNanos >= TRUSTED_NANOS) {
            list(nowNanos);
        }
        for (TreeMap<byte[], Table> run : runs) {
            Map.Entry<byte[], Table> entry = to == null ? run.lastEntry() : run.floorEntry(to);
            for (; entry != null && !entry.getValue().endsBefore(from); entry = run.lowerEntry(entry.getKey())) {
                Table table = entry.getValue();
                if (nowNanos - table.verifiedNanos >= TRUSTED_NANOS) {
                    read(table.file, file -> LevelDbPairs.verifyIndex(table.file, file));
                    table.verifiedNanos = nowNanos;
                }
            }
        }
    }

    private void list(long nowNanos) throws IOException {
        long version = guard.filesVersion();
        if (version != listedVersion) {
            Map<Path, Table> found = new TreeMap<>();
            for (Path name : Folders.list(directory)) {
                Path file = LevelDbHardLinks.original(name);
                if (LevelDbPairs.TABLE.matcher(name.getFileName().toString()).matches() && !found.containsKey(file)) {
                    Table table = tables.containsKey(file) ? tables.get(file) : load(file, nowNanos);
                    if (table != null) {
                        found.put(file, table);
                    }
                }
            }
            runs = runsOf(found.values());
            tables = found;
            listedVersion = version;
        }
        listedNanos = nowNanos;
    }

    /** Null if the table is unfinished or deleted. */
    private static Table load(Path file, long nowNanos) throws IOException {
        return read(
                file,
                table -> LevelDbPairs.verifyIndex(file, table)
                        ? new Table(file, LevelDbPairs.outerKeys(table), nowNanos)
                        : null);
    }

    private static List<TreeMap<byte[], Table>> runsOf(Collection<Table> tables) {
        List<TreeMap<byte[], Table>> runs = new ArrayList<>();
        List<Table> sorted = new ArrayList<>(tables);
        sorted.sort((a, b) -> Arrays.compareUnsigned(a.first, b.first));
        for (Table table : sorted) {
            int run = 0;
            while (run < runs.size() && !runs.get(run).lastEntry().getValue().endsBefore(table.first)) {
                run++;
            }
            if (run == runs.size()) {
                runs.add(new TreeMap<>(Arrays::compareUnsigned));
            }
            runs.get(run).put(table.first, table);
        }
        return runs;
    }

    /** Reads a table under either of its names; null if it has none any more. */
    private static <T> T read(Path file, Reader<T> reader) throws IOException {
        for (Path name : List.of(file, LevelDbHardLinks.secondName(file))) {
            try (RandomFile table = RandomFile.forReading(name)) {
                return reader.read(table);
            } catch (FileNotFoundException | NoSuchFileException e) {
                if (Files.exists(name)) {
                    throw e;
                }
            }
        }
        return null;
    }
}
