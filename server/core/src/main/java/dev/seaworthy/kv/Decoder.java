package dev.seaworthy.kv;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads the output of an {@link Encoder}, which may be damaged. Throws an {@link IllegalArgumentException} if bytes are
 * missing or not in canonical form. Checks every size against the bytes available before it allocates memory. Not
 * thread safe. Internal: the formats of the store, of member records and of forwarding share it.
 */
public final class Decoder {
    private final ByteBuffer in;

    /** Reads from the beginning of the array, which it does not copy. */
    public Decoder(byte[] bytes) {
        in = ByteBuffer.wrap(bytes);
    }

    /** Reads the remaining bytes of the buffer, without changing its position. */
    public Decoder(ByteBuffer bytes) {
        in = bytes.slice();
    }

    /** Reads a byte and checks that it has the value {@code known}. */
    public void readVersion(int known) {
        int version = readByte();
        if (version != known) {
            throw new IllegalArgumentException("version " + version + ", this code knows " + known);
        }
    }

    /** Reads an unsigned byte. */
    public int readByte() {
        requireBytes(1);
        return in.get() & 0xFF;
    }

    /** Reads a code and returns the constant at that position. */
    public <E> E readOneOf(List<E> names) {
        int code = readByte();
        if (code >= names.size()) {
            throw new IllegalArgumentException(
                    "code " + code + " at " + (in.position() - 1) + " is none of " + names.size());
        }
        return names.get(code);
    }

    /** Reads a byte that is 0 or 1. */
    public boolean readBoolean() {
        int value = readByte();
        if (value > 1) {
            throw new IllegalArgumentException("neither 0 nor 1 at " + (in.position() - 1) + ": " + value);
        }
        return value == 1;
    }

    /** Reads any 32 bits. */
    public int readInt() {
        requireBytes(Integer.BYTES);
        return in.getInt();
    }

    /** Reads any 64 bits. */
    public long readLong() {
        requireBytes(Long.BYTES);
        return in.getLong();
    }

    /** Reads a 32-bit number from 0 to {@code max}, both inclusive; {@code what} names it in errors. */
    public int readInt(String what, int max) {
        return (int) requireInRange(what, readInt(), 0, max);
    }

    /** Reads a 64-bit number from {@code min} to {@code max}, both inclusive; {@code what} names it in errors. */
    public long readLong(String what, long min, long max) {
        return requireInRange(what, readLong(), min, max);
    }

    /** Reads an optional number, which is written only if it is at least 1. */
    public long readPositiveLong() {
        long value = readLong();
        if (value < 1) {
            throw new IllegalArgumentException(value + " at " + (in.position() - Long.BYTES) + " is not positive");
        }
        return value;
    }

    /** Reads the id of a lease. */
    public long readLeaseId() {
        long value = readLong();
        if (value == 0) {
            throw new IllegalArgumentException("lease 0 at " + (in.position() - Long.BYTES));
        }
        return value;
    }

    /** Reads a list of numbers. */
    public List<Long> readLongs() {
        int count = readSize();
        requireBytes(Math.multiplyExact((long) count, Long.BYTES));
        List<Long> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            values.add(readLong());
        }
        return values;
    }

    /** Reads the size of a list, then each of its elements with {@code element}. */
    public <T> List<T> readList(Supplier<T> element) {
        List<T> values = new ArrayList<>();
        for (int left = readSize(); left > 0; left--) {
            values.add(element.get());
        }
        return values;
    }

    /** Reads the size of an array, then its bytes. */
    public byte[] readSizedBytes() {
        byte[] bytes = new byte[readSize()];
        in.get(bytes);
        return bytes;
    }

    /** Reads the size of a text in bytes, then the text, which must be valid UTF-8. */
    public String readText() {
        byte[] bytes = readSizedBytes();
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (!Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))) {
            throw new IllegalArgumentException("no text in UTF-8: " + ByteText.of(bytes));
        }
        return text;
    }

    /** Reads a list of texts. */
    public List<String> readTexts() {
        return readList(this::readText);
    }

    public KeyRange readRange() {
        byte[] first = readSizedBytes();
        return new KeyRange(first, readSizedBytes());
    }

    /** Reads the number of elements or bytes that follow; each takes at least one byte. */
    public int readSize() {
        int size = readInt();
        if (size < 0 || size > in.remaining()) {
            throw new IllegalArgumentException(
                    "a size of " + size + " before " + in.remaining() + " bytes at " + in.position());
        }
        return size;
    }

    /** Checks that no bytes follow. */
    public void requireEnd() {
        if (in.hasRemaining()) {
            throw new IllegalArgumentException(in.remaining() + " bytes too many");
        }
    }

    private static long requireInRange(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + " is " + value + ", not from " + min + " to " + max);
        }
        return value;
    }

    private void requireBytes(long bytes) {
        if (in.remaining() < bytes) {
            throw new IllegalArgumentException(
                    bytes + " bytes expected at " + in.position() + ", there are " + in.remaining());
        }
    }
}
