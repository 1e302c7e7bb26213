package dev.seaworthy.engine.session;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jetbrains.annotations.ApiStatus;

/**
 * Writes the fields of a snapshot for {@link SnapshotInput} through a buffer, with numbers big-endian. A state machine
 * inside another one shares the buffer by using {@link #over}.
 *
 * <p>Must be flushed at the end. Not thread safe: unlike the JDK's streams, it takes no lock for each byte.
 */
@ApiStatus.Internal
public final class SnapshotOutput extends OutputStream {
    private static final int BUFFER_BYTES = 2 << 10;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int used;

    private SnapshotOutput(OutputStream out) {
        this.out = out;
    }

    /**
     * Returns an output that writes to {@code out}: {@code out} itself if it already is a {@code SnapshotOutput}. The
     * caller closes {@code out}.
     */
    public static SnapshotOutput over(OutputStream out) {
        return out instanceof SnapshotOutput same ? same : new SnapshotOutput(out);
    }

    @Override
    public void write(int value) throws IOException {
        ensureCapacity(1);
        buffer[used++] = (byte) value;
    }

    /** Writes a 32-bit number. */
    public void writeInt(int value) throws IOException {
        ensureCapacity(Integer.BYTES);
        INT.set(buffer, used, value);
        used += Integer.BYTES;
    }

    /** Writes a 64-bit number. */
    public void writeLong(long value) throws IOException {
        ensureCapacity(Long.BYTES);
        LONG.set(buffer, used, value);
        used += Long.BYTES;
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        ensureCapacity(count);
        if (count > BUFFER_BYTES) {
            out.write(bytes, from, count);
        } else {
            System.arraycopy(bytes, from, buffer, used, count);
            used += count;
        }
    }

    @Override
    public void flush() throws IOException {
        passOn();
        out.flush();
    }

    private void ensureCapacity(int count) throws IOException {
        if (count > BUFFER_BYTES - used) {
            passOn();
        }
    }

    private void passOn() throws IOException {
        out.write(buffer, 0, used);
        used = 0;
    }
}
