package dev.seaworthy.sim.member;

import dev.seaworthy.sim.client.ClientReply;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.world.World;

/**
 * Checks that a request that goes straight to a replica, or to a user's server, succeeds in time at a member that must
 * serve.
 */
final class RequestOracle {
    private static final FailureSignature NOT_SERVED = new FailureSignature(Obligation.AVAILABILITY, "NOT_SERVED");

    private final World world;
    private final MemberCluster cluster;
    private final SimNode node;
    private final ClientRequest request;
    private final long arrivedNanos;
    private final boolean meetsLimit;

    /** Creates the oracle of a request that arrives now. */
    RequestOracle(MemberCluster cluster, SimNode node, ClientRequest request) {
        this.cluster = cluster;
        world = cluster.world;
        this.node = node;
        this.request = request;
        arrivedNanos = world.now();

        meetsLimit = isAtLimit();
    }

    void onReply(ClientReply reply) {
        boolean redirected = reply.kind() == ClientReply.Kind.REFUSED
                && request.kind() == ClientRequest.Kind.PROPOSAL
                && !node.isLeader()
                && reply.leaderHint() == cluster.oracles.leader();
        long tookNanos = world.now() - arrivedNanos;
        boolean served = (redirected || reply.kind() == ClientReply.Kind.ANSWERED) && tookNanos <= boundNanos();
        if (world.judges(Check.CALL_SUCCEEDS, excuse(), "a replica") && !served && cluster.judgesCause(NOT_SERVED)) {
            world.report(
                    NOT_SERVED,
                    "c" + request.client() + "." + request.operation() + " has ended at ",
                    Sentence.node(node.id),
                    " after " + tookNanos / 1_000_000 + " ms, although a majority is healthy: ",
                    reply.describe());
        }
    }

    private String excuse() {
        String ofCluster = cluster.service.excuseOfCall(node.id, arrivedNanos);
        ServerSpec server = world.scenario().server();
        if (ofCluster != null) {
            return ofCluster;
        } else if (request.kind() == ClientRequest.Kind.PROPOSAL && lastFullNanos() >= arrivedNanos
                || meetsLimit
                || isAtLimit()) {
            return "a queue or a budget is exhausted";
        } else if (request.kind() == ClientRequest.Kind.READ && world.network().hasStalled(arrivedNanos)) {
            return "a delayed message holds up a link";
        }
        // A replica doubles its read timeout only after that has proved too short.
        long ofReplicaNanos =
                request.kind() == ClientRequest.Kind.READ && world.scenario().progressUnitNanos() > world.timeoutNanos()
                        ? world.timeoutNanos()
                        : Long.MAX_VALUE;
        return (server == null ? ofReplicaNanos : server.limits().calls().timeoutNanos()) < boundNanos()
                ? "its timeout is below the bound"
                : null;
    }

    private long lastFullNanos() {
        return Math.max(
                cluster.logLoad.fullNanos(),
                cluster.application == null ? Long.MIN_VALUE : cluster.application.overloadedNanos);
    }

    private boolean isAtLimit() {
        ServerSpec server = world.scenario().server();
        if (server == null && !node.hasDatabase()) {
            return false;
        }
        int open = world.outcomes().pendingRequests(node.id) + 1;
        return node.hasDatabase() && open > cluster.application.durableLimits.waitingQueriesMax()
                || server != null && open > server.limits().calls().waitingMax();
    }

    /** Before the first command of a version, a server waits a while to hear what each member supports. */
    private long boundNanos() {
        ServerSpec server = world.scenario().server();
        return cluster.service.callNanos() + (server == null ? 0 : server.firstUseNanos());
    }
}
