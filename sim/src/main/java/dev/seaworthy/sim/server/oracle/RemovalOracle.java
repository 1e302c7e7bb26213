package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.sim.event.Sentence;
import java.util.Arrays;

/**
 * Checks that a process reports the removal of its node only if that is true, and does report it once it has applied
 * the removal. In production, the process then exits. Not thread safe.
 */
public final class RemovalOracle {
    private static final long NEVER = Long.MAX_VALUE;

    private final ClusterFacts cluster;

    // By node.
    private final long[] addedIndex;
    private final long[] removedIndex;
    private final boolean[] wasEverRemoved;

    /** Whether its running process has had a state in which the node was a member. */
    private final boolean[] hasBeenMember;

    private final boolean[] hasReported;

    RemovalOracle(ClusterFacts cluster) {
        this.cluster = cluster;
        int size = cluster.scenario().nodes() + 1;
        addedIndex = new long[size];
        removedIndex = new long[size];
        wasEverRemoved = new boolean[size];
        hasBeenMember = new boolean[size];
        hasReported = new boolean[size];
        Arrays.fill(addedIndex, NEVER);
    }

    void committed(long index, Configuration configuration) {
        for (int node = 1; node < addedIndex.length; node++) {
            boolean isMember = MemberOracle.has(configuration.members(), node);
            if (isMember && removedIndex[node] != NEVER) {
                addedIndex[node] = index;
                removedIndex[node] = NEVER;
            } else if (!isMember && removedIndex[node] == NEVER) {
                removedIndex[node] = index;
                wasEverRemoved[node] = true;
            }
        }
    }

    /** The process of a node reports its removal. The operator may have added the node again since. */
    public void reported(int node) {
        hasReported[node] = true;
        if (MemberOracle.has(cluster.configuration().members(), node) && !wasEverRemoved[node]) {
            report(node, "REMOVAL_INVENTED", " reports its removal, but is still a member");
        }
    }

    /** Whether a node has been removed, and its process does not know that yet. */
    public boolean isUnaware(int node) {
        return wasEverRemoved[node] && removedIndex[node] != NEVER && !hasReported[node];
    }

    /** The core of a node has run. */
    void ran(int node) {
        long appliedIndex = cluster.appliedIndex(node);
        if (appliedIndex < removedIndex[node]) {
            hasBeenMember[node] |= appliedIndex >= Math.max(1, addedIndex[node]);
        } else if (hasBeenMember[node]
                && !hasReported[node]
                && !MemberOracle.has(cluster.configurationKnownTo(node).members(), node)) {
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
