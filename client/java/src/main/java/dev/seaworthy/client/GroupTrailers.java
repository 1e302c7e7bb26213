package dev.seaworthy.client;

import io.grpc.Metadata;
import io.grpc.Status;
import org.jetbrains.annotations.ApiStatus;

/** The trailers of a failed call at a host of many groups. Public for the service, not for applications. */
@ApiStatus.Internal
public final class GroupTrailers {
    /** The node id of the host that answers. */
    public static final Metadata.Key<String> NODE = Metadata.Key.of("seaworthy-node", Metadata.ASCII_STRING_MARSHALLER);

    /** The node id of the host to ask next, if the one that answers can name one. */
    public static final Metadata.Key<String> LEADER =
            Metadata.Key.of("seaworthy-leader", Metadata.ASCII_STRING_MARSHALLER);

    private GroupTrailers() {}

    /** Notes which host is at the member's address, if the failure says so. */
    static void identify(MemberChannel member, Throwable failure) {
        long nodeId = nodeId(failure, NODE);
        if (nodeId != 0) {
            member.setNodeId(nodeId);
        }
    }

    /** The node id in a trailer of a failure; 0 if it is missing or malformed. */
    public static long nodeId(Throwable failure, Metadata.Key<String> key) {
        Metadata trailers = Status.trailersFromThrowable(failure);
        String text = trailers == null ? null : trailers.get(key);
        try {
            return text == null ? 0 : Long.parseLong(text);
        } catch (NumberFormatException malformed) {
            return 0;
        }
    }
}
