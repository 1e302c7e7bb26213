package dev.seaworthy.engine.link;

import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;

/**
 * The chunks of snapshots and of forwarded results, and the blocks of checkpoints, that are queued, or that the peer
 * has not read yet.
 *
 * <p>Their senders take silence for loss, and repeat them with every heartbeat. On a link that needs more than a
 * heartbeat for a chunk, the next chunk would wait behind these copies, and so be copied even more often, until nearly
 * all that travels is copies. But a connection loses nothing, and the peer answers probes in order: a copy is useless
 * until the probe behind the original has been answered.
 */
final class ChunksInFlight {
    /** @param head the frame's first buffer, which has the checksum of all of it */
    record Key(long groupId, ByteBuffer head) {
        /** Null unless the frame is a chunk or a block. */
        static Key of(long groupId, ByteBuffer[] parts) {
            boolean isChunk = FrameCodec.isSnapshotChunk(parts[0]) || ExtensionMessage.BLOCK_REPLY.isTypeOf(parts);
            return isChunk ? new Key(groupId, parts[0].duplicate()) : null;
        }

        /** The same for a member, which also forwards results. Only a frame's size shows that it has a chunk of one. */
        static Key ofMember(ByteBuffer[] parts, boolean isLarge) {
            boolean isResult = isLarge && ServiceFrame.is(parts[0]) && !ServiceFrame.isForExtension(parts[0]);
            return isResult ? new Key(0, parts[0].duplicate()) : of(0, parts);
        }
    }

    private record Written(Key key, long probe) {}

    private final Set<Key> keys =
            new TreeSet<>(Comparator.comparingLong(Key::groupId).thenComparing(Key::head));
    private final ArrayDeque<Written> written = new ArrayDeque<>();
    private long probes;

    /** Returns false for a copy. */
    boolean add(Key key) {
        return keys.add(key);
    }

    void onDropped(Key key) {
        keys.remove(key);
    }

    void onWritten(Key key) {
        written.add(new Written(key, probes + 1));
    }

    boolean needsProbe() {
        return !written.isEmpty() && written.getLast().probe() > probes;
    }

    long onProbeSent() {
        return ++probes;
    }

    void onProbesAnswered(long total) {
        while (!written.isEmpty() && written.element().probe() <= total) {
            keys.remove(written.remove().key());
        }
    }

    void clear() {
        keys.clear();
        written.clear();
        probes = 0;
    }
}
