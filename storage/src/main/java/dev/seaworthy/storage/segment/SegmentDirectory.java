package dev.seaworthy.storage.segment;

import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.platform.OperatingSystem;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Segment files in a directory of their own. Writes bypass the page cache if the file system permits it. A log is
 * rarely read, and the kernel caches a file in units as large as its earlier reads and writes, each of which a small
 * write would make dirty as a whole.
 *
 * <p>All files stay open, so that only {@link #openForWriting} can lack a file descriptor. At most one process may have
 * a directory open at a time; the owner of the data directory has to ensure that.
 */
public final class SegmentDirectory implements SegmentFiles {
    private static final Pattern NAME = Pattern.compile("([0-9]{16})\\.segment");

    /** How much is read or written with one system call. */
    private static final int TRANSFER_BYTES = 256 << 10;

    private final Path directory;
    private final TreeMap<Long, FileChannel> readers = new TreeMap<>();
    private final ByteBuffer aligned =
            ByteBuffer.allocateDirect(TRANSFER_BYTES + PAGE_BYTES).alignedSlice(PAGE_BYTES);

    /** Null where directories cannot be synced. */
    private FileChannel names;

    private FileChannel writer;
    private long writing;

    private SegmentDirectory(Path directory) {
        this.directory = directory;
    }

    /**
     * Durably creates a directory, unless it exists, and opens it.
     *
     * @throws StoreException if it cannot be written
     */
    public static SegmentDirectory create(Path directory) {
        try {
            Directories.create(directory);
        } catch (IOException e) {
            throw failed(directory, "made", e);
        }
        return open(directory);
    }

    /**
     * Opens a directory. Files with other names than those of segments are ignored.
     *
     * @throws StoreException if there is none, or it cannot be read
     */
    public static SegmentDirectory open(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new StoreException("no store in " + directory + ": there is no such directory");
        }
        SegmentDirectory opened = new SegmentDirectory(directory);
        try (Stream<Path> files = Files.list(directory)) {
            opened.names = OperatingSystem.CURRENT.syncsDirectories() ? FileChannel.open(directory) : null;
            for (Path file : files.toList()) {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches()) {
                    opened.readers.put(Long.parseLong(name.group(1)), FileChannel.open(file));
                }
            }
            return opened;
        } catch (IOException | UncheckedIOException e) {
            opened.close();
            throw failed(directory, "opened", e);
        }
    }

    /** The name of the file with this number. */
    public static String nameOf(long number) {
        return String.format(Locale.ROOT, "%016d.segment", number);
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public List<Long> numbers() {
        return List.copyOf(readers.keySet());
    }

    @Override
    public int size(long number) {
        try {
            return Math.toIntExact(readers.get(number).size());
        } catch (IOException | ArithmeticException e) {
            throw failed(fileOf(number), "read", e);
        }
    }

    @Override
    public byte[] read(long number, int offset, byte[] into) {
        try {
            int done = 0;
            while (done < into.length) {
                ByteBuffer part = ByteBuffer.wrap(into, done, Math.min(TRANSFER_BYTES, into.length - done));
                if (readers.get(number).read(part, (long) offset + done) < 0) {
                    break;
                }
                done = part.position();
            }
            Arrays.fill(into, done, into.length, (byte) 0);
            return into;
        } catch (IOException e) {
            throw failed(fileOf(number), "read", e);
        }
    }

    @Override
    public void openForWriting(long number) {
        Path file = fileOf(number);
        release(writer);
        try {
            if (!readers.containsKey(number)) {
                readers.put(
                        number,
                        FileChannel.open(
                                file,
                                StandardOpenOption.CREATE_NEW,
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE));
            }
            writer = uncachedIfPossible(file);
            writing = number;
        } catch (IOException e) {
            if (OsErrorAdvice.isShortage(e)) {
                throw new ShortageException("no segment can be begun in " + directory, e.getMessage());
            }
            throw failed(file, "opened", e);
        }
    }

    private static FileChannel uncachedIfPossible(Path file) throws IOException {
        try {
            if (OperatingSystem.CURRENT.supportsDirectIo()
                    && PAGE_BYTES % Files.getFileStore(file).getBlockSize() == 0) {
                // By name, because a runtime need not have the module of this option.
                Object direct = Class.forName("com.sun.nio.file.ExtendedOpenOption")
                        .getField("DIRECT")
                        .get(null);
                return FileChannel.open(file, StandardOpenOption.WRITE, (OpenOption) direct);
            }
        } catch (IOException | ReflectiveOperationException | UnsupportedOperationException e) {
            // Cached writes are just as durable. If the file itself is the reason, it fails again below.
        }
        return FileChannel.open(file, StandardOpenOption.WRITE);
    }

    @Override
    public void write(int offset, byte[] pages, int bytes) {
        try {
            int done = 0;
            while (done < bytes) {
                aligned.clear()
                        .put(pages, done, Math.min(TRANSFER_BYTES, bytes - done))
                        .flip();
                done += writer.write(aligned, (long) offset + done);
            }
        } catch (IOException e) {
            throw failed(fileOf(writing), "written", e);
        }
    }

    @Override
    public void sync() {
        try {
            writer.force(false);
        } catch (IOException e) {
            throw failed(fileOf(writing), "synced", e);
        }
    }

    @Override
    public void rename(long from, long to) {
        try {
            Files.move(fileOf(from), fileOf(to), StandardCopyOption.ATOMIC_MOVE);
            readers.put(to, readers.remove(from));
        } catch (IOException e) {
            throw failed(fileOf(from), "renamed", e);
        }
    }

    @Override
    public void delete(long number) {
        release(readers.remove(number));
        try {
            Files.deleteIfExists(fileOf(number));
        } catch (IOException e) {
            throw failed(fileOf(number), "deleted", e);
        }
    }

    @Override
    public void syncNames() {
        try {
            if (names != null) {
                names.force(true);
            }
        } catch (IOException e) {
            throw failed(directory, "synced", e);
        }
    }

    @Override
    public void keepCopy(long number) {
        Path copy = directory.resolve(nameOf(number) + ".damaged");
        try {
            // An earlier copy is from before an attempt to cut the damage off, and so holds more.
            if (Files.notExists(copy)) {
                Directories.replace(copy, read(number, 0, new byte[size(number)]));
            }
        } catch (IOException e) {
            throw failed(copy, "written", e);
        }
    }

    @Override
    public long usableBytes() {
        return usableBytes(directory);
    }

    /** The free space beside a directory. Thread safe. */
    public static long usableBytes(Path directory) {
        long usable = DiskSpace.usableBytes(directory);
        // The answer is 0 for every error, too, and waiting for space would then never end.
        if (usable == 0 && !Files.isDirectory(directory)) {
            throw failed(directory, "found", new IOException("it is gone, or its volume does not answer"));
        }
        return usable;
    }

    @Override
    public void close() {
        readers.values().forEach(SegmentDirectory::release);
        release(writer);
        release(names);
    }

    private Path fileOf(long number) {
        return directory.resolve(nameOf(number));
    }

    private static void release(FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // Harmless: whatever was acknowledged was synced before.
        }
    }

    private static StoreException failed(Path file, String what, Exception e) {
        String reason = e.getMessage() == null ? e.toString() : e.getMessage();
        return new StoreException(
                file + " could not be " + what + " (" + reason + "): " + OsErrorAdvice.remedy(reason), e);
    }
}
