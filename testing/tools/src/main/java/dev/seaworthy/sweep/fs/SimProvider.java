package dev.seaworthy.sweep.fs;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The system calls, with the errors of Linux. Looking up a name fails only after a kill. */
final class SimProvider extends FileSystemProvider {
    private final Disk disk;
    private final Faults faults;
    private final Map<Integer, FileStore> stores = new TreeMap<>();

    /** A part of {@link BasicFileAttributes}. */
    public record Attributes(
            boolean isRegularFile, boolean isDirectory, boolean isSymbolicLink, long size, Object fileKey) {}

    SimProvider(Disk disk, Faults faults) {
        this.disk = disk;
        this.faults = faults;
    }

    /** The entry in the parent, which must exist. */
    Disk.Name nameOf(Path path) throws IOException {
        faults.requireAlive();
        Path absolute = path.toAbsolutePath();
        return absolute.getParent() == null
                ? new Disk.Name(Disk.ROOT, "")
                : new Disk.Name(
                        numberOf(absolute.getParent(), true),
                        absolute.getFileName().toString());
    }

    private int numberOf(Path path, boolean followsLink) throws IOException {
        Integer number = disk.find(nameOf(path));
        if (number == null) {
            throw new NoSuchFileException(path.toString());
        }
        String target = disk.inode(number).linkTarget;
        return followsLink && target != null ? numberOf(path.resolveSibling(target), true) : number;
    }

    Inode inodeOf(Path path) throws IOException {
        return disk.inode(numberOf(path, true));
    }

    Path realPathOf(Path path) throws IOException {
        String target = disk.inode(numberOf(path, false)).linkTarget;
        if (target != null) {
            return realPathOf(path.resolveSibling(target));
        }
        return path.getParent() == null
                ? path.toAbsolutePath()
                : realPathOf(path.getParent()).resolve(path.getFileName());
    }

    private void requireWritable(int device, Path path) throws IOException {
        if (disk.readOnlyDevices.contains(device)) {
            throw new FileSystemException(path.toString(), null, "Read-only file system");
        }
    }

    private Disk.Name newName(Path path) throws IOException {
        Disk.Name name = nameOf(path);
        if (disk.find(name) != null) {
            throw new FileAlreadyExistsException(path.toString());
        }
        requireWritable(disk.deviceOf(name), path);
        faults.before(Faults.Call.CREATE, path);
        return name;
    }

    /** Returns the inode. */
    private int requireRemovable(Path path, boolean mustBeEmpty) throws IOException {
        int number = numberOf(path, false);
        if (disk.inode(number).device != disk.deviceOf(nameOf(path))) {
            throw new FileSystemException(path.toString(), null, "Device or resource busy");
        } else if (mustBeEmpty && !disk.inode(number).names.isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        requireWritable(disk.inode(number).device, path);
        return number;
    }

    @Override
    public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        faults.before(Faults.Call.OPEN, path);
        if (options.contains(StandardOpenOption.CREATE_NEW)
                || options.contains(StandardOpenOption.CREATE) && disk.find(nameOf(path)) == null) {
            disk.create(newName(path), Inode.Type.FILE, false);
        }
        FileChannel channel = new SimChannel(disk, faults, path, numberOf(path, true));
        if (options.contains(StandardOpenOption.WRITE)) {
            requireWritable(inodeOf(path).device, path);
        }
        if (options.contains(StandardOpenOption.TRUNCATE_EXISTING) && channel.size() > 0) {
            channel.truncate(0);
        }
        return channel.position(options.contains(StandardOpenOption.APPEND) ? channel.size() : 0);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
            throws IOException {
        faults.before(Faults.Call.OPEN, directory);
        if (inodeOf(directory).type != Inode.Type.DIRECTORY) {
            throw new NotDirectoryException(directory.toString());
        }
        List<Path> children = new ArrayList<>();
        for (String name : inodeOf(directory).names.descendingKeySet()) {
            if (filter.accept(directory.resolve(name))) {
                children.add(directory.resolve(name));
            }
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return children.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void delete(Path path) throws IOException {
        int number = requireRemovable(path, /* mustBeEmpty= */ true);
        faults.before(Faults.Call.CHANGE, path);
        disk.change(nameOf(path), null, number);
    }

    @Override
    public void move(Path from, Path to, CopyOption... options) throws IOException {
        if (disk.deviceOf(nameOf(from)) != disk.deviceOf(nameOf(to))) {
            throw new AtomicMoveNotSupportedException(from.toString(), to.toString(), "Invalid cross-device link");
        }
        int number = requireRemovable(from, /* mustBeEmpty= */ false);
        if (options.length == 0) {
            disk.change(nameOf(from), newName(to), number);
        } else if (disk.find(nameOf(to)) == null || requireRemovable(to, /* mustBeEmpty= */ true) != number) {
            faults.before(Faults.Call.CHANGE, to);
            disk.change(nameOf(from), nameOf(to), number);
        }
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        int device = inodeOf(path).device;
        if (List.of(modes).contains(AccessMode.WRITE)) {
            requireWritable(device, path);
        }
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
            throws IOException {
        int number = numberOf(path, options.length == 0);
        Inode found = disk.inode(number);
        if (type.equals(PosixFileAttributes.class)) {
            return type.cast(new Ownership(found).readAttributes());
        }
        return Partial.implement(
                type,
                new Attributes(
                        found.type == Inode.Type.FILE,
                        found.type == Inode.Type.DIRECTORY,
                        found.type == Inode.Type.LINK,
                        found.size,
                        number));
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) throws IOException {
        return newFileChannel(path, options);
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        disk.create(newName(directory), Inode.Type.DIRECTORY, false);
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        disk.change(null, newName(link), numberOf(existing, false));
    }

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes) throws IOException {
        disk.inode(disk.create(newName(link), Inode.Type.LINK, false)).linkTarget = target.toString();
    }

    @Override
    public Path readSymbolicLink(Path link) throws IOException {
        return link.getFileSystem().getPath(disk.inode(numberOf(link, false)).linkTarget);
    }

    @Override
    public void copy(Path from, Path to, CopyOption... options) throws IOException {
        Files.write(to, Files.readAllBytes(from), StandardOpenOption.CREATE_NEW);
    }

    @Override
    public boolean isSameFile(Path one, Path other) throws IOException {
        return numberOf(one, true) == numberOf(other, true);
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return stores.computeIfAbsent(inodeOf(path).device, device -> new SimFileStore(faults));
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
        try {
            return Partial.implement(type, new Ownership(inodeOf(path)));
        } catch (IOException e) {
            throw new AssertionError("the attributes of a missing file are used", e);
        }
    }

    @Override
    public String getScheme() {
        return "simulated";
    }

    @Override
    public boolean isHidden(Path path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path getPath(URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options) {
        throw new UnsupportedOperationException();
    }
}
