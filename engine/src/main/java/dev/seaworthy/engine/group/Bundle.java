package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogBatch;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Everything that one host sends another at a time. It is the body of a {@link dev.seaworthy.engine.wire.ServiceFrame},
 * whose term is the sender's {@linkplain HostStorage#boot boot}. Big-endian:
 *
 * <pre>
 *   header  'G', format 1, receiverBoot 8, sequence 8, suspicions 4, leaders 4, acceptsLeaders 1
 *   then any number of items:
 *   'F'     group 8, leaderTerm 8, a frame of that group
 *   'R'     group 8, term 8: the sender no longer leads this term or an earlier one
 *   'A'     group 8, term 8: acknowledges that
 *   'N'     appliedIndex 8, catalogVersion 8: the receiver is not among the hosts of this state of the catalog
 *   'C'     size 4, a batch for the catalog's leader to propose
 *   'J'     size 4, a host's request to join: its disk id 8, its address, and the node ids of its certificate
 * </pre>
 *
 * <p>Not part of the supported API.
 *
 * @param receiverBoot the newest boot of the receiver that the sender knows; 0 if none
 * @param sequence grows with each bundle of the sender's process
 * @param suspicions how often the sender has found the receiver's process silent
 * @param leaders how many groups the sender leads; {@link Integer#MAX_VALUE} while one of its databases hangs
 * @param acceptsLeaders false while the sender shuts down, or its disk is degraded
 */
@ApiStatus.Internal
public record Bundle(
        long receiverBoot, long sequence, int suspicions, int leaders, boolean acceptsLeaders, List<Item> items) {
    private static final short MAGIC = 'G' << 8 | 1;
    private static final int HEADER_BYTES = 27;
    private static final int ITEM_BYTES = 1 + 2 * Long.BYTES;

    /** One part of a bundle. */
    public sealed interface Item {
        /** The encoded size. */
        default int bytes() {
            return ITEM_BYTES;
        }

        /** Appends the encoded item. */
        void writeTo(ByteBuffer out);
    }

    /**
     * A frame between two replicas.
     *
     * @param leaderTerm the term that the sending replica leads; 0 if it does not lead
     * @param parts the frame; one buffer after decoding
     */
    public record Frame(long groupId, long leaderTerm, ByteBuffer[] parts) implements Item {
        @Override
        public int bytes() {
            int bytes = ITEM_BYTES;
            for (ByteBuffer part : parts) {
                bytes += part.remaining();
            }
            return bytes;
        }

        @Override
        public void writeTo(ByteBuffer out) {
            out.put((byte) 'F').putLong(groupId).putLong(leaderTerm);
            for (ByteBuffer part : parts) {
                out.put(part.duplicate());
            }
        }
    }

    /** The sender no longer leads the group in this term or an earlier one. */
    public record Resigned(long groupId, long term) implements Item {
        @Override
        public void writeTo(ByteBuffer out) {
            out.put((byte) 'R').putLong(groupId).putLong(term);
        }
    }

    /** Acknowledges {@link Resigned}. */
    public record ResignedAck(long groupId, long term) implements Item {
        @Override
        public void writeTo(ByteBuffer out) {
            out.put((byte) 'A').putLong(groupId).putLong(term);
        }
    }

    /** When the sender's catalog had applied this entry, and had this version, the receiver was not a member. */
    public record NotAMember(long appliedIndex, long catalogVersion) implements Item {
        @Override
        public void writeTo(ByteBuffer out) {
            out.put((byte) 'N').putLong(appliedIndex).putLong(catalogVersion);
        }
    }

    /** An encoded {@link CatalogBatch} for the catalog's leader to propose. */
    public record CatalogRequest(byte[] batch) implements Item {
        @Override
        public int bytes() {
            return 1 + Integer.BYTES + batch.length;
        }

        @Override
        public void writeTo(ByteBuffer out) {
            out.put((byte) 'C').putInt(batch.length).put(batch);
        }
    }

    /**
     * A request to join that the sender has received, for the catalog's leader. Release 0.5.0 does not know it.
     *
     * @param certifiedNodeIds the only node ids that its certificate allows; empty if it allows all
     */
    public record Applicant(String address, long diskId, List<Long> certifiedNodeIds) implements Item {
        @Override
        public int bytes() {
            return 1 + Integer.BYTES + content().length;
        }

        @Override
        public void writeTo(ByteBuffer out) {
            byte[] content = content();
            out.put((byte) 'J').putInt(content.length).put(content);
        }

        private byte[] content() {
            byte[] text = address.getBytes(StandardCharsets.UTF_8);
            ByteBuffer out =
                    ByteBuffer.allocate(Long.BYTES * (1 + certifiedNodeIds.size()) + Integer.BYTES + text.length);
            out.putLong(diskId).putInt(text.length).put(text);
            certifiedNodeIds.forEach(out::putLong);
            return out.array();
        }

        private static Applicant read(ByteBuffer in) {
            long diskId = in.getLong();
            String address =
                    StandardCharsets.UTF_8.decode(take(in, in.getInt())).toString();
            List<Long> nodeIds = new ArrayList<>();
            while (in.hasRemaining()) {
                nodeIds.add(in.getLong());
            }
            return new Applicant(address, diskId, nodeIds);
        }
    }

    /** The body of the frame. */
    public ByteBuffer encode() {
        int bytes = HEADER_BYTES;
        for (Item item : items) {
            bytes += item.bytes();
        }
        ByteBuffer out = ByteBuffer.allocate(bytes)
                .putShort(MAGIC)
                .putLong(receiverBoot)
                .putLong(sequence)
                .putInt(suspicions)
                .putInt(leaders)
                .put((byte) (acceptsLeaders ? 1 : 0));
        items.forEach(item -> item.writeTo(out));
        return out.flip();
    }

    /**
     * The inverse of {@link #encode}. Frames share their bytes with the body, and are not checked.
     *
     * @throws IllegalArgumentException if the body is not a bundle
     */
    public static Bundle decode(ByteBuffer body) {
        ByteBuffer in = body.slice();
        try {
            if (in.getShort() != MAGIC) {
                throw new IllegalArgumentException("not a bundle of this release");
            }
            List<Item> items = new ArrayList<>();
            Bundle bundle = new Bundle(in.getLong(), in.getLong(), in.getInt(), in.getInt(), readFlag(in), items);
            while (in.hasRemaining()) {
                items.add(readItem(in));
            }
            return bundle;
        } catch (BufferUnderflowException | FrameException e) {
            throw new IllegalArgumentException("a malformed bundle: " + e, e);
        }
    }

    private static boolean readFlag(ByteBuffer in) {
        byte flag = in.get();
        if (flag != 0 && flag != 1) {
            throw new IllegalArgumentException("a flag is 0 or 1, not " + flag);
        }
        return flag == 1;
    }

    private static Item readItem(ByteBuffer in) throws FrameException {
        byte type = in.get();
        return switch (type) {
            case 'F' -> new Frame(in.getLong(), in.getLong(), new ByteBuffer[] {take(in, FrameCodec.frameLength(in))});
            case 'R' -> new Resigned(in.getLong(), in.getLong());
            case 'A' -> new ResignedAck(in.getLong(), in.getLong());
            case 'N' -> new NotAMember(in.getLong(), in.getLong());
            case 'J' -> Applicant.read(take(in, in.getInt()));
            case 'C' -> {
                ByteBuffer content = take(in, in.getInt());
                byte[] batch = new byte[content.remaining()];
                content.get(batch);
                // A malformed entry would halt the catalog on every host.
                CatalogBatch.decode(batch);
                yield new CatalogRequest(batch);
            }
            default -> throw new IllegalArgumentException("an item of the unknown type " + type);
        };
    }

    private static ByteBuffer take(ByteBuffer in, int bytes) {
        if (bytes < 0 || bytes > in.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer part = in.slice(in.position(), bytes);
        in.position(in.position() + bytes);
        return part;
    }
}
