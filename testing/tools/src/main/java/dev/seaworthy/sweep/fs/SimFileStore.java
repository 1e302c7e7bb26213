package dev.seaworthy.sweep.fs;

import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;

/** One device. Equal instances are identical. */
final class SimFileStore extends FileStore {
    private final Faults faults;

    SimFileStore(Faults faults) {
        this.faults = faults;
    }

    @Override
    public long getUsableSpace() {
        return faults.has(Faults.Kind.NO_SPACE) ? 0 : 1L << 30;
    }

    @Override
    public String name() {
        throw new UnsupportedOperationException();
    }

    @Override
    public String type() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isReadOnly() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long getTotalSpace() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long getUnallocatedSpace() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public <V extends FileStoreAttributeView> V getFileStoreAttributeView(Class<V> type) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Object getAttribute(String attribute) {
        throw new UnsupportedOperationException();
    }
}
