package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Handles the nodes on the peer port that ask to join, or may have been removed. Internal to the node. */
@FunctionalInterface
@ApiStatus.Internal
public interface JoinHandler {
    /** Admits no node. */
    JoinHandler NONE = (address, diskId, certifiedNodeIds, reply) -> reply.accept(new JoinReply.Failed("not served"));

    /**
     * Called on the transport's thread; must not block.
     *
     * @param address the caller's peer address
     * @param certifiedNodeIds the only node ids that the caller's certificate allows; empty if it allows all
     * @param reply to be called once, from any thread
     */
    void onJoin(HostPort address, long diskId, List<Long> certifiedNodeIds, Consumer<JoinReply> reply);

    /** Called every second for each node with a connection to this one, on the transport's thread; must not block. */
    default void onConnected(Member peer) {}
}
