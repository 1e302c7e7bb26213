package dev.seaworthy.storage.rotation;

import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.leveldb.LevelDbCondition;
import dev.seaworthy.storage.leveldb.LevelDbLogReader;
import dev.seaworthy.storage.leveldb.NativeLibrary;
import dev.seaworthy.storage.platform.OperatingSystem;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The LevelDB databases in a log's folder. They are the subfolders {@code db-NUMBER}. For a member, number 0 is the
 * folder itself, so a single database is a sequence, too.
 *
 * <p>While a database is being created, the file {@code db-NUMBER.incomplete} exists. That tells the remains of a crash
 * from damage.
 */
public final class LevelDbSequence implements DatabaseSequence {
    private static final String INCOMPLETE = ".incomplete";
    private static final Pattern OWN_FILE =
            Pattern.compile("(CURRENT|LOCK|LOG(\\.old)?|MANIFEST-\\d+|\\d+\\.(log|sst|dbtmp))(\\.spare)?");

    private final Path folder;
    private final boolean includesFolder;
    private final LevelDbOptions options;
    private final Function<Path, LevelDbStore> opener;
    private final TreeMap<Long, LevelDbStore> open = new TreeMap<>();

    /** The database that may still be writing its table; negative for none. */
    private long lastFlushed = -1;

    /** @param opener opens the database in a directory */
    public LevelDbSequence(Path folder, LevelDbOptions options, Function<Path, LevelDbStore> opener) {
        this(folder, true, options, opener);
    }

    /** A sequence that ignores a database in the folder itself: the earlier format of a host cannot be continued. */
    public static LevelDbSequence inSubfolders(
            Path folder, LevelDbOptions options, Function<Path, LevelDbStore> opener) {
        return new LevelDbSequence(folder, false, options, opener);
    }

    private LevelDbSequence(
            Path folder, boolean includesFolder, LevelDbOptions options, Function<Path, LevelDbStore> opener) {
        this.includesFolder = includesFolder;
        this.folder = folder;
        this.options = options;
        this.opener = opener;
    }

    private Path directoryOf(long number) {
        return number == 0 && includesFolder ? folder : folder.resolve(String.format(Locale.ROOT, "db-%06d", number));
    }

    private static Path markerOf(Path directory) {
        return directory.resolveSibling(directory.getFileName() + INCOMPLETE);
    }

    @Override
    public NavigableSet<Long> numbers() {
        NavigableSet<Long> numbers = new TreeSet<>();
        if (!Files.isDirectory(folder)) {
            return numbers;
        }
        try {
            // A process may have been killed between deleting a marker and syncing that.
            Directories.sync(folder);
            for (Path path : list(folder)) {
                Matcher name = Layout.DATABASE.matcher(path.getFileName().toString());
                if (name.matches() && !Files.exists(markerOf(path))) {
                    numbers.add(Long.parseLong(name.group(1)));
                } else if (includesFolder && isOwnFile(path)) {
                    numbers.add(0L);
                }
            }
            return numbers;
        } catch (IOException | UncheckedIOException e) {
            throw failure("the databases in " + folder + " could not be listed", e);
        }
    }

    @Override
    public OrderedStore open(long number) {
        if (!directoryOf(number).equals(folder)) {
            // A store would unpack it beside its own directory.
            NativeLibrary.ensureUnpacked(folder.toAbsolutePath().resolveSibling("native"));
        }
        open.put(number, opener.apply(directoryOf(number)));
        return open.get(number);
    }

    /** LevelDB opens what the reader cannot, and so also gives the verdict on a lost table. */
    @Override
    public OrderedStore openSealed(long number) {
        open.remove(number);
        Optional<LevelDbLogReader> reader = readerOf(number).filter(LevelDbLogReader::isFirstLog);
        return reader.isPresent() ? reader.get() : open(number);
    }

    /** {@linkplain LevelDbLogReader#verify Verifies} the databases that were closed without a table. */
    public void verifyClosed() {
        NavigableSet<Long> older = numbers();
        older.pollLast();
        older.forEach(number -> readerOf(number).ifPresent(LevelDbLogReader::verify));
    }

    private Optional<LevelDbLogReader> readerOf(long number) {
        try {
            return LevelDbLogReader.of(directoryOf(number));
        } catch (IOException e) {
            throw failure("the files in " + directoryOf(number) + " could not be listed", e);
        }
    }

    @Override
    public OrderedStore create(long number, WriteBatch content) {
        Path directory = directoryOf(number);
        LevelDbStore database = null;
        // Opened first, because a lack of file descriptors is harmless only while the marker exists.
        try (FileChannel names = OperatingSystem.CURRENT.syncsDirectories() ? FileChannel.open(folder) : null) {
            open.lastEntry().getValue().requireSpace();
            Files.write(markerOf(directory), new byte[0]);
            sync(names);
            Directories.delete(directory);
            database = LevelDbStore.create(directory, options);
            database.write(content, true);
            verifyFirstBatch(directory);
            Files.delete(markerOf(directory));
            sync(names);
        } catch (IOException | UncheckedIOException | StoreException e) {
            if (database != null) {
                database.close();
            }
            String what = "the next database of the log could not be made in " + directory;
            // LevelDB goes on without its info log if there is no descriptor at just that moment.
            boolean lacksInfoLog =
                    Files.exists(directory.resolve("CURRENT")) && Files.notExists(directory.resolve("LOG"));
            throw lacksInfoLog ? shortage(what) : failure(what, e);
        }
        open.put(number, database);
        return database;
    }

    /** It has the only copy of the log's records from now on. On Windows, LevelDB may not share its open files. */
    private static void verifyFirstBatch(Path directory) throws IOException {
        if (OperatingSystem.CURRENT != OperatingSystem.WINDOWS) {
            LevelDbCondition written = LevelDbStore.examine(directory);
            if (written.damage() != null || written.logs().stream().allMatch(it -> it.records() == 0)) {
                throw new IOException("it differs from what was written");
            }
        }
    }

    private static void sync(FileChannel names) throws IOException {
        if (names != null) {
            names.force(true);
        }
    }

    /** A database is closed without a table, unless it has one already: from a restart, or because it is large. */
    @Override
    public OrderedStore seal(long number) {
        // This waits for the previous table, so two write buffers are the most, as in a single database.
        if (open.containsKey(lastFlushed)) {
            open.get(lastFlushed).flush();
        }
        lastFlushed = -1;
        LevelDbStore database = open.get(number);
        Optional<LevelDbLogReader> reader = readerOf(number);
        if (reader.isEmpty()) {
            database.flush();
            lastFlushed = number;
            return database;
        }
        open.remove(number).close();
        if (database.failure() != null) {
            throw database.failure();
        }
        return reader.get();
    }

    /** Keeps what is not LevelDB's, such as the ends that were cut from damaged files. */
    @Override
    public void delete(long number) {
        open.remove(number);
        Path directory = directoryOf(number);
        try {
            for (Path file : list(directory)) {
                if (isOwnFile(file)) {
                    Files.delete(file);
                } else if (!directory.equals(folder)) {
                    Files.move(
                            file,
                            folder.resolve(directory.getFileName() + "." + file.getFileName()),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
            if (!directory.equals(folder)) {
                Files.delete(directory);
            }
        } catch (IOException | UncheckedIOException e) {
            throw failure("the database in " + directory + " could not be deleted", e);
        }
    }

    /** Deletes all databases except the one in the folder itself. */
    public static void deleteSubfolders(Path folder) throws IOException {
        for (Path path : list(folder)) {
            if (Layout.DATABASE.matcher(path.getFileName().toString()).lookingAt()) {
                Directories.delete(path);
            }
        }
    }

    private static boolean isOwnFile(Path file) {
        return OWN_FILE.matcher(file.getFileName().toString()).matches();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static StoreException failure(String what, Exception cause) {
        if (OsErrorAdvice.isShortage(cause)) {
            return shortage(what);
        }
        return cause instanceof StoreException own ? own : new StoreException(what, cause);
    }

    private static ShortageException shortage(String what) {
        return new ShortageException(what, "Too many open files");
    }
}
