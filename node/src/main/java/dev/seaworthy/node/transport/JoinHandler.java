package dev.seaworthy.node.transport;

import java.util.List;
import java.util.function.Consumer;

/** Answers the nodes without data that ask to join on the peer port. Internal to the node. */
@FunctionalInterface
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
}
