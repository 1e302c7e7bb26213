package dev.seaworthy.typed.store;

import dev.seaworthy.engine.entry.Encodable;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The format of snapshots and of the files of checkpoints: "SWT1", the pairs, 32 zero bits, and a CRC-32C of all that.
 * A key omits what it shares with the one before, so a checkpoint is no larger than its database, for which space is
 * reserved. Stateless.
 */
final class PairStream {
    /** Above all other keys. */
    static final byte[] LAST_KEY = {-1};

    private static final byte[] MAGIC = {'S', 'W', 'T', '1'};

    private PairStream() {}

    static RowCursor allOf(Rows rows) {
        return rows.scan(State.HEADER_KEY, LAST_KEY, false);
    }

    /** Writes pairs until they take so many bytes. Returns whether there may be more. */
    static boolean write(Supplier<Map.Entry<byte[], byte[]>> pairs, OutputStream stream, long bytesMax)
            throws IOException {
        CRC32C checksum = new CRC32C();
        DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(new CheckedOutputStream(stream, checksum)));
        out.write(MAGIC);
        long bytes = 0;
        byte[] previous = {};
        for (Map.Entry<byte[], byte[]> pair = pairs.get(); pair != null; pair = bytes < bytesMax ? pairs.get() : null) {
            int shared = Arrays.mismatch(previous, pair.getKey());
            previous = pair.getKey();
            out.writeShort(shared);
            out.writeShort(previous.length - shared);
            out.write(previous, shared, previous.length - shared);
            Encodable.writeBytes(out, pair.getValue());
            bytes += (long) pair.getKey().length + pair.getValue().length;
        }
        out.writeInt(0);
        out.flush();
        out.writeInt((int) checksum.getValue());
        out.flush();
        return bytes >= bytesMax;
    }

    /** Whether a stream continues in this format. Consumes nothing. */
    static boolean isNext(BufferedInputStream in) throws IOException {
        in.mark(MAGIC.length);
        boolean matches = Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
        in.reset();
        return matches;
    }

    /** The pairs are sound only if this returns. */
    static void read(InputStream stream, BiConsumer<byte[], byte[]> pairs) throws IOException {
        CRC32C checksum = new CRC32C();
        DataInputStream in = new DataInputStream(new CheckedInputStream(new BufferedInputStream(stream), checksum));
        if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
            throw new IOException(
                    "this is not the state of a typed service: start the state machine that has written it");
        }
        for (byte[] key = readKey(in, new byte[0]); key.length > 0; key = readKey(in, key)) {
            pairs.accept(key, Encodable.readBytes(in));
        }
        if ((int) checksum.getValue() != in.readInt()) {
            throw new IOException("the state of the service has a wrong checksum");
        }
    }

    private static byte[] readKey(DataInputStream in, byte[] previous) throws IOException {
        int shared = in.readUnsignedShort();
        byte[] key = Arrays.copyOf(previous, shared + in.readUnsignedShort());
        in.readFully(key, shared, key.length - shared);
        return key;
    }
}
