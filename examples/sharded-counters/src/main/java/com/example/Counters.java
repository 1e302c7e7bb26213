package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.SortedTree;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

/** The counters of one shard. A command increments the counter that it names; a query reads it. */
public final class Counters implements StateMachine {
    private static final int KEY_BYTES_MAX = 256;

    /** Immutable, so a snapshot needs no copy. All shards of a host share one thread, which a copy would delay. */
    private SortedTree<String, Long> values = SortedTree.empty(String::compareTo);

    @Override
    public byte[] apply(long index, long timeNanos, byte[] key) {
        // An exception would halt every replica of the shard.
        if (key.length <= KEY_BYTES_MAX) {
            values = values.with(new String(key, UTF_8), valueOf(key) + 1);
        }
        return query(key);
    }

    @Override
    public byte[] query(byte[] key) {
        return Long.toString(valueOf(key)).getBytes(UTF_8);
    }

    private long valueOf(byte[] key) {
        Long value = values.get(new String(key, UTF_8));
        return value == null ? 0 : value;
    }

    @Override
    public SnapshotView snapshot() {
        SortedTree<String, Long> captured = values;
        return stream -> {
            DataOutputStream out = new DataOutputStream(stream);
            out.writeLong(captured.size());
            for (var counter : captured) {
                out.writeUTF(counter.key());
                out.writeLong(counter.value());
            }
        };
    }

    @Override
    public void restore(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(stream);
        SortedTree<String, Long> restored = SortedTree.empty(String::compareTo);
        for (long left = in.readLong(); left > 0; left--) {
            restored = restored.with(in.readUTF(), in.readLong());
        }
        values = restored;
    }
}
