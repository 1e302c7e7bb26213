package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.leveldb.LevelDbCondition.Ending;
import dev.seaworthy.storage.leveldb.LevelDbCondition.FileCondition;
import dev.seaworthy.storage.records.BigEndian;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Examines the files of a LevelDB store without using LevelDB or changing anything. Detects losses that LevelDB does
 * not:
 *
 * <ul>
 *   <li>a missing log file (LevelDB opens the store without its contents);
 *   <li>batches missing from the middle of a log (LevelDB skips zeros there): every batch carries the sequence number
 *       of its first change, and the numbers must be contiguous;
 *   <li>a log that ends before the last change recorded in the MANIFEST.
 * </ul>
 *
 * <p>The contents of the tables are not examined: their blocks are verified when they are read, or by {@link #verify}.
 *
 * <p>Not thread safe; each instance serves one examination.
 */
public final class LevelDbFiles {
    public static final String CURRENT = "CURRENT";
    private static final Pattern MANIFEST_NAME = Pattern.compile("MANIFEST-\\d+\n");
    private static final Pattern LOG_NAME = Pattern.compile("(\\d+)\\.log");
    private static final String MISSING = "is missing";

    private final Path directory;
    private final LevelDbManifest manifest = new LevelDbManifest();
    private final List<FileCondition> logs = new ArrayList<>();
    /** Live log files that were not examined because an older one is damaged. */
    private final List<Path> younger = new ArrayList<>();

    private FileCondition manifestFile;
    private DamagedStoreException damage;
    /** The first damaged log file; null if there is none. */
    private FileCondition damagedLog;

    private boolean endsEarly;

    private LevelDbFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * Examines the store in a directory.
     *
     * @throws StoreException if a file cannot be read
     */
    public static LevelDbFiles examine(Path directory) {
        LevelDbFiles files = new LevelDbFiles(directory);
        try {
            files.damage = files.findDamage();
        } catch (IOException e) {
            throw new StoreException("the files of the store in " + directory + " could not be read", e);
        }
        return files;
    }

    /**
     * Examines a store, and also reads every block of its tables.
     *
     * @param progress gets the size of each table that was read
     * @throws DamagedStoreException for the first damage
     */
    public static void verify(Path directory, LongConsumer progress) throws IOException {
        LevelDbFiles files = examine(directory);
        if (files.damage != null) {
            throw files.damage;
        }
        for (Map.Entry<Long, Long> table : files.manifest.tables().entrySet()) {
            LevelDbPairs.verifyTable(files.numbered(table.getKey(), "sst"), table.getValue());
            progress.accept(table.getValue());
        }
    }

    LevelDbManifest manifest() {
        return manifest;
    }

    /** What was found. */
    public LevelDbCondition condition() {
        return new LevelDbCondition(
                manifestFile, List.copyOf(logs), manifest.tables().size(), tableBytes(), damage);
    }

    /** The log file that has to be cut to remove the damage; null if that would not help. */
    public FileCondition damagedLog() {
        return damagedLog;
    }

    /** The log files that follow the damaged one. */
    public List<Path> youngerLogs() {
        return younger;
    }

    /** Whether the only damage is that batches are missing at the end. */
    public boolean endsEarly() {
        return endsEarly;
    }

    private long tableBytes() {
        return manifest.tables().values().stream().mapToLong(Long::longValue).sum();
    }

    private DamagedStoreException findDamage() throws IOException {
        Path current = directory.resolve(CURRENT);
        if (!Files.isRegularFile(current)) {
            return damaged(current, MISSING);
        }
        String name = new String(Files.readAllBytes(current), StandardCharsets.ISO_8859_1);
        if (!MANIFEST_NAME.matcher(name).matches()) {
            return damaged(current, "does not name a MANIFEST");
        }
        Path path = directory.resolve(name.strip());
        if (!Files.isRegularFile(path)) {
            return damaged(path, MISSING + ", though CURRENT names it");
        }
        manifestFile = scan(path, manifest);
        if (manifestFile.ending() == Ending.DAMAGED) {
            return damaged(manifestFile);
        }
        if (manifestFile.records() == 0) {
            return damaged(path, "holds nothing");
        }
        DamagedStoreException inTables = damagedTable();
        return inTables != null ? inTables : damagedLogs();
    }

    private DamagedStoreException damagedTable() throws IOException {
        for (Map.Entry<Long, Long> table : manifest.tables().entrySet()) {
            Path file = numbered(table.getKey(), "sst");
            if (!Files.isRegularFile(file)) {
                return damaged(file, MISSING + ", though " + manifestFile.file().getFileName() + " names it");
            }
            long bytes = Files.size(file);
            if (bytes < table.getValue()) {
                return damaged(file, "has " + bytes + " bytes; it was written with " + table.getValue());
            }
        }
        return null;
    }

    private DamagedStoreException damagedLogs() throws IOException {
        TreeMap<Long, Path> counting = logFiles();
        if (isSwitchInterrupted(counting)) {
            return null;
        }
        counting.keySet().removeIf(number -> number < manifest.logNumber() && number != manifest.previousLogNumber());
        Path oldest = numbered(manifest.logNumber(), "log");
        if (!counting.containsKey(manifest.logNumber())) {
            return damaged(oldest, MISSING + ", though " + manifestFile.file().getFileName() + " names it");
        }
        Sequence sequence = new Sequence(manifest.lastSequence());
        for (Path file : counting.values()) {
            if (damagedLog != null) {
                younger.add(file);
                continue;
            }
            FileCondition log = scan(file, sequence);
            logs.add(log);
            damagedLog = log.ending() == Ending.DAMAGED ? log : null;
        }
        if (damagedLog != null) {
            return damaged(damagedLog);
        }
        endsEarly = sequence.endsEarly();
        if (endsEarly) {
            FileCondition last = logs.get(logs.size() - 1);
            return new DamagedStoreException(
                    last.file(),
                    last.soundBytes(),
                    "it ends with change " + (sequence.next - 1) + ", though change " + manifest.lastSequence()
                            + " was made",
                    null);
        }
        return null;
    }

    /**
     * LevelDB records a new log file in the MANIFEST after it has synced a table, and with that the file's name. An
     * empty write buffer gives no table, so a power failure can keep the record without the name. The empty predecessor
     * then still exists, and nothing was ever synced in the new file. Each interrupted opening adds a later, empty
     * file.
     */
    private boolean isSwitchInterrupted(TreeMap<Long, Path> logFiles) throws IOException {
        Long predecessor = logFiles.floorKey(manifest.logNumber());
        if (predecessor == null || predecessor == manifest.logNumber()) {
            return false;
        }
        for (Path file : logFiles.tailMap(predecessor).values()) {
            if (LevelDbLogScan.of(file, (offset, data) -> null).writtenBytes() > 0) {
                return false;
            }
        }
        return true;
    }

    private TreeMap<Long, Path> logFiles() throws IOException {
        TreeMap<Long, Path> byNumber = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Matcher name = LOG_NAME.matcher(file.getFileName().toString());
                if (name.matches()) {
                    byNumber.put(Long.parseLong(name.group(1)), file);
                }
            }
        }
        return byNumber;
    }

    Path numbered(long number, String suffix) {
        return directory.resolve(String.format(Locale.ROOT, "%06d.%s", number, suffix));
    }

    private static FileCondition scan(Path file, LevelDbLogScan.Visitor visitor) throws IOException {
        LevelDbLogScan.Result found = LevelDbLogScan.of(file, visitor);
        return new FileCondition(
                file,
                Files.size(file),
                found.soundBytes(),
                found.writtenBytes(),
                found.records(),
                found.ending(),
                found.offset(),
                found.reason());
    }

    private static DamagedStoreException damaged(FileCondition file) {
        return new DamagedStoreException(file.file(), file.offset(), file.reason(), null);
    }

    private static DamagedStoreException damaged(Path file, String reason) {
        return new DamagedStoreException(file, DamagedStoreException.WHOLE_FILE, reason, null);
    }

    /**
     * Checks the sequence numbers in the log files. A batch begins with the number of its first change (8 bytes) and
     * the number of its changes (4 bytes).
     */
    private static final class Sequence implements LevelDbLogScan.Visitor {
        private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;

        private final long lastInManifest;
        private boolean any;
        private long first;
        private long next;

        private Sequence(long lastInManifest) {
            this.lastInManifest = lastInManifest;
        }

        @Override
        public String record(long offset, byte[] data) {
            if (data.length < HEAD_BYTES) {
                return "a batch of only " + data.length + " bytes";
            }
            long number = Long.reverseBytes(BigEndian.getLong(data, 0));
            if (any ? number != next : number > lastInManifest + 1) {
                return "a batch begins with change " + number + ", though change " + (any ? next : lastInManifest + 1)
                        + " comes next: batches before it are missing";
            }
            if (!any) {
                first = number;
                any = true;
            }
            next = number + Integer.toUnsignedLong(Integer.reverseBytes(BigEndian.getInt(data, Long.BYTES)));
            return null;
        }

        /** Whether the logs end before the last change recorded in the MANIFEST. */
        private boolean endsEarly() {
            return any && first <= lastInManifest && next <= lastInManifest;
        }
    }
}
