package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.scenario.FaultKind;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records when the state machines of the leader and of a quorum were stalled together. Calls that require a leader
 * outlast such a stall, up to a limit. Times are virtual nanoseconds. Not thread safe.
 */
final class SharedStalls {
    /** The limit, in grace periods. */
    static final int PERIODS_MAX = 10;

    private final ClusterFacts cluster;
    private final long graceNanos;

    /** By member, the end of its last run with a stalled state machine. */
    private final Map<Member, Long> stalledNanos = new TreeMap<>();

    /** By member, since when it has been so in every run. */
    private final Map<Member, Long> stalledSinceNanos = new TreeMap<>();

    /** When the stall was last shared, and since when it had been so, apart from short elections. */
    private long sharedNanos = Long.MIN_VALUE;

    private long sharedSinceNanos;

    SharedStalls(ClusterFacts cluster) {
        this.cluster = cluster;
        graceNanos = cluster.spec().limits().calls().leaderGraceNanos();
    }

    /** A process has run. */
    void ran(int node) {
        Replica replica = cluster.replica(node);
        RaftCore core = replica.core();
        if (!replica.isStalled() || replica.appliedIndex() >= core.commitIndex()) {
            stalledSinceNanos.remove(core.self());
            return;
        }
        long now = cluster.now();
        stalledNanos.put(core.self(), now);
        stalledSinceNanos.putIfAbsent(core.self(), now);
        if (core.leaderId() == node
                && core.configuration()
                        .isQuorum(it -> stalledNanos.getOrDefault(it, Long.MIN_VALUE) >= knownSinceNanos(now))) {
            sharedSinceNanos = isShared() ? sharedSinceNanos : now;
            sharedNanos = now;
        }
    }

    private boolean isShared() {
        return sharedNanos >= cluster.now() - graceNanos / 4;
    }

    /** The time of the oldest facts that a member may act on now. Only faults and noise delay messages for long. */
    private long knownSinceNanos(long now) {
        return now - (isCalm() ? 2 * graceNanos : PERIODS_MAX * graceNanos);
    }

    private boolean isCalm() {
        long sinceNanos = Math.max(0, cluster.now() - 3 * graceNanos);
        return cluster.service().isStrict()
                && Stream.of(FaultKind.values())
                        .allMatch(it -> it == FaultKind.STALL_DATABASE
                                || it == FaultKind.SLOW_DATABASE
                                || cluster.faults().lastActiveNanos(it) < sinceNanos);
    }

    /** Whether a member's own state machine has been stalled since this time, and it may take the stall for shared. */
    boolean mayKeepCalls(int node, long sinceNanos) {
        return sharedNanos >= knownSinceNanos(cluster.now())
                && stalledNanos.getOrDefault(cluster.member(node), Long.MIN_VALUE) >= sinceNanos;
    }

    /** Whether all members are stalled, and have had the time to learn that from a leader. */
    boolean mustKeepCalls(int node) {
        long knownNanos = cluster.now() - 3 * graceNanos / 4;
        return isShared()
                && sharedSinceNanos <= knownNanos
                && cluster.isMember(node)
                && isCalm()
                && cluster.replica(node).core().configuration().members().stream()
                        .allMatch(it -> stalledSinceNanos.getOrDefault(it, Long.MAX_VALUE) <= knownNanos
                                && cluster.service().runs(it)
                                && !cluster.isStopping((int) it.nodeId()));
    }
}
