package dev.seaworthy.sim.oracle;

import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.Optional;
import java.util.stream.IntStream;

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

    /**
     * What the oracle sees of one machine.
     *
     * @param appliedIndex the index of the last entry that it has applied; 0 while it is down
     * @param halted whether its process runs, but its replica has halted
     * @param recovering whether it has not yet recovered what its disk lost
     * @param pendingRequest a request whose outcome it has not reported yet; null if there is none
     * @param logEntries how many entries its log has
     * @param heldBudget describes a budget that is not back at zero; empty if all are
     * @param snapshots how many snapshots are on its disk
     */
    public record NodeState(
            long appliedIndex,
            boolean halted,
            boolean recovering,
            String pendingRequest,
            long logEntries,
            Optional<String> heldBudget,
            int snapshots) {}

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

        /** The highest index any replica has committed. */
        long committedIndex();

        NodeState node(int node);

        /** The digest of the node's state machine. */
        StateDigest digest(int node);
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
        String lag = firstLag(cluster);
        agreedIndex = lag == null ? cluster.committedIndex() : -1;
        if (lag != null && nowNanos - busyAt > convergenceWithinNanos) {
            sink.report(LIVENESS, "LAGGARD", millis(nowNanos - busyAt), " ms after the last answer, ", lag);
        }
        return lag == null && cluster.leader() != 0 && cluster.mustRest(cluster.leader());
    }

    /** The cluster was at rest and is given new work: the time for equal states counts from now. */
    public void restartConvergence(long nowNanos) {
        busyAt = nowNanos;
    }

    /** Clients can wait for every member, so the time for equal states might never begin. */
    private void checkHalted(long now, Snapshot cluster) {
        for (int node = 1; node <= cluster.nodes() && now - healNanos > convergenceWithinNanos; node++) {
            if (cluster.mustRest(node) && cluster.node(node).halted()) {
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

    /** Says why the first member that is not at rest is not; null if all are. */
    private String firstLag(Snapshot cluster) {
        int[] members = IntStream.rangeClosed(1, cluster.nodes())
                .filter(cluster::mustRest)
                .toArray();
        for (int node : members) {
            String lag = lagOf(cluster, members[0], node);
            if (lag != null) {
                return lag;
            }
        }
        return null;
    }

    private String lagOf(Snapshot cluster, int first, int node) {
        NodeState state = cluster.node(node);
        if (state.appliedIndex() < cluster.committedIndex()) {
            return "n" + node + " has applied only index " + state.appliedIndex() + " of " + cluster.committedIndex();
        }
        if (state.recovering()) {
            return "n" + node + " has not recovered the entries that its disk lost";
        }
        if (state.pendingRequest() != null) {
            return "n" + node + " has not reported the outcome of " + state.pendingRequest();
        }
        if (state.logEntries() > logEntriesMax) {
            return "the log of n" + node + " has " + state.logEntries() + " entries, more than the " + logEntriesMax
                    + " that snapshots should leave";
        }
        if (state.heldBudget().isPresent()) {
            return state.heldBudget().get();
        }
        if (state.snapshots() > 1) {
            return "n" + node + " has " + state.snapshots() + " snapshots on its disk, but needs only one";
        }
        long firstIndex = cluster.node(first).appliedIndex();
        boolean agrees = cluster.committedIndex() == agreedIndex
                || firstIndex == state.appliedIndex() && cluster.digest(first).equals(cluster.digest(node));
        return agrees
                ? null
                : "the states of n" + first + " and n" + node + " differ, at indexes " + firstIndex + " and "
                        + state.appliedIndex();
    }

    private static long millis(long nanos) {
        return nanos / 1_000_000;
    }
}
