package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Check;
import java.util.function.Predicate;

/**
 * Judges the failure of one of the operator's calls: a refusal must be true, and a host that must serve has no other.
 */
record AdminOracle(ClientNetwork network, int node, String name, long arrivedNanos) {

    /** Creates the oracle of a call that arrives now. */
    AdminOracle(ClientNetwork network, int node, String name) {
        this(network, node, name, network.world.now());
    }

    /**
     * @param groupId the group whose replica the call needs, besides that of the catalog
     * @param isTrue whether the message of a failure was true during the call
     */
    void check(GroupReply<?> reply, long groupId, Predicate<String> isTrue) {
        String excuse = network.cluster.excuse(GroupCatalog.GROUP_ID, node, arrivedNanos);
        boolean mustServe = network.world.judges(
                Check.CALL_SUCCEEDS, excuse == null ? network.cluster.excuse(groupId, node, arrivedNanos) : excuse);
        if (!(reply instanceof GroupReply.Failed<?> failed) || isTrue.test(failed.message())) {
            return;
        }
        boolean justified = switch (failed.failure()) {
            case EVENTS_UNAVAILABLE -> false;
            // ClientPort checks that the group was missing. The catalog never is.
            case NO_GROUP ->
                !failed.message()
                        .equals(new GroupOutcome.Refused(GroupCatalog.GROUP_ID, GroupOutcome.Cause.UNKNOWN_GROUP)
                                .sentence());
            case REFUSED -> false;
            case NOT_LEADER -> !mustServe || failed.redirectFrom(node) != 0;
            case OVERLOADED, UNAVAILABLE, UNKNOWN -> !mustServe;
        };
        if (!justified) {
            network.world.report(
                    ServedHosts.REPLY,
                    "UNJUSTIFIED",
                    Sentence.node(node),
                    " fails the call for '",
                    name,
                    "' without reason: ",
                    failed.message());
        }
    }
}
