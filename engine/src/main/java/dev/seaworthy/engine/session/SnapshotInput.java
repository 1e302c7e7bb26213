package dev.seaworthy.engine.session;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the fields of a snapshot that may be damaged. Throws an {@link IllegalArgumentException} if a field is out of
 * bounds or the snapshot ends too early, and an {@link IOException} only if the stream itself fails. Does not trust
 * sizes: it allocates memory only as bytes actually arrive. Numbers are big-endian.
 *
 * <p>Reads no further in the stream than requested, unless it is {@link #buffered}. Not thread safe.
 */
@ApiStatus.Internal
public final class SnapshotInput {
    private static final int BUFFER_BYTES = 8 << 10;
    /** An array is at most this many times as large as the bytes that have arrived for it, or as the buffer. */
    private static final int GROWTH = 8;

    private final InputStream in;
    private final boolean readsAhead;
    private final ByteBuffer buffer;

    /** Reads from the stream's current position. The caller closes the stream. */
    public SnapshotInput(InputStream in) {
        this(in, false);
    }

    private SnapshotInput(InputStream in, boolean readsAhead) {
        this.in = in;
        this.readsAhead = readsAhead;
        buffer = ByteBuffer.allocate(readsAhead ? BUFFER_BYTES : Long.BYTES).limit(0);
    }

    /** For a caller that consumes the whole stream. Unlike a {@code BufferedInputStream}, takes no lock per field. */
    public static SnapshotInput buffered(InputStream in) {
        return new SnapshotInput(in, true);
    }

    /** Reads a byte and checks that it has the value {@code known}. */
    public void version(int known) throws IOException {
        version(known, known);
    }

    /** Reads a byte from {@code oldest} to {@code newest}, both inclusive. */
    public int version(int oldest, int newest) throws IOException {
        int version = has(1) ? buffer.get() & 0xFF : -1;
        if (version < oldest || version > newest) {
            throw new IllegalArgumentException(
                    version < 0
                            ? "an empty snapshot"
                            : "snapshot of version " + version + ", this code knows "
                                    + (oldest == newest ? newest : oldest + " to " + newest));
        }
        return version;
    }

    /** Reads a 64-bit number from {@code least} to {@code most}, both inclusive; {@code what} names it in errors. */
    public long number(String what, long least, long most) throws IOException {
        if (!has(Long.BYTES)) {
            throw cutShort(what);
        }
        return requireInRange(what, buffer.getLong(), least, most);
    }

    /** Reads a 32-bit number from {@code least} to {@code most}, both inclusive. */
    public int size(String what, int least, int most) throws IOException {
        if (!has(Integer.BYTES)) {
            throw cutShort(what);
        }
        return (int) requireInRange(what, buffer.getInt(), least, most);
    }

    /** Reads a byte array preceded by its size as a 32-bit number, at most {@code most}. */
    public byte[] bytes(String what, int most) throws IOException {
        int size = size(what, 0, most);
        byte[] bytes = new byte[Math.min(size, GROWTH * BUFFER_BYTES)];
        int filled = Math.min(size, buffer.remaining());
        buffer.get(bytes, 0, filled);
        while (filled < size) {
            if (filled == bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) Math.min(size, (long) GROWTH * filled));
            }
            int count = in.read(bytes, filled, bytes.length - filled);
            if (count < 0) {
                throw new IllegalArgumentException(what + " ends after " + filled + " of " + size + " bytes");
            }
            filled += count;
        }
        return bytes;
    }

    /** Checks that no bytes follow. */
    public void end() throws IOException {
        if (has(1)) {
            throw new IllegalArgumentException("bytes follow the snapshot");
        }
    }

    private boolean has(int bytes) throws IOException {
        return buffer.remaining() >= bytes || fill(bytes);
    }

    private boolean fill(int bytes) throws IOException {
        buffer.compact().flip();
        int end = readsAhead ? buffer.capacity() : bytes;
        while (buffer.limit() < bytes) {
            int count = in.read(buffer.array(), buffer.limit(), end - buffer.limit());
            if (count < 0) {
                return false;
            }
            buffer.limit(buffer.limit() + count);
        }
        return true;
    }

    private static long requireInRange(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " is " + value + ", not from " + least + " to " + most);
        }
        return value;
    }

    private static IllegalArgumentException cutShort(String what) {
        return new IllegalArgumentException("the snapshot ends where " + what + " should be");
    }
}
