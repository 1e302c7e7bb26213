package dev.seaworthy.storage.files;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * An open file on any file system. On the default one, reads avoid the channel, which an interrupt of the thread would
 * close: that would look like damage. Not thread safe.
 */
public final class RandomFile implements Closeable {
    /** Null on other file systems. */
    private final RandomAccessFile file;

    private final FileChannel channel;
    private long position;

    private RandomFile(Path path, String mode, OpenOption... options) throws IOException {
        file = DiskSpace.isOnDefaultFileSystem(path) ? new RandomAccessFile(path.toFile(), mode) : null;
        channel = file == null ? FileChannel.open(path, options) : file.getChannel();
    }

    public static RandomFile forReading(Path path) throws IOException {
        return new RandomFile(path, "r", StandardOpenOption.READ);
    }

    /** Creates the file if there is none. */
    public static RandomFile forWriting(Path path) throws IOException {
        return new RandomFile(path, "rw", StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    }

    /** For syncs, and for writes at an explicit position. */
    public FileChannel channel() {
        return channel;
    }

    public long size() throws IOException {
        return file == null ? channel.size() : file.length();
    }

    /** Returns the number of bytes that were read, which is less than the count only at the end of the file. */
    public int read(long offset, byte[] into, int from, int count) throws IOException {
        int done = 0;
        while (done < count) {
            int read = readOnce(offset + done, into, from + done, count - done);
            if (read < 0) {
                break;
            }
            done += read;
        }
        return done;
    }

    private int readOnce(long offset, byte[] into, int from, int count) throws IOException {
        if (file == null) {
            return channel.read(ByteBuffer.wrap(into, from, count), offset);
        }
        if (position != offset) {
            file.seek(offset);
            position = offset;
        }
        int read = file.read(into, from, count);
        position += Math.max(0, read);
        return read;
    }

    /** @throws EOFException if the file is too short */
    public byte[] readFully(long offset, int count) throws IOException {
        byte[] content = new byte[count];
        if (read(offset, content, 0, count) < count) {
            throw new EOFException("it ends before byte " + (offset + count));
        }
        return content;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
