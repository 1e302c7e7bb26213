package dev.seaworthy.storage.state;

import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.NoSpaceException;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.DiskSpace;
import dev.seaworthy.storage.files.StateFolders;
import dev.seaworthy.storage.leveldb.LevelDbHardLinks;
import dev.seaworthy.storage.records.RecordChecksum;
import dev.seaworthy.storage.thread.SpaceBudget;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The {@link StateFiles} in one folder:
 *
 * <pre>
 *   current/         the database
 *   incoming/        a checkpoint that is being received; not synced, because every block is verified on resuming
 *   installing/      a complete and durable checkpoint that is about to replace the database
 *   damaged/         the last database that was replaced because of damage; never read
 *   checkpoints/ID/  this member's own checkpoints; not synced, and deleted at the next start
 *   scrub            where the scrub continues, and a CRC-32C; not synced, and missing between passes
 * </pre>
 *
 * <p>The rename of {@code incoming} to {@code installing} commits an installation. Thread-safe.
 */
public final class StateDirectory implements StateFiles {
    /** The name of the folder in a data directory. */
    public static final String NAME = StateFolders.ROOT;

    private static final String SCRUB = "scrub";
    private static final byte[] NOTHING = {};

    /** Makes the content of a file, or the names in a directory, durable. */
    @FunctionalInterface
    public interface Syncer {
        void sync(Path path) throws IOException;
    }

    private final Path root;
    private final Syncer syncer;
    private final Map<Path, SpaceBudget.Reservation> reservations = new ConcurrentHashMap<>();
    private volatile SpaceBudget budget = SpaceBudget.unlimited();

    /** Uses a folder, which {@link #recover} creates if need be. */
    public StateDirectory(Path root) {
        this(root, Directories::sync);
    }

    /** The same with other syncs, from which the simulator learns what a power failure leaves. */
    public StateDirectory(Path root, Syncer syncer) {
        this.root = root.toAbsolutePath();
        this.syncer = syncer;
    }

    /** Returns the budget for the state machines of a data directory: that of its log, if they share a disk. */
    public static SpaceBudget budgetOf(Path data, SpaceBudget ofLog) {
        return StateFolders.onOtherDiskThanLog(data)
                .map(folder ->
                        new SpaceBudget(() -> DiskSpace.usableBytes(folder), StorageLimits.DEFAULT.withSpace(0, 0)))
                .orElse(ofLog);
    }

    /** Sets the budget for checkpoints, before the replica starts. Tools need none. */
    public void useBudget(SpaceBudget shared) {
        budget = shared;
    }

    @Override
    public void recover() throws IOException {
        if (Files.exists(installing())) {
            completeInstall();
        }
        delete(checkpoints());
        Files.createDirectories(current());
        syncer.sync(root);
        syncer.sync(root.getParent());
    }

    /** Deletes this member's own checkpoints, and ends all reservations. No job may be running. */
    public void deleteCheckpoints() throws IOException {
        reservations.keySet().forEach(this::release);
        delete(checkpoints());
    }

    /** The directory that {@link #recover} would make the current one. Changes nothing; it may not exist. */
    public Path latest() {
        return Files.exists(installing()) ? installing() : current();
    }

    @Override
    public Path current() {
        return root.resolve("current");
    }

    @Override
    public Path incoming() {
        return root.resolve(StateFolders.INCOMING);
    }

    @Override
    public Path checkpoint(long id) {
        return checkpoints().resolve(Long.toString(id));
    }

    private Path checkpoints() {
        return root.resolve(StateFolders.CHECKPOINTS);
    }

    private Path installing() {
        return root.resolve("installing");
    }

    @Override
    public List<Manifest.Item> list(Path directory) throws IOException {
        List<Manifest.Item> items = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.skip(1).sorted().toList()) {
                String name = directory
                        .relativize(path)
                        .toString()
                        .replace(path.getFileSystem().getSeparator(), "/");
                items.add(
                        new Manifest.Item(name, Files.isDirectory(path) ? Manifest.Item.DIRECTORY : Files.size(path)));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return items;
    }

    @Override
    public void reserveCopy(Path directory, boolean mayFillDisk) throws NoSpaceException {
        long bytes = DiskSpace.bytesBelow(current(), LevelDbHardLinks::isRedundant);
        // The log and the database grow during the copy.
        reserve(
                directory,
                bytes + bytes / 8,
                mayFillDisk ? budget.snapshotFloorBytes() : budget.transferFloorBytes(),
                ". If checkpoints consist of hard links, override DurableStateMachine.checkpointsLinkFiles");
    }

    @Override
    public void reserveIncoming(long bytes) throws NoSpaceException {
        String advice = Files.exists(damaged()) ? ", or delete " + damaged() : "";
        reserve(incoming(), bytes, budget.transferFloorBytes(), advice);
    }

    private Path damaged() {
        return root.resolve("damaged");
    }

    private void reserve(Path directory, long bytes, long floorBytes, String advice) throws NoSpaceException {
        release(directory);
        reservations.put(
                directory,
                budget.tryReserve(bytes, () -> DiskSpace.bytesBelow(directory), floorBytes)
                        .orElseThrow(() -> noSpace(bytes, floorBytes, advice)));
    }

    private NoSpaceException noSpace(long bytes, long floorBytes, String advice) {
        long available = Math.max(0, budget.usableBytes() - floorBytes);
        return new NoSpaceException("a checkpoint needs " + (bytes >> 20) + " MiB in " + root + ", but only "
                + (available >> 20) + " MiB are free beyond the reserve: enlarge the disk" + advice);
    }

    @Override
    public void release(Path directory) {
        SpaceBudget.Reservation held = reservations.remove(directory);
        if (held != null) {
            held.release();
        }
    }

    @Override
    public void allocate(Path directory, List<Manifest.Item> items) throws IOException {
        Files.createDirectories(directory);
        Map<String, Boolean> wantsDirectory = new HashMap<>();
        items.forEach(item -> wantsDirectory.put(item.name(), isDirectory(item)));
        for (Manifest.Item old : list(directory)) {
            if (!Objects.equals(wantsDirectory.get(old.name()), isDirectory(old))) {
                delete(directory.resolve(old.name()));
            }
        }
        for (Manifest.Item item : items) {
            Path path = directory.resolve(item.name());
            if (isDirectory(item)) {
                Files.createDirectories(path);
                continue;
            }
            try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                file.truncate(item.bytes());
            }
        }
    }

    private static boolean isDirectory(Manifest.Item item) {
        return item.bytes() == Manifest.Item.DIRECTORY;
    }

    @Override
    public byte[] read(Path path, long offset, int bytes) throws IOException {
        if (!Files.isRegularFile(path)) {
            return new byte[0];
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            byte[] content = new byte[(int) Math.max(0, Math.min(bytes, file.size() - offset))];
            int read = Channels.newInputStream(file.position(offset)).readNBytes(content, 0, content.length);
            return read == content.length ? content : Arrays.copyOf(content, read);
        } catch (NoSuchFileException deletedByTheDatabase) {
            return new byte[0];
        }
    }

    @Override
    public void write(Path path, long offset, byte[] content) throws IOException {
        if (budget.usableBytes() < budget.snapshotFloorBytes()) {
            throw noSpace(content.length, budget.snapshotFloorBytes(), "");
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(file.position(offset)).write(content);
        } catch (IOException e) {
            throw budget.usableBytes() < content.length ? noSpace(content.length, 0, "") : e;
        }
    }

    @Override
    public void install() throws IOException {
        commitInstall();
        completeInstall();
    }

    @Override
    public Path installOverDamaged() throws IOException {
        Path damaged = damaged();
        delete(damaged);
        commitInstall();
        // Without a durable replacement, a missing database would be taken for an empty one.
        syncer.sync(root);
        Files.move(current(), damaged, StandardCopyOption.ATOMIC_MOVE);
        completeInstall();
        return damaged;
    }

    private void commitInstall() throws IOException {
        // After the rename, the reservation would count all its bytes as unwritten.
        release(incoming());
        for (Manifest.Item item : list(incoming())) {
            syncer.sync(incoming().resolve(item.name()));
        }
        syncer.sync(incoming());
        Files.move(incoming(), installing(), StandardCopyOption.ATOMIC_MOVE);
    }

    private void completeInstall() throws IOException {
        // The rename must be durable before the old state is deleted, also if an earlier process has made it.
        syncer.sync(root);
        delete(current());
        syncer.sync(root);
        Files.move(installing(), current(), StandardCopyOption.ATOMIC_MOVE);
        syncer.sync(root);
    }

    @Override
    public byte[] scrubPosition() {
        try {
            byte[] stored = Files.readAllBytes(root.resolve(SCRUB));
            int length = stored.length - RecordChecksum.BYTES;
            return length > 0 && RecordChecksum.matches(NOTHING, stored) ? Arrays.copyOf(stored, length) : NOTHING;
        } catch (IOException missingOrUnreadable) {
            return NOTHING;
        }
    }

    @Override
    public void saveScrubPosition(byte[] position) {
        try {
            if (position.length == 0) {
                Files.deleteIfExists(root.resolve(SCRUB));
                return;
            }
            byte[] stored = Arrays.copyOf(position, position.length + RecordChecksum.BYTES);
            RecordChecksum.close(NOTHING, stored);
            Path next = Files.write(root.resolve(SCRUB + ".new"), stored);
            Files.move(next, root.resolve(SCRUB), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            // This process goes on from the position in its memory, and the next one from an earlier one.
        }
    }

    @Override
    public void delete(Path directory) throws IOException {
        Directories.delete(directory);
    }
}
