package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.session.StateDigest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * What one replica has computed for consecutive entries.
 *
 * @param firstIndex {@code lastIndex + 1} if no results are known
 * @param results the digest of their results, timers and events
 * @param state the digest of the state after {@code lastIndex}; null if there is none
 */
record DigestWindow(long firstIndex, long lastIndex, long results, StateDigest state) implements Encodable {
    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(firstIndex);
        out.writeLong(lastIndex);
        out.writeLong(results);
        out.writeBoolean(state != null);
        if (state != null) {
            out.writeLong(state.high());
            out.writeLong(state.low());
        }
    }

    static DigestWindow read(DataInputStream in) throws IOException {
        return new DigestWindow(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readBoolean() ? new StateDigest(in.readLong(), in.readLong()) : null);
    }
}
