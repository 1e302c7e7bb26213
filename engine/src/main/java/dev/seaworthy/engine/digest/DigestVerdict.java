package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/**
 * What a leader sends a member.
 *
 * @param sequence grows with every verdict of the term
 * @param process the receiver's process that the two indexes are about
 * @param receivedIndex the end of its last window that has arrived
 * @param verifiedIndex the last index at which a majority has its state
 * @param findings those about all members
 */
record DigestVerdict(long sequence, long process, long receivedIndex, long verifiedIndex, List<Finding> findings)
        implements Encodable {
    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(sequence);
        out.writeLong(process);
        out.writeLong(receivedIndex);
        out.writeLong(verifiedIndex);
        Fields.writeList(out, findings);
    }

    static DigestVerdict read(DataInputStream in) throws IOException {
        return new DigestVerdict(
                in.readLong(), in.readLong(), in.readLong(), in.readLong(), Fields.readList(in, Finding::read));
    }
}
