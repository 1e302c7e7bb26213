package dev.seaworthy.kv.members;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Reads what a {@link ChunkedOutputStream} has written, and no byte beyond it. Does not close the stream. */
public final class ChunkedInputStream extends InputStream {
    private final DataInputStream in;
    /** What is left of the current piece; negative after the last one. */
    private int left;

    private int nextSizeMax = ChunkedOutputStream.PIECE_BYTES;

    /** Wraps a stream. Not part of the supported API. */
    public ChunkedInputStream(InputStream in) {
        this.in = new DataInputStream(in);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        try {
            if (left == 0) {
                int size = in.readInt();
                if (size < 0 || size > nextSizeMax) {
                    throw new IllegalArgumentException("a piece of " + size + " bytes, expected 0 to " + nextSizeMax);
                }
                nextSizeMax = size == ChunkedOutputStream.PIECE_BYTES ? size : 0;
                left = size == 0 ? -1 : size;
            }
        } catch (EOFException e) {
            throw cutShort(e);
        }
        if (left < 0) {
            return -1;
        }
        int read = in.read(into, from, Math.min(count, left));
        if (read < 0) {
            throw cutShort(null);
        }
        left -= read;
        return read;
    }

    private static IllegalArgumentException cutShort(EOFException e) {
        return new IllegalArgumentException("the snapshot ends within the store's state", e);
    }
}
