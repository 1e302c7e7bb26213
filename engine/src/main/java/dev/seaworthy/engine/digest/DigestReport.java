package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * What a member sends its leader.
 *
 * @param process the sender's {@linkplain dev.seaworthy.engine.host.ExtensionHost#processId process}
 * @param version see {@link DigestSource#version}
 * @param restoredIndex the last entry that this process has not applied itself, but taken from a snapshot
 * @param windows in ascending order
 */
record DigestReport(long process, long version, DivergencePolicy policy, long restoredIndex, List<DigestWindow> windows)
        implements Encodable {
    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(process);
        out.writeLong(version);
        Fields.writeEnum(out, policy, DivergencePolicy.values());
        out.writeLong(restoredIndex);
        Fields.writeList(out, windows);
    }

    static DigestReport read(DataInputStream in) throws IOException {
        return new DigestReport(
                in.readLong(),
                in.readLong(),
                Fields.readEnum(in, DivergencePolicy.values()),
                in.readLong(),
                Fields.readList(in, DigestWindow::read));
    }
}
