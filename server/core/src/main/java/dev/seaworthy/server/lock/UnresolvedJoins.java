package dev.seaworthy.server.lock;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.server.state.ServedStore;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds the writes that join a queue in the log, so that a call learns of its entry even if the write's outcome is lost
 * in a failover. The entry itself does not tell: it may be that of the client's next call, which holds the lock.
 */
public final class UnresolvedJoins implements ServedStore.Listener {
    /** Beyond so many, the oldest write is forgotten. One that was never executed would otherwise stay for good. */
    private static final int JOINS_MAX = 16_384;

    /** The same for the size of the commands, because a listener keeps the name of its lock. */
    private static final long BYTES_MAX = 16L << 20;

    /** Stands for a command, which can be large. */
    record Fingerprint(int length, StateDigest digest) {
        static Fingerprint of(byte[] command) {
            return new Fingerprint(command.length, StateDigest.of(new Digest().add(command)));
        }
    }

    private final Map<Fingerprint, Consumer<KvReply>> listeners = new LinkedHashMap<>();

    /** The number of awaited commands of each length, so that few others are hashed. */
    private final Map<Integer, Integer> lengths = new TreeMap<>();

    private long bytes;

    /** Calls a listener while this member applies the command, which must be unique. */
    Fingerprint await(byte[] command, Consumer<KvReply> listener) {
        Fingerprint join = Fingerprint.of(command);
        listeners.put(join, listener);
        lengths.merge(join.length(), 1, Integer::sum);
        bytes += join.length();
        while (listeners.size() > JOINS_MAX || bytes > BYTES_MAX) {
            forget(listeners.keySet().iterator().next());
        }
        return join;
    }

    void forget(Fingerprint join) {
        if (listeners.remove(join) != null) {
            bytes -= join.length();
            lengths.computeIfPresent(join.length(), (length, count) -> count == 1 ? null : count - 1);
        }
    }

    @Override
    public void onApplied(byte[] command, byte[] result) {
        if (lengths.isEmpty() || !lengths.containsKey(command.length)) {
            return;
        }
        Fingerprint applied = Fingerprint.of(command);
        Consumer<KvReply> listener = listeners.get(applied);
        if (listener != null) {
            forget(applied);
            listener.accept(KvCodec.decodeReply(result));
        }
    }

    /** The writes may also come after the snapshot. */
    @Override
    public void onRestored() {}
}
