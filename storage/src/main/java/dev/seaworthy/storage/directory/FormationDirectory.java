package dev.seaworthy.storage.directory;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.FormationState;
import dev.seaworthy.engine.formation.Promise;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.FileOwner;
import dev.seaworthy.storage.files.Layout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The data directory of a node whose cluster has yet to form, with an exclusive lock. It may be a mount point, so
 * nothing is written beside it.
 *
 * <pre>
 *   formation/state    the disk id and the promise, as human-readable text
 *   formation/refusal  why the node must not form a cluster, if a member of one has called it
 *   formation/data/    the member's data while it is created; its files are then moved up, 'identity' last
 * </pre>
 *
 * <p>The folder {@code formation} is deleted durably before the member first runs. A member that later loses its files
 * therefore cannot create them again under the same disk id. Not thread-safe.
 */
public final class FormationDirectory implements AutoCloseable {
    /** The folder of the backup that the cluster is to begin with. It stays until the formation is complete. */
    public static final String RESTORED = "restored";

    public static final String FOLDER = "formation";

    private static final String REFUSAL = "refusal";
    private static final String HEADER = "seaworthy formation\nformat 1\n";
    /** The entries that do not count as data. File systems create {@code lost+found} at their root. */
    private static final List<String> IGNORED = List.of(FOLDER, RESTORED, DirectoryLock.FILE, "lost+found");

    private final Path path;
    private final Path stateFile;
    private final DirectoryLock lock;

    private FormationDirectory(Path path, DirectoryLock lock) {
        this.path = path;
        this.lock = lock;
        stateFile = path.resolve(FOLDER).resolve("state");
    }

    /**
     * Whether a directory is missing, is empty, or holds an unfinished formation. If it is not, it may hold a member's
     * data or anything else: {@link DataDirectory#identityOf} says which.
     */
    public static boolean isUnformed(Path path) {
        if (DataReplacement.isUnderWay(path)) {
            return false;
        }
        try {
            return Files.notExists(path)
                    || !hasData(path)
                    || (Files.exists(path.resolve(FOLDER)) && Files.notExists(path.resolve(Layout.IDENTITY)));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * Locks a directory, and creates it if it is missing.
     *
     * @throws StoreException if it is not {@linkplain #isUnformed unformed}, is in use, or cannot be written
     */
    public static FormationDirectory open(Path path) {
        requireUnformed(path);
        try {
            Directories.create(path);
        } catch (IOException e) {
            throw new StoreException("no data directory could be made at " + path, e);
        }
        DirectoryLock lock = DirectoryLock.acquire(path);
        try {
            // Another process may have completed the formation since the check above.
            requireUnformed(path);
            return new FormationDirectory(path, lock);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * The stored state; empty if there is none.
     *
     * @throws StoreException if it is damaged or unreadable
     */
    public Optional<FormationState> read() {
        try {
            Optional<FormationState> state = readStateFile();
            // A node that joins a running cluster moves its files up without having made a promise.
            boolean staged = Files.exists(stateFile.resolveSibling("data").resolve(Layout.IDENTITY));
            if (state.filter(it -> staged || it.promise().isPresent()).isEmpty() && hasData(path)) {
                throw new StoreException(
                        "no cluster is formed in " + path + " because it is not empty: name another directory");
            }
            if (state.isPresent()) {
                // An earlier process may have been killed between the rename and its sync.
                Directories.sync(stateFile.getParent());
            }
            return state;
        } catch (IOException e) {
            throw new StoreException(stateFile + " could not be read", e);
        }
    }

    /** Replaces the stored state atomically and durably. */
    public void write(FormationState state) {
        try {
            Directories.create(stateFile.getParent());
            Directories.replace(stateFile, encode(state));
        } catch (IOException e) {
            throw new StoreException(stateFile + " could not be written", e);
        }
    }

    /**
     * Turns the directory into a {@link DataDirectory}. After an interruption it is either that, or still unformed with
     * its state intact.
     *
     * @param format creates the member's data directory at a path that does not exist
     */
    public void complete(Consumer<Path> format) {
        Path staged = path.resolve(FOLDER).resolve("data");
        try {
            // First, because only the staged identity shows that the files of an interrupted join are this node's.
            deleteMovedFiles(staged);
            Directories.delete(staged);
            format.accept(staged);
            for (String name : names(staged)) {
                if (!name.equals(Layout.IDENTITY) && !name.equals(DirectoryLock.FILE)) {
                    Directories.delete(path.resolve(name));
                    Directories.rename(staged.resolve(name), path.resolve(name));
                }
            }
            keepPrivate();
            Directories.rename(staged.resolve(Layout.IDENTITY), path.resolve(Layout.IDENTITY));
            deleteState(path);
        } catch (IOException e) {
            throw new StoreException("no data directory could be made at " + path, e);
        }
    }

    private void deleteMovedFiles(Path staged) throws IOException {
        if (Files.exists(staged.resolve(Layout.IDENTITY))) {
            for (String name : names(path)) {
                if (!IGNORED.contains(name)) {
                    Directories.delete(path.resolve(name));
                }
            }
            Directories.sync(path);
        }
    }

    /** Why this node must not form a cluster; empty if nothing is recorded. */
    public Optional<String> refusal() {
        Path file = stateFile.resolveSibling(REFUSAL);
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
        } catch (IOException e) {
            throw new StoreException(file + " could not be read", e);
        }
    }

    /** Records that durably, until the node has joined a cluster. The state must have been written. */
    public void refuse(String reason) {
        Path file = stateFile.resolveSibling(REFUSAL);
        try {
            Directories.replace(file, (reason + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new StoreException(file + " could not be written", e);
        }
    }

    /** Leaves the directory empty, apart from a {@link #refusal}. Only for a state without a promise. */
    public void discard() {
        try {
            deleteMovedFiles(path.resolve(FOLDER).resolve("data"));
            if (refusal().isPresent()) {
                Files.deleteIfExists(stateFile);
            } else {
                deleteFolder(path, FOLDER);
            }
            Files.deleteIfExists(path.resolve(DirectoryLock.FILE));
        } catch (IOException e) {
            throw new StoreException(stateFile + " could not be deleted", e);
        }
    }

    /** Releases the lock. */
    @Override
    public void close() {
        lock.close();
    }

    /** Durably deletes what a formation has left in a data directory, if anything. */
    static void deleteState(Path path) throws IOException {
        if (Files.exists(path.resolve(FOLDER))) {
            deleteFolder(path, RESTORED);
            deleteFolder(path, FOLDER);
        }
    }

    private static void deleteFolder(Path path, String name) throws IOException {
        if (Files.exists(path.resolve(name))) {
            Directories.delete(path.resolve(name));
            Directories.sync(path);
        }
    }

    private void keepPrivate() throws IOException {
        // A mounted volume often belongs to root and is writable by a group; only its owner can change that.
        if (Objects.equals(FileOwner.of(path).user(), FileOwner.of(stateFile).user())) {
            Directories.keepPrivate(path);
        } else {
            for (String name : names(path)) {
                if (!IGNORED.contains(name)) {
                    Directories.keepPrivate(path.resolve(name));
                }
            }
        }
    }

    private static void requireUnformed(Path path) {
        if (!isUnformed(path)) {
            throw new StoreException("no cluster is formed in " + path + " because it is not an empty directory");
        }
    }

    private static boolean hasData(Path path) throws IOException {
        return !IGNORED.containsAll(names(path));
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private Optional<FormationState> readStateFile() throws IOException {
        byte[] content;
        try {
            content = Files.readAllBytes(stateFile);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        return Optional.of(decode(content)
                .orElseThrow(() -> new StoreException(stateFile + " is damaged, or was written by a newer release."
                        + " No member has run on this directory: empty it, and start the node again")));
    }

    private static byte[] encode(FormationState state) {
        StringBuilder text = new StringBuilder(HEADER + "disk " + state.diskId() + "\n");
        state.promise().ifPresent(promise -> {
            text.append("list " + promise.listDigest() + "\n");
            promise.members().forEach(it -> text.append("member " + it.nodeId() + " " + it.diskId() + "\n"));
        });
        return IdentityFile.withChecksum(text.toString());
    }

    /** Accepts only what {@link #encode} writes, which includes the checksum. */
    private static Optional<FormationState> decode(byte[] content) {
        long diskId = 0;
        Optional<Long> listDigest = Optional.empty();
        List<Member> members = new ArrayList<>();
        try {
            for (String line : new String(content, StandardCharsets.ISO_8859_1).split("\n", -1)) {
                String[] words = line.split(" ", -1);
                if (words.length == 2 && words[0].equals("disk")) {
                    diskId = Long.parseLong(words[1]);
                } else if (words.length == 2 && words[0].equals("list")) {
                    listDigest = Optional.of(Long.parseLong(words[1]));
                } else if (words.length == 3 && words[0].equals("member")) {
                    members.add(new Member(Long.parseLong(words[1]), Long.parseLong(words[2])));
                }
            }
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
        FormationState state = new FormationState(diskId, listDigest.map(digest -> new Promise(digest, members)));
        return Arrays.equals(content, encode(state)) ? Optional.of(state) : Optional.empty();
    }
}
