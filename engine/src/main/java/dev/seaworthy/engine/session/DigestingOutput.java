package dev.seaworthy.engine.session;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.host.SnapshotView;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;

/**
 * Digests the bytes written to it, regardless of how they are split into writes. Buffers one block. Not thread safe,
 * and not part of the supported API.
 */
@ApiStatus.Internal
public final class DigestingOutput extends OutputStream {
    private static final int BLOCK_BYTES = 4096;

    private final Digest digest;
    private final byte[] block = new byte[BLOCK_BYTES];
    private int used;

    /** The digest of what the view writes. */
    public static StateDigest digestOf(SnapshotView view) {
        DigestingOutput out = new DigestingOutput(new Digest());
        try {
            view.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return StateDigest.of(out.finish());
    }

    /** Adds to {@code digest}. */
    DigestingOutput(Digest digest) {
        this.digest = digest;
    }

    @Override
    public void write(int b) {
        block[used++] = (byte) b;
        if (used == BLOCK_BYTES) {
            digest.add(block);
            used = 0;
        }
    }

    @Override
    public void write(byte[] bytes, int from, int count) {
        for (int done = 0; done < count; ) {
            int more = Math.min(count - done, BLOCK_BYTES - used);
            System.arraycopy(bytes, from + done, block, used, more);
            used += more;
            done += more;
            if (used == BLOCK_BYTES) {
                digest.add(block);
                used = 0;
            }
        }
    }

    /** Adds the last, partial block and returns the digest. Nothing may be written afterwards. */
    Digest finish() {
        return digest.add(Arrays.copyOf(block, used));
    }
}
