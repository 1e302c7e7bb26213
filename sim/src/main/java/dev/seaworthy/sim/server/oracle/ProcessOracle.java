package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.server.ServerUsage;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that every call of one process ends exactly once and by its deadline, and runs the other oracles that judge a
 * single process. Not thread safe.
 */
public final class ProcessOracle {
    /** The property that every call ends exactly once and by its deadline. */
    public static final String CALL_OUTCOME = "CallOutcome";

    private final ClusterFacts cluster;
    private final ServerOracles oracles;
    private final int node;
    private final AdmissionOracle admission;
    private final LeaderLossOracle leaderLoss;
    private final LeakOracle leaks;
    /** The calls that the core has not seen yet, because it has not run since they arrived. */
    private final List<CallRecord<?>> arrived = new ArrayList<>();

    private final List<CallRecord<?>> open = new ArrayList<>();
    /** The calls that have been admitted as streams or have ended in the current run. */
    private final List<CallRecord<?>> changed = new ArrayList<>();
    /** What was committed when the process started, or the last write that it has acknowledged. */
    private long localIndex;

    private long nextDeadlineNanos = Long.MAX_VALUE;

    /** The entry that the process applies in steps; 0 if there is none. */
    private long incompleteIndex;

    /** The entry that the current run has last left incomplete; 0 if there is none. */
    private long steppedIndex;

    private long lastStepNanos;

    /** The numbers of the queries that its database runs. Their calls may have ended. */
    private final TreeSet<Long> databaseQueries = new TreeSet<>();

    private long lastQuery;

    /** The newest query that has run since the last run of the core, and when that was. */
    private long newestQuery;

    private long lastRunNanos;

    /** Until when the query of a call that has ended may still take a place in the database's queue. */
    private long abandonedQueryUntilNanos = -1;

    ProcessOracle(ClusterFacts cluster, ServerOracles oracles, int node) {
        this.cluster = cluster;
        this.oracles = oracles;
        this.node = node;
        admission = new AdmissionOracle(cluster, node);
        leaderLoss = new LeaderLossOracle(cluster, oracles.stalls, node);
        leaks = new LeakOracle(cluster, node);
        localIndex = cluster.committedIndex();
    }

    /** A call is submitted to the core. */
    public void arrived(CallRecord<?> call) {
        call.localIndex = localIndex;
        call.earlierQueries = lastQuery;
        if (call.request() instanceof MaintenanceRequest.Capture) {
            call.backupsAhead = Math.max(cluster.usage(call.node).backups(), cluster.checkpoints(call.node))
                    + Stream.concat(open.stream(), arrived.stream())
                            .filter(it -> it.request() instanceof MaintenanceRequest.Capture)
                            .count();
        }
        arrived.add(call);
        noteLimits();
        oracles.arrived(call);
    }

    private void noteLimits() {
        if (admission.mayBeAtLimit(open, arrived)) {
            open.forEach(call -> call.metLimit = true);
            arrived.forEach(call -> call.metLimit = true);
        }
    }

    /** The database begins a query. Returns what to run when it has ended. */
    public Runnable beginDatabaseQuery() {
        long query = ++lastQuery;
        newestQuery = query;
        databaseQueries.add(query);
        return () -> databaseQueries.remove(query);
    }

    /** The core admits a stream. */
    public void opened(CallRecord<?> call, Credentials.Verified caller) {
        call.opened = true;
        changed.add(call);
        oracles.opened(call, caller);
    }

    /** The core reports an outcome. */
    public <R> void ended(CallRecord<R> call, Outcome<R> outcome, boolean reserved) {
        if (call.outcome != null) {
            call.report(CALL_OUTCOME, "TWO_OUTCOMES", "got a second outcome: ", CallFormatter.of(outcome));
            return;
        }
        call.outcome = outcome;
        noteLimits();
        // A database's queue has a limit on the wait behind other queries, too.
        if (call.request() instanceof ApplicationRequest.Query && cluster.spec().hasDurableApplication()) {
            long waitMaxNanos = cluster.scenario().limits().electionTimeoutMaxNanos();
            call.metLimit |= outcome.cause() == Cause.TOO_MANY_REQUESTS
                    && (!databaseQueries.isEmpty() || call.arrivedNanos <= abandonedQueryUntilNanos)
                    && (call.localNanosSince(call.arrivedNanos) > waitMaxNanos
                            || !cluster.spec().hasAmpleCapacity());
            checkQueryTimeout(call);
            if (call.cancelled || outcome.cause() == Cause.TIMED_OUT) {
                abandonedQueryUntilNanos = cluster.now() + waitMaxNanos;
            }
        }
        call.metFullDisk = cluster.faults().diskFullNanos() >= call.arrivedNanos;
        open.remove(call);
        admission.ended(call);
        leaks.ended(call, reserved);
        admission.checkOverloadAtStartup(call, () -> Stream.concat(open.stream(), arrived.stream()));
        changed.add(call);
        localIndex = Math.max(localIndex, oracles.ended(call));
    }

    /** The query of a call is known to run if the database has one for each open call, and none was abandoned. */
    private void checkQueryTimeout(CallRecord<?> call) {
        long tookNanos = call.localNanosSince(call.arrivedNanos);
        if (call.outcome.cause() == Cause.TIMED_OUT
                && tookNanos < call.call.timeoutNanos() / 100 * CallRecord.TIMED_OUT_PERCENT
                && abandonedQueryUntilNanos < 0
                && databaseQueries.size()
                        >= Stream.concat(open.stream(), arrived.stream())
                                .filter(ProcessOracle::isQuery)
                                .count()) {
            call.report(CALL_OUTCOME, "QUERY_CUT_OFF", "has timed out in the database before its deadline");
        }
    }

    private static boolean isQuery(CallRecord<?> call) {
        return call.request() instanceof ApplicationRequest.Query;
    }

    /** The core has run at this time of its own clock. */
    public void ran(long localNanos) {
        postponeQueries(localNanos);
        for (CallRecord<?> call : arrived) {
            call.startedNanos = localNanos;
            leaderLoss.started(call);
            if (call.outcome != null) {
                oracles.endedAtOnce(call);
            } else {
                call.deadlineNanos = localNanos + Math.min(timeoutNanos(call), Long.MAX_VALUE - localNanos);
                nextDeadlineNanos = Math.min(nextDeadlineNanos, call.deadlineNanos);
                open.add(call);
            }
        }
        for (CallRecord<?> call : changed) {
            call.openedNanos = Math.min(call.openedNanos, localNanos);
            leaderLoss.ended(call, localNanos);
        }
        leaderLoss.ran(open, localNanos);
        if (!arrived.isEmpty() || !changed.isEmpty()) {
            ServerUsage usage = cluster.usage(node);
            admission.check(usage, open);
            leaks.check(usage, open);
        }
        oracles.ran(node);
        arrived.clear();
        changed.clear();
        postponeDeadlines(localNanos);
        checkDeadlines(localNanos);
    }

    /**
     * The time in a user's database counts for the client's timeout, but not for the member's. The database does not
     * know a query's call, but each call that is paused needs a query of its own that began after its arrival.
     */
    private void postponeQueries(long localNanos) {
        if (newestQuery > 0) {
            List<CallRecord<?>> overdue = new ArrayList<>();
            for (CallRecord<?> call : open) {
                if (isQuery(call) && newestQuery > call.earlierQueries) {
                    if (localNanos - call.startedNanos > timeoutNanos(call) && lastStepNanos < call.startedNanos) {
                        overdue.add(call);
                    }
                    postpone(call, localNanos - lastRunNanos);
                }
            }
            if (!overdue.isEmpty() && overdue.size() > lastQuery - overdue.get(0).earlierQueries) {
                overdue.get(0).report(CALL_OUTCOME, "DEADLINE_MISSED", "waits for another call's query");
            }
        }
        newestQuery = databaseQueries.isEmpty() ? 0 : databaseQueries.last();
        lastRunNanos = localNanos;
    }

    /** The state machine has done a part of the next command. */
    public void commandLeftIncomplete() {
        steppedIndex = cluster.appliedIndex(node) + 1;
    }

    /** The time between the steps of one command counts for the client's timeout, but not for the member's. */
    private void postponeDeadlines(long localNanos) {
        long applied = cluster.appliedIndex(node);
        if (steppedIndex == 0 && applied < incompleteIndex) {
            return;
        }
        if (incompleteIndex != 0) {
            open.forEach(call -> postpone(call, localNanos - lastStepNanos));
        }

        incompleteIndex = steppedIndex > applied ? steppedIndex : 0;
        steppedIndex = 0;
        lastStepNanos = localNanos;
    }

    private static void postpone(CallRecord<?> call, long nanos) {
        long clientNanos = Math.min(call.call.timeoutNanos(), Long.MAX_VALUE - call.startedNanos);
        call.deadlineNanos += Math.min(nanos, call.startedNanos + clientNanos - call.deadlineNanos);
    }

    private void checkDeadlines(long localNanos) {
        if (localNanos > nextDeadlineNanos) {
            nextDeadlineNanos = Long.MAX_VALUE;
            for (CallRecord<?> call : open) {
                nextDeadlineNanos = Math.min(nextDeadlineNanos, call.deadlineNanos);
                if (localNanos > call.deadlineNanos) {
                    call.report(CALL_OUTCOME, "DEADLINE_MISSED", "has no outcome after its deadline");
                }
            }
        }
    }

    private long timeoutNanos(CallRecord<?> call) {
        Request<?> request = call.request();
        long serverNanos = cluster.spec().limits().calls().timeoutNanos();
        if (call.waitsForOthers()
                || request instanceof AuthRequest.Authenticate
                || request instanceof MaintenanceRequest.MoveLeader
                || request instanceof MaintenanceRequest.TakeSnapshot
                || request instanceof MaintenanceRequest.Capture) {
            return call.call.timeoutNanos();
        }
        return Math.min(
                call.call.timeoutNanos(), request instanceof LeaseRequest.KeepAlive ? 2 * serverNanos : serverNanos);
    }

    /** The core has been stopped, which must end all calls. */
    public void stopped() {
        for (CallRecord<?> call : open) {
            call.report(CALL_OUTCOME, "NO_OUTCOME", "has no outcome although its member has stopped");
        }
    }
}
