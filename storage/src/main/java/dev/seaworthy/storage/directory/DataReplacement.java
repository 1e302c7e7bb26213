package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.DirectoryInUseException;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Gives a data directory new contents and keeps the old ones. The directory itself stays, because it may be a mount
 * point, which cannot be renamed; its files are moved one by one. A folder in it that is on another disk stays there,
 * and its content is copied.
 *
 * <p>The file {@code identity} leaves first and arrives last. So no node starts from a mixture: after an interruption,
 * the directory is either unchanged or {@linkplain #isUnderWay refused} until the replacement is completed, by the same
 * calls.
 *
 * <p>Not thread safe. The directory must not be in use.
 */
public final class DataReplacement {
    private static final String KEPT = "before-recovery";
    private static final String MADE = "recovered";
    /** The name of the old identity while other old files have yet to be moved. */
    private static final String MOVING = Layout.IDENTITY + ".moving";

    /** Moves a file or directory durably. */
    interface Mover {
        void rename(Path from, Path to) throws IOException;
    }

    private final Path data;
    private final Path kept;
    private final Path made;
    private final Mover mover;

    private DataReplacement(Path data, Path kept, Path made, Mover mover) {
        this.data = data;
        this.kept = kept;
        this.made = made;
        this.mover = mover;
    }

    /**
     * Plans the replacement, or finds the one that was interrupted.
     *
     * @param data the data directory
     */
    public static DataReplacement of(Path data) {
        return of(data, Directories::rename);
    }

    static DataReplacement of(Path data, Mover mover) {
        DataReplacement beside = beside(data, mover);
        DataReplacement inside = inside(data, mover);
        if (beside.isUnderWay()) {
            return beside;
        }
        return inside.isUnderWay() || !beside.isReachable() ? inside : beside;
    }

    /** Whether the replacement of a data directory has begun and was interrupted. */
    public static boolean isUnderWay(Path data) {
        return beside(data, Directories::rename).isUnderWay()
                || inside(data, Directories::rename).isUnderWay();
    }

    private static DataReplacement beside(Path data, Mover mover) {
        Path named = named(data);
        Path name = named.getFileName();
        return new DataReplacement(
                named, named.resolveSibling(name + "-" + KEPT), named.resolveSibling(name + "-" + MADE), mover);
    }

    /** The directory by a path that ends in its name: what lies beside {@code .} would lie in it. */
    private static Path named(Path data) {
        if (!data.endsWith(".") && !data.endsWith("..") && !data.endsWith("")) {
            return data;
        }
        try {
            return data.toRealPath();
        } catch (IOException missing) {
            return data.toAbsolutePath().normalize();
        }
    }

    private static DataReplacement inside(Path data, Mover mover) {
        return new DataReplacement(data, data.resolve(KEPT), data.resolve(MADE), mover);
    }

    /** Whether files can be moved out of the directory: not if it is a file system of its own. */
    private boolean isReachable() {
        try {
            Path probe = Files.createTempFile(data, "probe", ".tmp");
            Path moved = kept.resolveSibling(probe.getFileName());
            try {
                Files.move(probe, moved, StandardCopyOption.ATOMIC_MOVE);
                return true;
            } finally {
                Files.deleteIfExists(probe);
                Files.deleteIfExists(moved);
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** The directory for the old contents; it must not exist before the replacement. */
    public Path kept() {
        return kept;
    }

    /** Where to prepare the new contents: a complete data directory. */
    public Path made() {
        return made;
    }

    /** Whether a replacement has begun and was interrupted. */
    public boolean isUnderWay() {
        return !has(data, Layout.IDENTITY)
                && has(made, Layout.IDENTITY)
                && (has(kept, Layout.IDENTITY) || has(kept, MOVING));
    }

    private static boolean has(Path directory, String name) {
        return Files.exists(directory.resolve(name));
    }

    /**
     * Moves the old contents away, as far as that has not been done. From now on, no node can start.
     *
     * @throws DirectoryInUseException if a node runs on the data
     */
    public void takeOut() throws IOException {
        if (Files.exists(data)) {
            // A service may start its node at any time.
            DirectoryLock lock = DirectoryLock.acquire(data);
            try (lock) {
                moveOut();
            }
        }
    }

    private void moveOut() throws IOException {
        if (has(data, Layout.IDENTITY)) {
            Directories.create(kept);
            Directories.keepPrivate(kept);
            mover.rename(data.resolve(Layout.IDENTITY), kept.resolve(MOVING));
        } else {
            // The interrupted run may not have synced its last rename, on which the following steps rely.
            Directories.sync(kept);
            Directories.sync(data);
        }
        if (!has(kept, Layout.IDENTITY)) {
            moveAll(data, kept);
            mover.rename(kept.resolve(MOVING), kept.resolve(Layout.IDENTITY));
        }
    }

    /** Moves the new contents in, after {@link #takeOut}. */
    public void putIn() throws IOException {
        // Releases before this one moved the directory as a whole.
        Directories.create(data);
        moveAll(made, data);
        mover.rename(made.resolve(Layout.IDENTITY), data.resolve(Layout.IDENTITY));
        Directories.delete(made);
    }

    /**
     * Checks, after the new contents were made, that the folders on other disks can be copied.
     *
     * @throws DiskFullException if not
     */
    public void requireSpace() throws IOException {
        long bytes = Folders.list(data).stream()
                .filter(DataReplacement::isOnOwnDisk)
                .mapToLong(DiskSpace::bytesBelow)
                .sum();
        if (DiskSpace.usableBytes(made) < bytes) {
            throw new DiskFullException(made, DiskSpace.usableBytes(made), bytes);
        }
    }

    private void moveAll(Path from, Path to) throws IOException {
        for (Path file : Folders.list(from)) {
            Path target = to.resolve(file.getFileName());
            if (file.equals(kept) || file.equals(made) || file.endsWith(Layout.IDENTITY)) {
                continue;
            }
            if (isOnOwnDisk(target)) {
                Folders.replaceContent(file, target);
            } else if (isOnOwnDisk(file)) {
                if (Files.notExists(target)) {
                    Folders.copyAtomically(file, target);
                }
                // A killed process may have left the name of the copy unsynced.
                Directories.sync(to);
                Folders.clear(file);
                Directories.sync(file);
            } else {
                mover.rename(file, target);
            }
        }
        Directories.sync(from);
    }

    /** A link of the operator's, to any other folder, is moved like a file. */
    private static boolean isOnOwnDisk(Path folder) {
        return Layout.isDataFolder(folder) && Folders.isPinned(folder);
    }
}
