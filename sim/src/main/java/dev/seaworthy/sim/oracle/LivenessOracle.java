package dev.seaworthy.sim.oracle;

import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.Optional;

/**
 * Checks that after the heal the cluster comes to rest in bounded time: there is a leader, every client and the
 * operator get their answers, no replica owes anyone an outcome, all members of the committed configuration reach the
 * same state and have recovered what they had lost, their logs are no longer than snapshots allow, and none keeps a
 * snapshot that is no longer needed. Nothing is expected of machines that are spare or were removed.
 *
 * <p>The bounds are finite, but far above what a healthy cluster needs, so that bad luck alone does not break them:
 *
 * <ul>
 *   <li>A leader within {@link TimeBound#ELECTION}. One timeout starts the first campaign, a second one may pass while
 *       followers still trust a leader that is gone, and each split vote, which happens in fewer than half of all
 *       rounds, costs another. The rest allows for restarts and clock drift.
 *   <li>An answer within {@link TimeBound#ANSWER}, plus {@link #ANSWER_WITHIN_RETRIES} retries per node: the leader may
 *       be found and lost again before it is stable, and a client may first wait for every node that is not the leader,
 *       twice. The same bound applies to the operator's membership changes and leadership transfers, where a refusal is
 *       an answer, too.
 *   <li>Equal states, recovered disks and short logs within {@link TimeBound#CONVERGENCE} after the last answer: a
 *       replica that missed everything catches up message by message, each with a slow round trip in the worst case.
 * </ul>
 *
 * <p>The simulation calls {@link #isSettled} periodically after the heal.
 */
public final class LivenessOracle {
    /** The property's name. */
    public static final String LIVENESS = "Liveness";

    /** How many of a client's retries per node an answer may take, in addition to the election timeouts. */
    public static final int ANSWER_WITHIN_RETRIES = 2;

    private final ViolationSink sink;
    private final long healNanos;
    private final long leaderWithinNanos;
    private final long answerWithinNanos;
    private final long convergenceWithinNanos;
    private final long logEntriesMax;
    private long leaderSeenAt;
    private long busyAt;

    /** The index at which the states were last found equal. They are not compared again while the servers finish. */
    private long agreedIndex = -1;

    /**
     * The parameters of one run that determine the bounds.
     *
     * @param nodes how many replicas there are
     * @param electionTimeoutMaxNanos the longest election timeout; in a slow cluster, the longer
     *     {@link dev.seaworthy.sim.scenario.Scenario#progressUnitNanos}
     * @param retryNanos how long a client waits for an answer before it tries the next node
     * @param healNanos when every fault ends, in virtual nanoseconds
     * @param logEntriesMax the most entries a log may have at rest: those after the newest snapshot, and the trailing
     *     ones kept before its end
     */
    public record Bounds(
            int nodes, long electionTimeoutMaxNanos, long retryNanos, long healNanos, long logEntriesMax) {}

    /** Creates the oracle of one run. */
    public LivenessOracle(Bounds bounds, ViolationSink sink) {
        this.sink = sink;
        healNanos = bounds.healNanos();
        logEntriesMax = bounds.logEntriesMax();
        long electionTimeoutMaxNanos = bounds.electionTimeoutMaxNanos();
        leaderWithinNanos = TimeBound.ELECTION.units() * electionTimeoutMaxNanos;
        answerWithinNanos = TimeBound.ANSWER.units() * electionTimeoutMaxNanos
                + (long) ANSWER_WITHIN_RETRIES * bounds.nodes() * bounds.retryNanos();
        convergenceWithinNanos = TimeBound.CONVERGENCE.units() * electionTimeoutMaxNanos;
        leaderSeenAt = healNanos;
        busyAt = healNanos;
    }

    /** The state of the cluster when the oracle checks it. */
    public interface Snapshot {
        /** How many nodes there are; they are numbered from 1. */
        int nodes();

        /** A running leader; 0 if there is none. */
        int leader();

        /** How many clients there are; they are numbered from 1. */
        int clients();

        /**
         * Since when the client has been waiting for an answer, in virtual nanoseconds; negative if it is not waiting.
         */
        long waitsSince(int client);

        /** Whether no client has an operation in progress or still to come, or a lease that is still to end. */
        boolean clientsDone();

        /**
         * Since when the operator has been waiting for the outcome of a change or transfer, in virtual nanoseconds;
         * negative if it is not waiting.
         */
        long operatorWaitsSince();

        /** Whether the operator has no action in progress or still to come. */
        boolean operatorDone();

        /** Whether the machine, with its current disk, is a member of the committed configuration. */
        boolean mustRest(int node);

        /** A request whose outcome the node has not reported yet; null if there is none. */
        String pendingRequest(int node);

        /** Describes a budget of the node that is not back at zero; empty if all are. */
        default Optional<String> heldBudget(int node) {
            return Optional.empty();
        }

        /** Whether the machine's process runs, but its replica has halted. */
        boolean halted(int node);

        /** Whether the machine has not yet recovered what its disk lost. */
        boolean recovering(int node);

        /** How many entries the node's log has. */
        long logEntries(int node);

        /** How many snapshots are on the machine's disk. */
        int snapshots(int node);

        /** The highest index any replica has committed. */
        long committedIndex();

        /** The index of the last entry that the node has applied; 0 while it is down. */
        long appliedIndex(int node);

        /** Upper half of the digest of the node's state machine. */
        long digestHigh(int node);

        /** Lower half of the digest of the node's state machine. */
        long digestLow(int node);
    }

    /**
     * Whether the cluster has come to rest; always false before the heal. Reports a violation if progress is overdue.
     */
    public boolean isSettled(long nowNanos, Snapshot cluster) {
        if (nowNanos < healNanos) {
            return false;
        }
        checkLeader(nowNanos, cluster);
        checkAnswers(nowNanos, cluster);
        if (!cluster.clientsDone() || !cluster.operatorDone()) {
            busyAt = nowNanos;
            checkHalted(nowNanos, cluster);
            return false;
        }
        int laggard = laggard(cluster);
        agreedIndex = laggard == 0 ? cluster.committedIndex() : -1;
        if (laggard != 0 && nowNanos - busyAt > convergenceWithinNanos) {
            sink.report(LIVENESS, "LAGGARD", describeLaggard(nowNanos, laggard, cluster));
        }
        return laggard == 0 && cluster.leader() != 0 && cluster.mustRest(cluster.leader());
    }

    /** The cluster was at rest and is given new work: the time for equal states counts from now. */
    public void restartConvergence(long nowNanos) {
        busyAt = nowNanos;
    }

    /** Clients can wait for every member, so the time for equal states might never begin. */
    private void checkHalted(long now, Snapshot cluster) {
        for (int node = 1; node <= cluster.nodes() && now - healNanos > convergenceWithinNanos; node++) {
            if (cluster.mustRest(node) && cluster.halted(node)) {
                sink.report(
                        LIVENESS,
                        "HALTED_MEMBER",
                        "n",
                        node,
                        " is halted ",
                        millis(now - healNanos),
                        " ms after the heal");
            }
        }
    }

    private void checkLeader(long now, Snapshot cluster) {
        if (cluster.leader() != 0 && cluster.mustRest(cluster.leader())) {
            leaderSeenAt = now;
        } else if (now - leaderSeenAt > leaderWithinNanos) {
            sink.report(
                    LIVENESS,
                    "NO_LEADER",
                    "there has been no leader for ",
                    millis(now - leaderSeenAt),
                    " ms, although the cluster was healed ",
                    millis(now - healNanos),
                    " ms ago");
        }
    }

    private void checkAnswers(long now, Snapshot cluster) {
        for (int client = 1; client <= cluster.clients(); client++) {
            long since = cluster.waitsSince(client);
            if (since >= 0 && now - Math.max(since, healNanos) > answerWithinNanos) {
                sink.report(
                        LIVENESS,
                        "CLIENT_WAITS",
                        "c",
                        client,
                        " has waited ",
                        millis(now - Math.max(since, healNanos)),
                        " ms for an answer since the cluster was healed, with ",
                        (cluster.leader() == 0 ? "no leader" : "n" + cluster.leader() + " as leader"));
                return;
            }
        }
        long since = cluster.operatorWaitsSince();
        if (since >= 0 && now - Math.max(since, healNanos) > answerWithinNanos) {
            sink.report(
                    LIVENESS,
                    "OPERATOR_WAITS",
                    "the operator has waited ",
                    millis(now - Math.max(since, healNanos)),
                    " ms since the cluster was healed for the outcome of a change");
        }
    }

    private int laggard(Snapshot cluster) {
        int first = firstMember(cluster);
        for (int node = first; node <= cluster.nodes(); node++) {
            if (cluster.mustRest(node) && !isAtRest(cluster, first, node)) {
                return node;
            }
        }
        return 0;
    }

    private boolean isAtRest(Snapshot cluster, int first, int node) {
        return cluster.appliedIndex(node) >= cluster.committedIndex()
                && !cluster.recovering(node)
                && cluster.pendingRequest(node) == null
                && cluster.logEntries(node) <= logEntriesMax
                && cluster.heldBudget(node).isEmpty()
                && cluster.snapshots(node) <= 1
                && (cluster.committedIndex() == agreedIndex || isSameState(cluster, first, node));
    }

    private static int firstMember(Snapshot cluster) {
        int first = 1;
        while (first < cluster.nodes() && !cluster.mustRest(first)) {
            first++;
        }
        return first;
    }

    private static boolean isSameState(Snapshot cluster, int a, int b) {
        return cluster.appliedIndex(a) == cluster.appliedIndex(b)
                && cluster.digestHigh(a) == cluster.digestHigh(b)
                && cluster.digestLow(a) == cluster.digestLow(b);
    }

    private String describeLaggard(long now, int node, Snapshot cluster) {
        String since = millis(now - busyAt) + " ms after the last answer, ";
        if (cluster.appliedIndex(node) < cluster.committedIndex()) {
            return since + "n" + node + " has applied only index " + cluster.appliedIndex(node) + " of "
                    + cluster.committedIndex();
        }
        if (cluster.recovering(node)) {
            return since + "n" + node + " has not recovered the entries that its disk lost";
        }
        if (cluster.pendingRequest(node) != null) {
            return since + "n" + node + " has not reported the outcome of " + cluster.pendingRequest(node);
        }
        if (cluster.logEntries(node) > logEntriesMax) {
            return since + "the log of n" + node + " has " + cluster.logEntries(node) + " entries, more than the "
                    + logEntriesMax + " that snapshots should leave";
        }
        if (cluster.heldBudget(node).isPresent()) {
            return since + cluster.heldBudget(node).get();
        }
        if (cluster.snapshots(node) > 1) {
            return since + "n" + node + " has " + cluster.snapshots(node)
                    + " snapshots on its disk, but needs only one";
        }
        int first = firstMember(cluster);
        return since + "the states of n" + first + " and n" + node + " differ, at indexes "
                + cluster.appliedIndex(first) + " and " + cluster.appliedIndex(node);
    }

    private static long millis(long nanos) {
        return nanos / 1_000_000;
    }
}
