package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.oracle.ghost.GhostState;

/**
 * Checks that no node sends messages as another member: neither as a member of another node nor, after its disk was
 * replaced, as the member it was with the old disk. The new disk does not hold what the old member promised.
 */
record IdentityOracle(GhostState ghost) {
    static final String IDENTITY = "Identity";

    /** The machine starts as the member that its disk names. */
    void started(int node) {
        Member onDisk = ghost.disks().member(node);
        Member expected = ghost.roster().memberOn(node);
        if (expected == null) {
            ghost.roster().assign(node, onDisk);
        } else if (!expected.equals(onDisk)) {
            ghost.report(IDENTITY, "STARTS_AS_ANOTHER", node(node), " starts as ", onDisk, ", but it is ", expected);
        }
    }

    /** The machine loses its disk, and with it its identity. */
    void wiped(int node, Member fresh) {
        ghost.roster().assign(node, fresh);
    }

    /** The node sends a message. */
    void onSend(int node, Message message) {
        if (!message.from().equals(ghost.roster().memberOn(node))) {
            ghost.report(
                    IDENTITY,
                    "SENDS_AS_ANOTHER",
                    node(node),
                    ", which is ",
                    ghost.roster().memberOn(node),
                    ", sends a ",
                    message.getClass().getSimpleName(),
                    " of ",
                    term(message.term()),
                    " as ",
                    message.from());
        }
    }
}
