package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.RandomFile;
import dev.seaworthy.storage.records.BigEndian;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Reads all files of a closed store, and finds the keys whose versions were misplaced while a snapshot of LevelDB was
 * open ({@link LevelDbViews}): split between two tables of a level, or a newer one in a deeper level than an older one.
 * Writing such a key once more repairs it, because that version meets all others on its way down. LevelDB itself cannot
 * do the reading: it may compact as soon as it opens, and then drop a deletion that still hides a value.
 *
 * <p>An audit is due unless the file {@value #PASSED} has the content of CURRENT, which every opening changes. It is
 * therefore repeated after an earlier release has used the store again. Stateless.
 */
public final class LevelDbAudit {
    private static final String PASSED = "AUDITED";

    /** The level of the log files. */
    private static final int IN_LOG = -1;

    /** By key, and then from the newest to the oldest. */
    private static final Comparator<Version> ORDER =
            Comparator.comparing(Version::key, Arrays::compareUnsigned).thenComparingLong(it -> -it.sequence());

    /** @param value null for a deletion */
    private record Version(byte[] key, long sequence, byte[] value, int level, long table) {
        static Version of(byte[] taggedKey, byte[] value, int level, long table) {
            byte[] key = Arrays.copyOf(taggedKey, taggedKey.length - Long.BYTES);
            long tag = Long.reverseBytes(BigEndian.getLong(taggedKey, key.length));
            return new Version(key, tag >>> Byte.SIZE, (tag & 1) == 1 ? value : null, level, table);
        }

        boolean canBeHiddenBy(Version older) {
            return older.level < level || older.level == level && level > 0 && older.table != table;
        }
    }

    /** The versions of the logs, or of tables that follow each other, in order. Holds one block at a time. */
    private static final class Run {
        final ArrayDeque<Long> tables = new ArrayDeque<>();
        final ArrayDeque<LevelDbPairs.Block> blocks = new ArrayDeque<>();
        final ArrayDeque<Version> versions = new ArrayDeque<>();
        long table;
        Path path;
        RandomFile file;

        /** Returns false at the end. */
        boolean fill(LevelDbFiles files) throws IOException {
            while (versions.isEmpty() && !(blocks.isEmpty() && tables.isEmpty())) {
                if (blocks.isEmpty()) {
                    close();
                    table = tables.remove();
                    path = files.numbered(table, "sst");
                    file = RandomFile.forReading(path);
                    blocks.addAll(LevelDbPairs.dataBlocks(
                            path, file, files.manifest().tables().get(table)));
                } else {
                    LevelDbPairs.Block block = blocks.remove();
                    int level = files.manifest().placementOf(table).level();
                    LevelDbPairs.requireSound(
                            path,
                            block,
                            LevelDbPairs.visitBlock(
                                    file,
                                    block,
                                    (key, value, at) -> versions.add(Version.of(key, value, level, table))));
                }
            }
            return !versions.isEmpty();
        }

        void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }

    private LevelDbAudit() {}

    /**
     * Visits the newest value of each key, in ascending order. Changes nothing.
     *
     * @return the changes that repair the misplaced keys
     * @throws DamagedStoreException for the first damaged block
     */
    public static WriteBatch run(Path directory, BiConsumer<byte[], byte[]> pairs) throws IOException {
        LevelDbFiles files = LevelDbFiles.examine(directory);
        List<Run> runs = runsOf(files);
        try {
            return merge(files, runs, pairs);
        } finally {
            for (Run run : runs) {
                run.close();
            }
        }
    }

    private static List<Run> runsOf(LevelDbFiles files) throws IOException {
        // The tables of level 0 overlap, so each is a run.
        Map<Long, Run> runs = new TreeMap<>();
        files.manifest().tables().keySet().stream()
                .map(table -> {
                    LevelDbManifest.Placement at = files.manifest().placementOf(table);
                    return Version.of(at.firstKey(), null, at.level(), table);
                })
                .sorted(ORDER)
                .forEach(it -> runs.computeIfAbsent(it.level() == 0 ? it.table() : -it.level(), _ -> new Run())
                        .tables
                        .add(it.table()));
        Map<byte[], Version> logged = new TreeMap<>(Arrays::compareUnsigned);
        for (LevelDbCondition.FileCondition log : files.condition().logs()) {
            LevelDbLogScan.of(log.file(), new LevelDbBatches((key, value, offset) -> {
                byte[] bytes =
                        value == null ? null : Arrays.copyOfRange(value.array(), value.position(), value.limit());
                logged.put(key, new Version(key, Long.MAX_VALUE, bytes, IN_LOG, 0));
            }));
        }
        List<Run> all = new ArrayList<>(runs.values());
        all.add(new Run());
        all.getLast().versions.addAll(logged.values());
        return all;
    }

    private static WriteBatch merge(LevelDbFiles files, List<Run> runs, BiConsumer<byte[], byte[]> pairs)
            throws IOException {
        PriorityQueue<Run> next = new PriorityQueue<>(Comparator.comparing(it -> it.versions.peek(), ORDER));
        for (Run run : runs) {
            if (run.fill(files)) {
                next.add(run);
            }
        }
        WriteBatch repairs = new WriteBatch();
        Version newest = null;
        while (!next.isEmpty()) {
            Run run = next.remove();
            Version version = run.versions.remove();
            if (newest == null || !Arrays.equals(newest.key(), version.key())) {
                newest = version;
                if (newest.value() != null) {
                    pairs.accept(newest.key(), newest.value());
                }
            } else if (newest.canBeHiddenBy(version)) {
                repairs = newest.value() == null
                        ? repairs.delete(newest.key())
                        : repairs.put(newest.key(), newest.value());
            }
            if (run.fill(files)) {
                next.add(run);
            }
        }
        return repairs;
    }

    /** To be called before the store is opened. */
    public static boolean isDue(Path directory) {
        try {
            return Files.mismatch(directory.resolve(PASSED), directory.resolve(LevelDbFiles.CURRENT)) >= 0;
        } catch (IOException missingOrUnreadable) {
            return true;
        }
    }

    /** To be called after each opening, if no audit was due or its repairs are durable. */
    public static void onPassed(Path directory) {
        try {
            Files.write(directory.resolve(PASSED), Files.readAllBytes(directory.resolve(LevelDbFiles.CURRENT)));
        } catch (IOException e) {
            // The next opening makes an audit.
        }
    }

    /** Has the next opening make an audit, so that a restart does not hide the damage that a read has met. */
    public static void request(Path directory) {
        try {
            if (Files.deleteIfExists(directory.resolve(PASSED))) {
                Directories.sync(directory);
            }
        } catch (IOException e) {
            // The scrubber finds the damage again.
        }
    }
}
