package dev.seaworthy.typed.codec;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Writes and reads the parts of a key, so that keys sort as unsigned bytes in the order of their values. Not thread
 * safe.
 */
public final class KeyBuffer {
    private static final int BYTES_MAX = 8 << 10;
    private static final int END = 0;

    /** Precedes the chars 0 and 1, which are written one higher. */
    private static final int ESCAPE = 1;

    private byte[] bytes;
    private int position;

    /** Begins to write after a prefix. */
    public KeyBuffer(byte[] prefix) {
        this(Arrays.copyOf(prefix, prefix.length + 4 * Long.BYTES), prefix.length);
    }

    /** Begins to read a key at this position. */
    public KeyBuffer(byte[] key, int position) {
        bytes = key;
        this.position = position;
    }

    private void write(int value) {
        if (position == BYTES_MAX) {
            throw new LimitExceededException("a key", BYTES_MAX, "bytes");
        }
        bytes = position < bytes.length ? bytes : Arrays.copyOf(bytes, 2 * position);
        bytes[position++] = (byte) value;
    }

    /** Big-endian, with the sign bit inverted. */
    KeyBuffer writeNumber(long value) {
        for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            write((int) ((value ^ Long.MIN_VALUE) >>> shift));
        }
        return this;
    }

    long readNumber() {
        position += Long.BYTES;
        return ByteBuffer.wrap(bytes).getLong(position - Long.BYTES) ^ Long.MIN_VALUE;
    }

    /** CESU-8, which unlike UTF-8 has the order of {@link String#compareTo}, and preserves unpaired surrogates. */
    KeyBuffer writeChars(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next <= ESCAPE) {
                write(ESCAPE);
                write(next + 1);
            } else if (next < 0x80) {
                write(next);
            } else if (next < 0x800) {
                write(0xC0 | next >> 6);
                write(0x80 | next & 0x3F);
            } else {
                write(0xE0 | next >> 12);
                write(0x80 | next >> 6 & 0x3F);
                write(0x80 | next & 0x3F);
            }
        }
        return this;
    }

    KeyBuffer writeString(String text) {
        writeChars(text).write(END);
        return this;
    }

    String readString() {
        StringBuilder text = new StringBuilder();
        for (int first = bytes[position++] & 0xFF; first != END; first = bytes[position++] & 0xFF) {
            int following = first < 0x80 ? 0 : first < 0xE0 ? 1 : 2;
            int value = first == ESCAPE ? bytes[position++] - 1 : following == 0 ? first : first & 0x1F;
            for (int i = 0; i < following; i++) {
                value = value << 6 | bytes[position++] & 0x3F;
            }
            text.append((char) value);
        }
        return text.toString();
    }

    /** What has been written, with the prefix. */
    public byte[] toBytes() {
        return Arrays.copyOf(bytes, position);
    }
}
