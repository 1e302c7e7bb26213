package dev.seaworthy.storage.files;

import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores each blob as a file in one directory. Drafts are files in the same directory whose names end in
 * {@code .draft}; opening the directory deletes those that a killed process has left behind. Other files are ignored.
 *
 * <p>At most one process may have a directory open at a time; the owner of the data directory has to ensure that.
 */
public final class FileBlobStore implements BlobStore {
    private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1," + NAME_MAX + "}");
    private static final String DRAFT_SUFFIX = ".draft";

    /** A draft is synced in steps of this size: a sync of the log may have to wait for all that the disk was given. */
    private static final int UNSYNCED_BYTES_MAX = 4 << 20;

    private final Path directory;
    private final AtomicLong drafts = new AtomicLong();
    /** Why all operations are refused; null while the store is usable. */
    private volatile String refusal;

    private final Set<FileDraft> openDrafts = ConcurrentHashMap.newKeySet();

    /** The file that every name stands for; null unless this is the view of one file. */
    private final Path onlyFile;

    private FileBlobStore(Path directory, Path onlyFile) {
        this.onlyFile = onlyFile;
        this.directory = directory;
    }

    /**
     * Durably creates the directory and opens it.
     *
     * @param directory the directory to create; it must be empty or not exist yet
     * @throws StoreException if it is not empty or cannot be written
     */
    public static FileBlobStore create(Path directory) {
        try {
            Directories.create(directory);
            if (!Directories.isEmpty(directory)) {
                throw new StoreException("no snapshots are begun in " + directory
                        + " because it is not empty: open what is there, or name another directory");
            }
            return open(directory);
        } catch (IOException e) {
            throw new StoreException("no directory for snapshots could be made at " + directory, e);
        }
    }

    /**
     * Opens the directory and deletes the drafts in it.
     *
     * @throws StoreException if there is no such directory, or it cannot be read or written
     */
    public static FileBlobStore open(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new StoreException("no snapshots in " + directory + ": there is no such directory. Where one was here"
                    + " before, its data is lost: the member must not start again as the same one");
        }
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> leftovers = files.filter(
                            file -> file.getFileName().toString().endsWith(DRAFT_SUFFIX))
                    .toList();
            for (Path leftover : leftovers) {
                Files.delete(leftover);
            }
            // A process killed before its sync may have left names that a power failure would still undo.
            Directories.sync(directory);
        } catch (IOException e) {
            throw new StoreException("the snapshots in " + directory + " could not be opened", e);
        }
        return new FileBlobStore(directory, null);
    }

    /** Opens an existing directory for reading only: deletes no drafts and syncs nothing. */
    public static FileBlobStore view(Path directory) {
        return new FileBlobStore(directory, null);
    }

    /** Reads one file under any name, such as the one that it had before it was set aside. */
    public static FileBlobStore viewOfFile(Path file) {
        return new FileBlobStore(file.getParent(), file);
    }

    @Override
    public Draft draft() {
        requireUsable();
        Path file = directory.resolve(drafts.incrementAndGet() + DRAFT_SUFFIX);
        try {
            return new FileDraft(file, FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        } catch (IOException e) {
            throw new StoreException(file + " could not be made: look at the disk", e);
        }
    }

    @Override
    public List<String> names() {
        requireUsable();
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> NAME.matcher(name).matches())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new StoreException("the names in " + directory + " could not be read", e);
        }
    }

    @Override
    public long size(String name) {
        Path file = fileOf(name);
        try {
            return Files.size(file);
        } catch (NoSuchFileException e) {
            throw new StoreException("there is no " + file, e);
        } catch (IOException e) {
            throw new StoreException(file + " could not be read", e);
        }
    }

    @Override
    public byte[] read(String name, long offset, int bytes) {
        byte[] part = new byte[bytes];
        read(name, offset, bytes, part);
        return part;
    }

    @Override
    public void read(String name, long offset, int bytes, byte[] into) {
        Path file = fileOf(name);
        ByteBuffer read = ByteBuffer.wrap(into, 0, bytes);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            while (read.hasRemaining()) {
                if (channel.read(read, offset + read.position()) < 0) {
                    throw new StoreException(
                            file + " ends at byte " + channel.size() + ", before " + (offset + bytes) + ": it was cut");
                }
            }
        } catch (NoSuchFileException e) {
            throw new StoreException("there is no " + file, e);
        } catch (IOException e) {
            throw new StoreException(file + " could not be read at byte " + offset, e);
        }
    }

    @Override
    public void delete(String name) {
        Path file = fileOf(name);
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new StoreException(file + " could not be deleted", e);
        }
    }

    @Override
    public void setAside(String name) {
        Path file = fileOf(name);
        try {
            SetAside.move(file);
        } catch (IOException e) {
            throw new StoreException(file + " could not be set aside", e);
        }
    }

    @Override
    public void syncNames() {
        requireUsable();
        try {
            Directories.sync(directory);
        } catch (IOException e) {
            if (OsErrorAdvice.isShortage(e)) {
                // The directory could not be opened, so no sync has failed.
                throw new StoreException(directory + " could not be synced", e);
            }
            StoreException failed = new StoreException(
                    "a sync of " + directory + " failed, so what is on the disk is unknown: look at the disk", e);
            refusal = failed.getMessage();
            throw failed;
        }
    }

    @Override
    public void close() {
        refusal = "the snapshots in " + directory + " are closed";
        // A host does not end the transfers of its replicas one by one.
        openDrafts.forEach(FileDraft::close);
    }

    private Path fileOf(String name) {
        requireUsable();
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("no name of a blob: " + name);
        }
        return onlyFile == null ? directory.resolve(name) : onlyFile;
    }

    private void requireUsable() {
        String reason = refusal;
        if (reason != null) {
            throw new StoreException(reason);
        }
    }

    /** A file whose name {@link #names} skips. */
    private final class FileDraft implements Draft {
        private final Path file;
        private final FileChannel channel;
        private long unsyncedBytes;
        private volatile boolean ended;

        private FileDraft(Path file, FileChannel channel) {
            this.file = file;
            this.channel = channel;
            openDrafts.add(this);
        }

        @Override
        public void append(byte[] bytes, int from, int count) {
            requireOpen();
            ByteBuffer rest = ByteBuffer.wrap(bytes, from, count);
            try {
                while (rest.hasRemaining()) {
                    channel.write(rest);
                }
            } catch (IOException e) {
                throw failed("written", e);
            }
            unsyncedBytes += count;
            if (unsyncedBytes >= UNSYNCED_BYTES_MAX) {
                sync();
            }
        }

        @Override
        public void sync() {
            requireOpen();
            try {
                channel.force(true);
                unsyncedBytes = 0;
            } catch (IOException e) {
                throw failed("synced", e);
            }
        }

        @Override
        public void publish(String name) {
            requireOpen();
            Path target = fileOf(name);
            try {
                channel.close();
                Files.move(file, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                ended = true;
                openDrafts.remove(this);
            } catch (IOException e) {
                throw failed("renamed to " + name, e);
            }
        }

        @Override
        public void close() {
            if (ended) {
                return;
            }
            openDrafts.remove(this);
            ended = true;
            try {
                channel.close();
                Files.deleteIfExists(file);
            } catch (IOException e) {
                // The next opening of the directory deletes the file.
            }
        }

        private StoreException failed(String what, IOException e) {
            close();
            return new StoreException(file + " could not be " + what + ": look at the disk, is it full?", e);
        }

        private void requireOpen() {
            requireUsable();
            if (ended) {
                throw new StoreException("the draft " + file + " has ended");
            }
        }
    }
}
