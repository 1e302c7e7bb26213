package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps a surviving replica from forming a quorum with lost hosts while its group is recovered. Immutable, and not part
 * of the supported API.
 *
 * @param version the {@link GroupPlacement#version} that the recovery replaces; 0 for the catalog
 * @param lostHosts the hosts with which the replica exchanges no frames
 */
@ApiStatus.Internal
public record RecoveryFence(long version, List<Member> lostHosts) {
    private static final int HOST_BYTES = 2 * Long.BYTES;

    public RecoveryFence {
        lostHosts = List.copyOf(lostHosts);
    }

    /** Big-endian: the version, then the node id and the disk id of each host. */
    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + HOST_BYTES * lostHosts.size());
        out.putLong(version);
        lostHosts.forEach(host -> out.putLong(host.nodeId()).putLong(host.diskId()));
        return out.array();
    }

    /** The inverse of {@link #encode}. */
    public static RecoveryFence decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long version = in.getLong();
        List<Member> lostHosts = new ArrayList<>();
        while (in.remaining() >= HOST_BYTES) {
            lostHosts.add(new Member(in.getLong(), in.getLong()));
        }
        return new RecoveryFence(version, lostHosts);
    }
}
