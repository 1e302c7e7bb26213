package dev.seaworthy.sweep.fs;

import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.StateFolders;
import dev.seaworthy.sweep.fs.LevelDbFormat.Bytes;
import dev.seaworthy.sweep.fs.LevelDbFormat.Pair;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.Range;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.Snapshot;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * LevelDB on simulated files, in its real formats: a log file, tables of level 0, a MANIFEST and the info log. What
 * LevelDB does in the background happens within a write, and its errors appear only in the info log. A damaged block
 * fails the reads that meet it, and every compaction. {@code RealRepairTest} opens these files with real LevelDB.
 */
final class SimLevelDb {
    private static final int TABLES_MAX = 4;
    private static final int PAIRS_PER_BLOCK = 6;
    private static final String DAMAGE = "Corruption: block checksum mismatch";
    private static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

    /** The keys are internal ones. */
    private record Table(int bytes, byte[] first, byte[] last) {}

    /** Both keys are inclusive. */
    private record Damage(byte[] first, byte[] last, int table) {}

    private final Path directory;
    private final int bufferBytes;
    private final TreeMap<Integer, Table> tables = new TreeMap<>();
    private final TreeMap<byte[], Pair> pairs = new TreeMap<>(ORDER);
    private final TreeMap<byte[], Pair> buffer = new TreeMap<>(ORDER);

    /** The file with the newest version of each key. */
    private final TreeMap<byte[], Integer> writtenTo = new TreeMap<>(ORDER);

    private final List<Damage> damage = new ArrayList<>();
    private final FileChannel infoLog;
    private final FileChannel names;
    private final FileChannel manifest;
    private FileChannel log;
    private int logNumber;
    private int nextNumber = 2;
    private long sequence;

    SimLevelDb(Path directory, Options options) throws IOException {
        this.directory = directory;
        bufferBytes = options.writeBufferSize();
        names = FileChannel.open(directory);
        infoLog = create("LOG");
        create("LOCK").close();
        if (!options.createIfMissing()) {
            load();
        }
        String name = String.format(Locale.ROOT, "MANIFEST-%06d", nextNumber++);
        manifest = create(name);
        int table = nextNumber++;
        writeTable(table, buffer.values());
        beginLog();
        record(Set.of(), tables.keySet());
        appendAndSync(create(nameOf(0, "dbtmp")), (name + "\n").getBytes(StandardCharsets.US_ASCII));
        Files.move(directory.resolve(nameOf(0, "dbtmp")), directory.resolve("CURRENT"), StandardCopyOption.ATOMIC_MOVE);
        names.force(true);
        deleteObsolete(file -> file.startsWith("MANIFEST") && !file.equals(name));
        if (tables.size() > TABLES_MAX) {
            flush(/* compacts= */ true);
        }
    }

    private static String nameOf(int number, String suffix) {
        return String.format(Locale.ROOT, "%06d.%s", number, suffix);
    }

    private FileChannel create(String name) throws IOException {
        return FileChannel.open(
                directory.resolve(name),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE);
    }

    /** LevelDB needs a file system that syncs the names with a file, as the journaling ones do. */
    private void appendAndSync(FileChannel file, byte[] bytes) throws IOException {
        file.write(ByteBuffer.wrap(bytes));
        file.force(true);
        names.force(true);
    }

    private void info(String message) throws IOException {
        infoLog.write(StandardCharsets.UTF_8.encode("time thread " + message + "\n"));
    }

    private byte[] read(String name) throws IOException {
        return Files.readAllBytes(directory.resolve(name));
    }

    private void load() throws IOException {
        LevelDbFormat.readLog(
                        read(Files.readString(directory.resolve("CURRENT")).strip()))
                .forEach(this::applyEdit);
        for (Map.Entry<Integer, Table> table : tables.entrySet()) {
            byte[] first = userKey(table.getValue().first());
            for (LevelDbFormat.Block block : LevelDbFormat.readTable(
                    read(nameOf(table.getKey(), "sst")),
                    userKey(table.getValue().last()))) {
                if (block.pairs() == null) {
                    damage.add(new Damage(first, block.lastKey(), table.getKey()));
                } else {
                    block.pairs().forEach(pair -> apply(pair, table.getKey()));
                }
                first = successorOf(block.lastKey());
            }
        }
        buffer.clear();
        for (Path file : Folders.list(directory)) {
            String name = file.getFileName().toString();
            if (name.matches("\\d+\\.log") && numberOf(name) >= logNumber) {
                info("Recovering log #" + numberOf(name));
                LevelDbFormat.readLog(read(name)).forEach(this::applyBatch);
                nextNumber = Math.max(nextNumber, numberOf(name) + 1);
            }
        }
    }

    private static int numberOf(String name) {
        return Integer.parseInt(name.replaceAll("\\D", ""));
    }

    private static byte[] userKey(byte[] internal) {
        return Arrays.copyOf(internal, internal.length - 8);
    }

    private static byte[] successorOf(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    private static byte[] sized(ByteBuffer in) {
        return LevelDbFormat.take(in, LevelDbFormat.varint(in));
    }

    private void applyEdit(ByteBuffer edit) {
        while (edit.hasRemaining()) {
            int tag = edit.get();
            int number = LevelDbFormat.varint(edit);
            switch (tag) {
                case 2 -> logNumber = number;
                case 3 -> nextNumber = number;
                case 4 -> sequence = number;
                case 6 -> tables.remove(LevelDbFormat.varint(edit));
                case 7 ->
                    tables.put(
                            LevelDbFormat.varint(edit),
                            new Table(LevelDbFormat.varint(edit), sized(edit), sized(edit)));
                default -> LevelDbFormat.take(edit, number);
            }
        }
    }

    private void record(Set<Integer> deleted, Set<Integer> added) throws IOException {
        Bytes edit = new Bytes().varint(1).sized("leveldb.BytewiseComparator".getBytes(StandardCharsets.US_ASCII));
        deleted.forEach(number -> edit.varint(6).varint(0).varint(number));
        for (int number : added) {
            Table table = tables.get(number);
            edit.varint(7)
                    .varint(0)
                    .varint(number)
                    .varint(table.bytes())
                    .sized(table.first())
                    .sized(table.last());
        }
        edit.varint(9)
                .varint(0)
                .varint(4)
                .varint(sequence)
                .varint(2)
                .varint(logNumber)
                .varint(3)
                .varint(nextNumber);
        appendAndSync(manifest, LevelDbFormat.logRecord(edit.toByteArray(), manifest.size()));
    }

    private void applyBatch(ByteBuffer batch) {
        long next = batch.getLong();
        for (int left = batch.getInt(); left > 0; left--) {
            boolean isPut = batch.get() == 1;
            sequence = Math.max(sequence, next);
            apply(new Pair(sized(batch), next++, isPut ? sized(batch) : null), Integer.MAX_VALUE);
        }
    }

    private void apply(Pair pair, int file) {
        buffer.put(pair.key(), pair);
        writtenTo.put(pair.key(), file);
        pairs.compute(pair.key(), (key, old) -> pair.value() == null ? null : pair);
    }

    private void beginLog() throws IOException {
        log = create(nameOf(nextNumber, "log"));
        logNumber = nextNumber++;
    }

    private void writeTable(int number, Collection<Pair> content) throws IOException {
        List<Pair> sorted = List.copyOf(content);
        if (!sorted.isEmpty()) {
            byte[] table = LevelDbFormat.table(sorted, PAIRS_PER_BLOCK);
            try {
                appendAndSync(create(nameOf(number, "sst")), table);
            } catch (IOException e) {
                info("Level-0 table #" + number + ": 0 bytes IO error: " + e.getMessage());
                throw e;
            }
            tables.put(
                    number,
                    new Table(
                            table.length,
                            sorted.get(0).internalKey(),
                            sorted.get(sorted.size() - 1).internalKey()));
            info("Level-0 table #" + number + ": " + table.length + " bytes OK");
        }
        buffer.clear();
    }

    private void flush(boolean compacts) throws IOException {
        int table = nextNumber++;
        beginLog();
        try {
            if (compacts && !damage.isEmpty()) {
                throw new IOException(DAMAGE);
            }
            Set<Integer> merged = compacts ? new TreeSet<>(tables.keySet()) : Set.of();
            writeTable(table, (compacts ? pairs : buffer).values());
            record(merged, tables.tailMap(table).keySet());
            tables.keySet().removeAll(merged);
            deleteObsolete(file -> false);
        } catch (IOException e) {
            info((compacts ? "Compaction error: " : "Waiting after background compaction error: ") + e.getMessage());
        }
    }

    private void deleteObsolete(Predicate<String> isOldManifest) throws IOException {
        for (Path file : Folders.list(directory)) {
            String name = file.getFileName().toString();
            if (name.matches("\\d+\\.log") && numberOf(name) < logNumber
                    || name.matches("\\d+\\.sst") && !tables.containsKey(numberOf(name))
                    || name.matches("MANIFEST-\\d+") && isOldManifest.test(name)) {
                Files.delete(file);
            }
        }
    }

    public WriteBatch createWriteBatch() {
        return new Batch();
    }

    public void write(WriteBatch changes, WriteOptions options) {
        Batch batch = (Batch) changes;
        try {
            if (batch.closed || log.size() > bufferBytes) {
                flush(tables.size() >= TABLES_MAX);
            }
            if (!batch.closed) {
                byte[] record = new Bytes()
                        .fixed(sequence + 1, 8)
                        .fixed(batch.count, 4)
                        .raw(batch.bytes.toByteArray())
                        .toByteArray();
                if (options.sync()) {
                    appendAndSync(log, LevelDbFormat.logRecord(record, log.size()));
                } else if (directory.toString().contains(StateFolders.ROOT)) {
                    log.write(ByteBuffer.wrap(LevelDbFormat.logRecord(record, log.size())));
                } else {
                    throw new AssertionError("a log is always synced");
                }
                applyBatch(LevelDbFormat.wrap(record));
            }
        } catch (IOException e) {
            throw new DBException("IO error: " + e.getMessage(), e);
        }
    }

    public void compactRange(byte[] from, byte[] to) {
        try {
            flush(/* compacts= */ true);
        } catch (IOException ignoredByLevelDb) {
            // No file has changed.
        }
    }

    public long[] getApproximateSizes(Range... ranges) {
        Range range = ranges[0];
        return new long[] {
            writtenTo.subMap(range.start(), range.limit()).size()
                    * tables.values().stream().mapToLong(Table::bytes).sum()
                    / Math.max(1, writtenTo.size())
        };
    }

    private boolean isDamaged(byte[] first, byte[] last, int newestFile) {
        return damage.stream()
                .anyMatch(it -> it.table() >= newestFile
                        && ORDER.compare(first, it.last()) <= 0
                        && (last == null || ORDER.compare(last, it.first()) >= 0));
    }

    public byte[] get(byte[] key, ReadOptions options) {
        if (isDamaged(key, key, writtenTo.getOrDefault(key, 0))) {
            throw new DBException(DAMAGE);
        }
        Pair pair = pairs.get(key);
        return pair == null ? null : pair.value().clone();
    }

    @SuppressWarnings("DoNotCallSuggester") // it is called through a proxy
    public Snapshot getSnapshot() {
        throw new AssertionError("with an open snapshot, LevelDB's compactions bring back old values");
    }

    public DBIterator iterator(ReadOptions options) {
        return Partial.implement(DBIterator.class, new Cursor(new TreeMap<>(pairs)));
    }

    public void close() {}

    /** Like the binding, it moves on before it returns a pair, and keeps failing once it has met damage. */
    public final class Cursor {
        private final NavigableMap<byte[], Pair> visible;
        private byte[] key;
        private boolean hasFailed;

        Cursor(NavigableMap<byte[], Pair> visible) {
            this.visible = visible;
        }

        public void seek(byte[] from) {
            key = visible.ceilingKey(from);
            hasFailed |= isDamaged(from, key, 0);
            if (hasFailed) {
                throw new DBException(DAMAGE);
            }
        }

        public boolean hasNext() {
            return key != null;
        }

        public Map.Entry<byte[], byte[]> peekNext() {
            return Map.entry(key.clone(), visible.get(key).value().clone());
        }

        public Map.Entry<byte[], byte[]> next() {
            Map.Entry<byte[], byte[]> pair = peekNext();
            seek(successorOf(key));
            return pair;
        }

        public void close() {}
    }

    private static final class Batch implements WriteBatch {
        private final Bytes bytes = new Bytes();
        private int count;
        private boolean closed;

        @Override
        public WriteBatch put(byte[] key, byte[] value) {
            bytes.varint(1).sized(key).sized(value);
            count++;
            return this;
        }

        @Override
        public WriteBatch delete(byte[] key) {
            bytes.varint(0).sized(key);
            count++;
            return this;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
