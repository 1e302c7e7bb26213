package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * By how much the state of a group may still grow. The numbers are negative beyond a limit.
 *
 * @param nodeId the node that has the least heap left
 * @param bytes what is left of the {@link StateBudget}
 * @param reserveBytes the same together with its reserve
 * @param outboxBytes what is left of the share of the outboxes
 * @param isDiskLow whether more data would soon make the log refuse deletions, too
 */
public record Headroom(long nodeId, long bytes, long reserveBytes, long outboxBytes, boolean isDiskLow)
        implements Encodable {
    public static final Headroom UNLIMITED = new Headroom(0, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, false);

    /** Whether any limit is reached. */
    public boolean isExhausted() {
        return bytes <= 0 || outboxBytes <= 0 || isDiskLow;
    }

    /** The heap that both have left, with the given condition of the disks. */
    public Headroom min(Headroom other, boolean areDisksLow) {
        return new Headroom(
                other.bytes < bytes ? other.nodeId : nodeId,
                Math.min(bytes, other.bytes),
                Math.min(reserveBytes, other.reserveBytes),
                Math.min(outboxBytes, other.outboxBytes),
                areDisksLow);
    }

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(bytes);
        out.writeLong(reserveBytes);
        out.writeLong(outboxBytes);
        out.writeBoolean(isDiskLow);
    }

    /** Reads what a node has written with {@link #writeTo}. */
    public static Headroom read(long nodeId, DataInputStream in) throws IOException {
        return new Headroom(nodeId, in.readLong(), in.readLong(), in.readLong(), in.readBoolean());
    }
}
