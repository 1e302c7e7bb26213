package dev.seaworthy.sim.oracle.conformance;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.List;

/**
 * Checks that one leader makes progress while it and a majority are healthy: every lagging member advances, the leader
 * commits what it has appended, and a member that has applied everything has no outcome pending. A leader also keeps
 * its leadership however slow the disks are, if all are equally slow. The
 * {@link dev.seaworthy.sim.oracle.LivenessOracle} checks only at the end, when the next leader or a client's retry may
 * have masked a stall.
 *
 * <p>Times are virtual nanoseconds. Not thread safe.
 */
public final class CalmOracle {
    static final String PROGRESS = "Progress";

    /** How long nothing may happen on a perfect network, in longest election timeouts. */
    private static final int STALL_TIMEOUTS = 3;

    /** How many delays and syncs in a row are allowed for on top of that: a probe for each of several terms. */
    private static final int STALL_DELAYS = 16;
    /** In a fast cluster, so many messages and syncs in a row fit into the shortest election timeout. */
    private static final int FAST_STEPS = 30;

    /**
     * How far a member has come.
     *
     * @param chunks how many chunks of snapshots it has taken
     * @param pendingSinceNanos when it got the oldest request without an outcome; {@link Long#MAX_VALUE} if there is
     *     none
     */
    public record NodeProgress(
            int node, long appliedIndex, EntryId last, long chunks, boolean recovering, long pendingSinceNanos) {
        private boolean isAsFarAs(NodeProgress other) {
            return other != null
                    && appliedIndex == other.appliedIndex
                    && last.equals(other.last)
                    && chunks == other.chunks;
        }
    }

    private final ViolationSink sink;
    private final long stallLimitNanos;
    /** Whether no message is lost, and confirming a read takes a small part of its timeout. */
    private final boolean isFast;

    /** By node: its standing at the last look if it was behind then, and since when it has not moved. */
    private NodeProgress[] behind;

    private final long[] movedNanos;
    private long term;
    private long calmSinceNanos;

    /** Creates the oracle of one run. */
    public CalmOracle(Scenario scenario, ViolationSink sink) {
        this(scenario.nodes(), stallLimitNanos(scenario), isFast(scenario), sink);
    }

    /**
     * Creates the oracle of a group on a network without loss.
     *
     * @param delayNanos the longest time that a message and a sync take together
     */
    public CalmOracle(int nodes, Limits limits, long delayNanos, ViolationSink sink) {
        this(nodes, stallLimitNanos(limits, 0, delayNanos), false, sink);
    }

    private CalmOracle(int nodes, long stallLimitNanos, boolean isFast, ViolationSink sink) {
        this.sink = sink;
        this.stallLimitNanos = stallLimitNanos;
        this.isFast = isFast;
        behind = new NodeProgress[nodes + 1];
        movedNanos = new long[nodes + 1];
    }

    private static long stallLimitNanos(Scenario scenario) {
        NetworkSpec network = scenario.network();
        DiskSpec disk = scenario.disk();
        long delayNanos = network.delayMinNanos()
                + network.delayMeanNanos()
                + (network.tailPpm() > 0 ? network.tailNanos() : 0)
                + disk.syncMinNanos()
                + disk.syncMeanNanos()
                + disk.readMeanNanos();
        return stallLimitNanos(scenario.limits(), network.lossPpm(), delayNanos);
    }

    private static long stallLimitNanos(Limits limits, long lossPpm, long delayNanos) {
        // Two more timeouts for each per cent of the messages that is lost.
        long timeouts = STALL_TIMEOUTS + (lossPpm + 4_999L) / 5_000;
        return timeouts * limits.electionTimeoutMaxNanos() + STALL_DELAYS * delayNanos;
    }

    private static boolean isFast(Scenario scenario) {
        NetworkSpec network = scenario.network();
        DiskSpec disk = scenario.disk();
        long stepNanos =
                network.delayMinNanos() + network.delayMeanNanos() + disk.syncMinNanos() + disk.syncMeanNanos();
        return network.hasNoNoise()
                && FAST_STEPS * stepNanos < scenario.limits().electionTimeoutMinNanos();
    }

    /** Nothing can be expected of the time since the last look: a fault was at work, or there is no leader. */
    public void onDisturbed() {
        term = 0;
    }

    /**
     * Looks at the healthy members.
     *
     * @param followers the other healthy members of the leader's configuration
     */
    public void check(long nowNanos, long leaderTerm, NodeProgress leader, List<NodeProgress> followers) {
        if (term != leaderTerm) {
            term = leaderTerm;
            calmSinceNanos = nowNanos;
            Arrays.fill(behind, null);
        }
        NodeProgress[] before = behind;
        behind = new NodeProgress[before.length];
        boolean awaited = false;
        for (NodeProgress member : followers) {
            awaited |= member.last().index() <= leader.appliedIndex()
                    || member.last().term() < term
                    || member.recovering();
            if (member.appliedIndex() < leader.appliedIndex()
                    || !member.last().equals(leader.last())
                    || member.recovering()) {
                expectMove(nowNanos, member, member.isAsFarAs(before[member.node()]), "FOLLOWER_STUCK");
            } else {
                expectNoDebt(nowNanos, member);
            }
        }
        if (leader.appliedIndex() < leader.last().index() && !awaited) {
            NodeProgress was = before[leader.node()];
            expectMove(nowNanos, leader, was != null && was.appliedIndex() == leader.appliedIndex(), "LEADER_STUCK");
        }
        expectNoDebt(nowNanos, leader);
    }

    /** A member that had all entries which a read needs has let the read time out. */
    public void readTimedOut(int node, long leaderTerm, long askedNanos) {
        if (term == leaderTerm && calmSinceNanos <= askedNanos && isFast) {
            sink.report(
                    PROGRESS,
                    "NEEDLESS_TIMEOUT",
                    Sentence.node(node),
                    " lets a read time out, although it is up to date, no message is lost and a majority is healthy");
        }
    }

    /** A leader has stepped down because of its disk, although no fault has affected any disk since its election. */
    public void steppedDownForItsDisk(int node) {
        sink.report(
                PROGRESS,
                "NEEDLESS_STEP_DOWN",
                Sentence.node(node),
                " steps down because its disk is slow, although all disks are equally slow and no fault is active");
    }

    private void expectMove(long nowNanos, NodeProgress member, boolean stands, String code) {
        behind[member.node()] = member;
        if (!stands) {
            movedNanos[member.node()] = nowNanos;
        } else if (nowNanos - movedNanos[member.node()] > stallLimitNanos) {
            sink.report(
                    PROGRESS,
                    code,
                    Sentence.node(member.node()),
                    " has not got beyond ",
                    index(member.appliedIndex()),
                    " for ",
                    (nowNanos - movedNanos[member.node()]) / 1_000_000,
                    " ms of ",
                    term(term),
                    ", although it and a majority are healthy");
        }
    }

    private void expectNoDebt(long nowNanos, NodeProgress member) {
        long sinceNanos = Math.max(calmSinceNanos, member.pendingSinceNanos());
        if (member.appliedIndex() == member.last().index() && nowNanos - sinceNanos > stallLimitNanos) {
            sink.report(
                    PROGRESS,
                    "OUTCOME_OWED",
                    Sentence.node(member.node()),
                    " has applied its whole log, but has owed the outcome of a request for ",
                    (nowNanos - sinceNanos) / 1_000_000,
                    " ms in which a majority was healthy");
        }
    }
}
