package dev.seaworthy.sweep.fs;

import dev.seaworthy.storage.leveldb.LevelDbProvider;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;

/** The files of one machine, as one process sees them. The next process gets another instance. */
public final class SimFileSystem extends FileSystem implements LevelDbProvider {
    private final Disk disk;
    private final Faults faults = new Faults();
    private final SimProvider provider;

    private SimFileSystem(Disk disk) {
        this.disk = disk;
        provider = new SimProvider(disk, faults);
    }

    /** One with nothing but a disk for temporary files. */
    public static SimFileSystem create() throws IOException {
        SimFileSystem files = new SimFileSystem(new Disk());
        files.mount(files.getPath("/var/tmp"));
        return files;
    }

    public Faults faults() {
        return faults;
    }

    /** Creates a directory that is the mount point of an empty disk. */
    public void mount(Path directory) throws IOException {
        Files.createDirectories(directory.getParent());
        disk.create(provider.nameOf(directory), Inode.Type.DIRECTORY, /* isMountPoint= */ true);
        Files.createDirectory(directory.resolve("lost+found"));
    }

    /** Makes the disk of a file read-only. */
    public void remountReadOnly(Path file) throws IOException {
        disk.readOnlyDevices.add(provider.inodeOf(file).device);
    }

    /** Decides for each sync, also of later processes, whether it has any effect. */
    public void filterSyncs(Predicate<Faults> honored) {
        disk.honorsSync = honored;
    }

    /** A copy for the next process, in which unsynced changes are still unsynced. */
    public SimFileSystem restart() {
        return new SimFileSystem(disk.copy());
    }

    /** A copy in which everything is durable. */
    public SimFileSystem synced() {
        SimFileSystem next = restart();
        next.disk.failPower(() -> true, () -> true);
        return next;
    }

    /** A copy after a power failure. */
    public SimFileSystem failPower(Random random) {
        SimFileSystem next = restart();
        int names = random.nextInt(6);
        int[] newest = {names - 3};
        int data = random.nextInt(3);
        // None, some, all, or only the newest changes of names survive.
        next.disk.failPower(
                () -> names > 3 ? newest[0]-- > 0 : random.nextInt(3) < names, () -> random.nextInt(2) < data);
        return next;
    }

    @Override
    public void close() {}

    @Override
    public DB open(Path directory, Options options) throws IOException {
        return Partial.implement(DB.class, new SimLevelDb(directory, options));
    }

    @Override
    public SimProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(String first, String... more) {
        return new SimPath(this, Path.of(first, more));
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        return path -> FileSystems.getDefault().getPathMatcher(pattern).matches(((SimPath) path).name());
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic");
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        throw new UnsupportedOperationException();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }
}
