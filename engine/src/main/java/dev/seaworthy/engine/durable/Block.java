package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;

/**
 * A range of one file of a checkpoint. A request adds two hashes of what the member has there; the reply adds the right
 * hash, and the content unless one of the two was right.
 *
 * @param item the file's position in the manifest
 */
record Block(long checkpointId, int item, long offset, int bytes) implements Encodable {
    /** The limit for a request, whatever the member's own chunk size. */
    static final int BYTES_MAX = 1 << 20;

    /** The order in which blocks are fetched. */
    static final Comparator<Block> ORDER = Comparator.comparingLong(Block::checkpointId)
            .thenComparingInt(Block::item)
            .thenComparingLong(Block::offset);

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(checkpointId);
        out.writeInt(item);
        out.writeLong(offset);
        out.writeInt(bytes);
    }

    static Block read(DataInputStream in) throws IOException {
        return new Block(in.readLong(), in.readInt(), in.readLong(), in.readInt());
    }

    /** Returns the message of this block and two arrays. */
    Encodable with(byte[] first, byte[] second) {
        return out -> {
            writeTo(out);
            Encodable.writeBytes(out, first);
            Encodable.writeBytes(out, second);
        };
    }

    boolean isIn(Manifest manifest) {
        return checkpointId == manifest.id()
                && item >= 0
                && item < manifest.items().size()
                && bytes > 0
                && bytes <= BYTES_MAX
                && offset >= 0
                && offset <= manifest.items().get(item).bytes() - bytes;
    }

    /** This block's file in a directory. */
    Path file(Path directory, Manifest manifest) {
        return directory.resolve(manifest.items().get(item).name());
    }

    /** SHA-256, because clients choose the content, and a collision would corrupt a member's state. */
    static byte[] hash(byte[] content) throws NoSuchAlgorithmException {
        return MessageDigest.getInstance("SHA-256").digest(content);
    }
}
