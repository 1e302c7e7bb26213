package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.kv.KvReply;
import dev.seaworthy.server.ServerUsage;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks throughout a run that a process holds memory only for calls that still need it, and within its budget. Not
 * thread safe.
 */
final class LeakOracle {
    /** A batch of renewals and the one that it has given up on, a member's record, and a token. */
    private static final int OWN_REQUESTS_MAX = 4;

    private final ClusterFacts cluster;
    private final int node;

    /** The calls whose responses hold memory until their clients close them. */
    private final List<CallRecord<?>> responding = new ArrayList<>();

    /** Since when it has had more; {@link Long#MAX_VALUE} if it has not. */
    private long busyNanos = Long.MAX_VALUE;

    LeakOracle(ClusterFacts cluster, int node) {
        this.cluster = cluster;
        this.node = node;
    }

    /** @param reserved whether the core says that the response holds memory */
    void ended(CallRecord<?> call, boolean reserved) {
        if (reserved) {
            responding.add(call);
        } else if (!call.cancelled
                && call.done() != null
                && bytesOf(call) > cluster.spec().limits().responses().freeBytes()) {
            call.report(AdmissionOracle.ADMISSION, "RESPONSE_NOT_COUNTED", "has a response outside the budget");
        }
    }

    /** At least so many. */
    private static long bytesOf(CallRecord<?> call) {
        Object value = call.done().value();
        if (call.request() instanceof LeaseRequest.ListLeases) {
            return (long) Long.BYTES * ((List<?>) value).size();
        }
        return value instanceof KvReply reply ? reply.footprint() : value instanceof byte[] answer ? answer.length : 0;
    }

    /** The core has run, and these calls have no outcome. */
    void check(ServerUsage usage, List<CallRecord<?>> open) {
        responding.removeIf(call -> call.cancelled);
        ServerLimits limits = cluster.spec().limits();
        int unary = 0;
        int locks = 0;
        for (CallRecord<?> call : open) {
            unary += call.request() instanceof OpenStream ? 0 : 1;
            locks += call.request() instanceof LockRequest ? 1 : 0;
        }
        busyNanos = usage.scopes() > open.size() + unary + OWN_REQUESTS_MAX
                ? Math.min(busyNanos, cluster.now())
                : Long.MAX_VALUE;
        boolean leaks = usage.lockWaiters() > locks
                || usage.jobs()
                        > unary
                                + limits.responses().queriesMax()
                                + limits.users().hashingMax()
                || usage.forwarded() + usage.unapplied() > usage.scopes()
                || unary == 0
                        && responding.isEmpty()
                        && (usage.responseBytes() + usage.admittedBytes() > 0
                                || usage.backups() > 0 && !cluster.spec().hasDurableApplication())
                || cluster.now() - Math.max(busyNanos, cluster.service().servingSinceNanos(node))
                        > limits.calls().timeoutNanos() + TimeBound.BACKGROUND.nanos(cluster.scenario());
        if (leaks) {
            cluster.report(
                    "Idle",
                    "LEAK",
                    Sentence.node(node),
                    " has " + open.size() + " open calls and " + responding.size() + " responses, but holds ",
                    usage);
        }
    }
}
