package dev.seaworthy.engine.catalog;

import dev.seaworthy.engine.core.Member;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a host says about itself. Immutable.
 *
 * @param clientAddress empty until the host has registered, which is after it was added
 * @param zone the hosts that may fail together have the same one; empty if it has none
 */
@ApiStatus.Internal
public record HostRecord(Member host, String peerAddress, String clientAddress, String zone) {
    /** Whether the host itself has written it, so that its zone is known. */
    public boolean isRegistered() {
        return !clientAddress.isEmpty();
    }

    void writeTo(DataOutputStream out) throws IOException {
        MemberCodec.write(out, host);
        out.writeUTF(peerAddress);
        out.writeUTF(clientAddress);
        out.writeUTF(zone);
    }

    static HostRecord read(DataInputStream in) throws IOException {
        return new HostRecord(MemberCodec.read(in), in.readUTF(), in.readUTF(), in.readUTF());
    }
}
