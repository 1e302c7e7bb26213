package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.InitialMembersDigest;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a node knows of the members that its cluster began with, and what follows if another node knows better. Nodes
 * with different founders refuse each other: each side could have decided without the other.
 */
@ApiStatus.Internal
public interface Founding {
    /** The founders are unknown, and no peer is refused because of them. */
    Founding UNKNOWN = new Founding() {};

    /**
     * The {@linkplain InitialMembersDigest digest} of the founders, or {@link InitialMembersDigest#UNKNOWN}. May be
     * called from any thread.
     */
    default long digest() {
        return InitialMembersDigest.UNKNOWN;
    }

    /** Whether this node leads its cluster. May be called from any thread. */
    default boolean leads() {
        return false;
    }

    /** Keeps the digest of the leader that this node follows. May block. */
    default void learn(long digest) {}

    /**
     * A leader with other founders counts this node among its members. A majority of them has elected that leader, so
     * two clusters decide at the same time. Called on the transport's thread; must not block.
     */
    default void contradicted(String evidence) {}

    /** Two processes run as this other member. Called on the transport's thread; must not block. */
    default void onClone(Member member) {}
}
