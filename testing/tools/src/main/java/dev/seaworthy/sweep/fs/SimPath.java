package dev.seaworthy.sweep.fs;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;

/** @param name a path of the default file system, which is only parsed */
record SimPath(SimFileSystem system, Path name) implements Path {
    private Path wrap(Path other) {
        return other == null ? null : new SimPath(system, other);
    }

    private static Path nameOf(Path other) {
        return ((SimPath) other).name();
    }

    @Override
    public FileSystem getFileSystem() {
        return system;
    }

    @Override
    public boolean isAbsolute() {
        return name.isAbsolute();
    }

    @Override
    public Path getRoot() {
        return wrap(name.getRoot());
    }

    @Override
    public Path getFileName() {
        return wrap(name.getFileName());
    }

    @Override
    public Path getParent() {
        return wrap(name.getParent());
    }

    @Override
    public int getNameCount() {
        return name.getNameCount();
    }

    @Override
    public Path getName(int index) {
        return wrap(name.getName(index));
    }

    @Override
    public Path subpath(int from, int to) {
        return wrap(name.subpath(from, to));
    }

    @Override
    public boolean startsWith(Path other) {
        return name.startsWith(nameOf(other));
    }

    @Override
    public boolean endsWith(Path other) {
        return name.endsWith(nameOf(other));
    }

    @Override
    public Path normalize() {
        return wrap(name.normalize());
    }

    @Override
    public Path resolve(Path other) {
        return wrap(name.resolve(nameOf(other)));
    }

    @Override
    public Path relativize(Path other) {
        return wrap(name.relativize(nameOf(other)));
    }

    @Override
    public Path toAbsolutePath() {
        return system.getPath("/").resolve(this);
    }

    @Override
    public Path toRealPath(LinkOption... options) throws IOException {
        return system.provider().realPathOf(this);
    }

    @Override
    public int compareTo(Path other) {
        return name.compareTo(nameOf(other));
    }

    @Override
    public String toString() {
        return name.toString();
    }

    @Override
    public URI toUri() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        throw new UnsupportedOperationException();
    }
}
