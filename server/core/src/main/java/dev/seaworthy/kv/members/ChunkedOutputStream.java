package dev.seaworthy.kv.members;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes bytes of unknown number into a stream in which others follow: in pieces, all but the last of 64 KiB, each
 * after its size as a 32-bit number, and at the end a 0. {@link ChunkedInputStream} reads them. Does not close the
 * stream.
 */
public final class ChunkedOutputStream extends OutputStream {
    static final int PIECE_BYTES = 64 << 10;

    private final DataOutputStream out;
    private final byte[] piece = new byte[PIECE_BYTES];
    private int used;

    /** Wraps a stream. Not part of the supported API. */
    public ChunkedOutputStream(OutputStream out) {
        this.out = new DataOutputStream(out);
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        for (int done = 0; done < count; ) {
            int next = Math.min(count - done, PIECE_BYTES - used);
            System.arraycopy(bytes, from + done, piece, used, next);
            used += next;
            done += next;
            if (used == PIECE_BYTES) {
                passOn();
            }
        }
    }

    private void passOn() throws IOException {
        if (used > 0) {
            out.writeInt(used);
            out.write(piece, 0, used);
            used = 0;
        }
    }

    /** Writes the end. Nothing may be written after that. */
    public void finish() throws IOException {
        passOn();
        out.writeInt(0);
        out.flush();
    }
}
