package dev.seaworthy.sweep.fs;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** An open file or directory. */
final class SimChannel extends FileChannel {
    private final Disk disk;
    private final Faults faults;
    private final Path path;
    private final int number;
    private long position;

    SimChannel(Disk disk, Faults faults, Path path, int number) {
        this.disk = disk;
        this.faults = faults;
        this.path = path;
        this.number = number;
    }

    private Inode before(Faults.Call call) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        faults.before(call, path);
        return disk.inode(number);
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int read = read(into, position);
        position += Math.max(0, read);
        return read;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int written = write(from, position);
        position += written;
        return written;
    }

    @Override
    public int write(ByteBuffer from, long offset) throws IOException {
        byte[] bytes = new byte[from.remaining()];
        Inode file = before(offset + bytes.length > size() ? Faults.Call.WRITE : Faults.Call.CHANGE);
        from.get(bytes);
        faults.mayCorrupt(bytes, path, old -> file.read(old, (int) offset));
        file.write(bytes, (int) offset);
        return bytes.length;
    }

    @Override
    public FileChannel truncate(long bytes) throws IOException {
        before(Faults.Call.CHANGE).truncate((int) bytes);
        return this;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        before(Faults.Call.CHANGE);
        if (disk.honorsSync.test(faults)) {
            disk.sync(number);
        }
    }

    @Override
    public FileChannel position(long next) {
        position = next;
        return this;
    }

    /** There is no other process. */
    @Override
    public FileLock tryLock(long from, long bytes, boolean shared) throws IOException {
        before(Faults.Call.READ);
        return new FileLock(this, from, bytes, shared) {
            @Override
            public boolean isValid() {
                return isOpen();
            }

            @Override
            public void release() {}
        };
    }

    @Override
    protected void implCloseChannel() {}

    @Override
    public int read(ByteBuffer into, long offset) throws IOException {
        return before(Faults.Call.READ).read(into, (int) offset);
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public long size() {
        return disk.inode(number).size;
    }

    @Override
    public long read(ByteBuffer[] into, int from, int count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(ByteBuffer[] buffers, int from, int count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(long from, long bytes, WritableByteChannel target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long from, long bytes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(FileChannel.MapMode mode, long from, long bytes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long from, long bytes, boolean shared) {
        throw new UnsupportedOperationException();
    }
}
