package dev.seaworthy.kv;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes fields for a {@link Decoder}, with numbers big-endian, into a buffer that grows. Not thread safe. Internal.
 */
public final class Encoder {
    private static final int FIRST_BYTES = 64;

    private ByteBuffer out;
    /** Whether the fields are only counted. */
    private final boolean measures;

    private int measured;

    /** Starts with a small buffer. */
    public Encoder() {
        this(FIRST_BYTES);
    }

    /** Starts with a buffer of this many bytes. */
    public Encoder(int firstBytes) {
        this(firstBytes, false);
    }

    private Encoder(int firstBytes, boolean measures) {
        out = ByteBuffer.allocate(firstBytes);
        this.measures = measures;
    }

    /** Returns an encoder that writes nothing, only counts the bytes. */
    public static Encoder sizeCounter() {
        return new Encoder(FIRST_BYTES, true);
    }

    /** Returns an encoder for exactly what another one has measured. It takes no more memory than the result. */
    public static Encoder forAll(Encoder sizeCounter) {
        return new Encoder(sizeCounter.measured, false);
    }

    /** Writes the lowest 8 bits. */
    public Encoder writeByte(int value) {
        ensureCapacity(1).put((byte) value);
        return this;
    }

    /** Writes a byte that is 0 or 1. */
    public Encoder writeBoolean(boolean value) {
        return writeByte(value ? 1 : 0);
    }

    /** Writes 32 bits. */
    public Encoder writeInt(int value) {
        ensureCapacity(Integer.BYTES).putInt(value);
        return this;
    }

    /** Writes 64 bits. */
    public Encoder writeLong(long value) {
        ensureCapacity(Long.BYTES).putLong(value);
        return this;
    }

    /** Writes the size of the array, then its bytes. */
    public Encoder writeSizedBytes(byte[] bytes) {
        if (measures) {
            measured = Math.addExact(measured, Integer.BYTES + bytes.length);
        } else {
            ensureCapacity(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
        }
        return this;
    }

    /** Writes the size of the text in UTF-8, then the text. */
    public Encoder writeText(String text) {
        return writeSizedBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    public Encoder writeRange(KeyRange keys) {
        return writeSizedBytes(keys.first()).writeSizedBytes(keys.end());
    }

    /** Writes the size of a list, which precedes its elements. */
    public Encoder writeSize(List<?> list) {
        return writeInt(list.size());
    }

    /** Writes the size of a list, then each of its elements with {@code element}. */
    public <T> Encoder writeList(List<T> list, Consumer<T> element) {
        writeSize(list);
        list.forEach(element);
        return this;
    }

    /** Writes a list of texts. */
    public Encoder writeTexts(List<String> list) {
        return writeList(list, this::writeText);
    }

    /** Writes a list of numbers. */
    public Encoder writeLongs(List<Long> list) {
        return writeList(list, this::writeLong);
    }

    /** Returns what was written, without copying it. The encoder must not be used afterwards. */
    public ByteBuffer buffer() {
        return out.flip();
    }

    /** Returns what was written. The encoder must not be used afterwards. */
    public byte[] bytes() {
        return out.hasRemaining() ? Arrays.copyOf(out.array(), out.position()) : out.array();
    }

    private ByteBuffer ensureCapacity(int bytes) {
        if (measures) {
            measured = Math.addExact(measured, bytes);
            return out.clear();
        }
        if (out.remaining() < bytes) {
            int capacity = Math.max(2 * out.capacity(), Math.addExact(out.position(), bytes));
            out = ByteBuffer.allocate(capacity).put(out.flip());
        }
        return out;
    }
}
