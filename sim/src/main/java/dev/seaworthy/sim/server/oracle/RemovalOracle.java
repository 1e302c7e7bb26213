package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.sim.event.Sentence;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * Checks that a process reports the removal of its node only if that is true, and does report it once it has applied
 * the removal or can reach a member. In production, the process then exits.
 *
 * <p>The scenario's actions change the configuration past the servers, which no user can do. If they remove a node that
 * has no name yet, only a process that has seen itself as a member can know. Not thread safe.
 */
public final class RemovalOracle {
    private static final long NEVER = Long.MAX_VALUE;

    private final ClusterFacts cluster;
    private final CommittedLog log;

    // By node.
    private final long[] addedIndex;
    private final long[] removedIndex;
    private final long[] firstRemovedIndex;

    /** Whether a server has asked for its removal, or it has had a name before its removal. */
    private final boolean[] isKnownToServers;

    /** Whether its running process has had a state in which the node was a member. */
    private final boolean[] hasBeenMember;

    private final boolean[] hasReported;

    /** They wait until some node has applied all that was committed, because only then are the configurations known. */
    private final ArrayDeque<Report> unjudged = new ArrayDeque<>();

    private record Report(int node, long committedIndex) {}

    RemovalOracle(ClusterFacts cluster, CommittedLog log) {
        this.cluster = cluster;
        this.log = log;
        int size = cluster.scenario().nodes() + 1;
        addedIndex = new long[size];
        removedIndex = new long[size];
        firstRemovedIndex = new long[size];
        isKnownToServers = new boolean[size];
        hasBeenMember = new boolean[size];
        hasReported = new boolean[size];
        Arrays.fill(addedIndex, NEVER);
        Arrays.fill(firstRemovedIndex, NEVER);
    }

    void committed(long index, Configuration configuration) {
        for (int node = 1; node < addedIndex.length; node++) {
            boolean isMember = MemberOracle.has(configuration.members(), node);
            if (isMember && removedIndex[node] != NEVER) {
                addedIndex[node] = index;
                removedIndex[node] = NEVER;
            } else if (!isMember && removedIndex[node] == NEVER) {
                removedIndex[node] = index;
                firstRemovedIndex[node] = Math.min(firstRemovedIndex[node], index);
                MemberRecord record = log.latest().members().of(node);
                isKnownToServers[node] |= record != null && !record.name().isEmpty();
            }
        }
    }

    /** A server asks its replica for a change. */
    public void asked(MembershipChange change) {
        for (int node = 1; node < addedIndex.length; node++) {
            isKnownToServers[node] |= addedIndex[node] <= change.expectedIndex()
                    && removedIndex[node] == NEVER
                    && !MemberOracle.has(change.target().members(), node);
        }
    }

    /** The process of a node reports its removal. The operator may have added the node again since. */
    public void reported(int node) {
        hasReported[node] = true;
        unjudged.add(new Report(node, cluster.committedIndex()));
    }

    /** Whether a node is no member, and its process keeps running. */
    public boolean isOutsider(int node) {
        return removedIndex[node] != NEVER && !hasReported[node];
    }

    /** Whether a node has been removed, and the members have yet to notify its process. */
    public boolean awaitsNotice(int node) {
        return isOutsider(node) && isKnownToServers[node];
    }

    /** A node that {@link #awaitsNotice} has been connected to every member of a cluster at rest for long. */
    public void noticeOverdue(int node) {
        report(node, "REMOVAL_UNNOTICED", " was removed and reaches the members, but keeps running");
    }

    /** The core of a node has run. */
    void ran(int node) {
        long appliedIndex = cluster.appliedIndex(node);
        while (!unjudged.isEmpty() && unjudged.peek().committedIndex() <= appliedIndex) {
            Report claim = unjudged.remove();
            if (firstRemovedIndex[claim.node()] > claim.committedIndex()) {
                report(claim.node(), "REMOVAL_INVENTED", " has reported its removal, but had not been removed");
            }
        }
        if (appliedIndex < removedIndex[node]) {
            hasBeenMember[node] |= appliedIndex >= Math.max(1, addedIndex[node]);
        } else if ((hasBeenMember[node] || isKnownToServers[node])
                && !hasReported[node]
                && !MemberOracle.has(
                        cluster.replica(node).core().configuration().members(), node)) {
            report(node, "REMOVAL_IGNORED", " has applied its removal, but keeps serving");
        }
    }

    void processEnded(int node) {
        hasBeenMember[node] = false;
        hasReported[node] = false;
    }

    private void report(int node, String code, String what) {
        cluster.report(MemberOracle.MEMBER_REQUESTS, code, Sentence.node(node), what);
    }
}
