package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.Headroom;
import dev.seaworthy.engine.evaluation.HeapUsage;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.ReplicaExtension;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the state of one replica in the budget of its process, and tells a leader how much its group may grow.
 *
 * <p>A follower cannot refuse what is committed, and its process may hold more groups than the leader's. While it is at
 * a limit, it therefore reports its {@link Headroom} after applying entries. The leader respects the heap of every such
 * follower. Low disks count only if the voters that answer have no quorum without them, because a full disk stops only
 * its own replicas.
 *
 * <p>A report ends when the follower has not repeated it for an election timeout after a later entry: it then has room
 * again, or is down. Used on the replica's thread.
 */
final class StateBudgetTracker implements ReplicaExtension {
    /** @param expiresNanos {@link Long#MAX_VALUE} until the leader has applied a later entry than {@code index} */
    private record Report(Headroom headroom, long index, long expiresNanos) {}

    private final HostedApplication application;
    private final EvaluationPorts.Shared process;
    private final Map<Member, Report> reports = new LinkedHashMap<>();
    private ExtensionHost host;
    private HeapUsage counted = HeapUsage.NONE;
    private long countedIndex = -1;
    private boolean isReportDue;
    private long nextReportNanos;
    private boolean isStopped;

    StateBudgetTracker(HostedApplication application, EvaluationPorts.Shared process) {
        this.application = application;
        this.process = process;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void afterRun() {
        if (isStopped || host.isLoading() || application.evaluator() == null) {
            isReportDue = false;
            return;
        }
        if (countedIndex != host.replica().appliedIndex()) {
            countedIndex = host.replica().appliedIndex();
            HeapUsage rows = application.evaluator().heapUsage();
            count(new HeapUsage(rows.bytes() + application.view().timers().bytes(), rows.outboxBytes()));
            isReportDue = !host.isReadyLeader() && ownHeadroom().isExhausted();
        }
        if (host.isReadyLeader()) {
            expireReports();
        }
        if (isReportDue && host.now() >= nextReportNanos) {
            isReportDue = false;
            nextReportNanos = host.now() + host.limits().heartbeatNanos();
            Member leader = host.core().leader();
            if (leader != null && !leader.equals(host.core().self())) {
                host.send(leader, ExtensionMessage.STATE_HEADROOM, ownHeadroom());
            }
        }
    }

    private void count(HeapUsage usage) {
        process.budget().update(counted, usage);
        counted = usage;
    }

    private Headroom ownHeadroom() {
        return process.budget()
                .headroom(
                        host.core().self().nodeId(),
                        application.evaluator(),
                        process.isDiskLow().getAsBoolean());
    }

    private void expireReports() {
        long expiresNanos = host.now() + host.limits().electionTimeoutMaxNanos();
        reports.values().removeIf(it -> it.expiresNanos() <= host.now());
        reports.replaceAll((_, it) -> it.expiresNanos() == Long.MAX_VALUE && it.index() < countedIndex
                ? new Report(it.headroom(), it.index(), expiresNanos)
                : it);
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.STATE_HEADROOM) {
            reports.put(from, new Report(Headroom.read(from.nodeId(), body), countedIndex, Long.MAX_VALUE));
        }
    }

    /** For a ready leader, after {@link #afterRun}. */
    Headroom headroom() {
        Headroom own = ownHeadroom();
        if (reports.isEmpty() && !own.isDiskLow()) {
            return own;
        }
        List<Member> low = new ArrayList<>(reports.keySet());
        low.removeIf(it -> !reports.get(it).headroom().isDiskLow());
        if (own.isDiskLow()) {
            low.add(host.core().self());
        }
        boolean areDisksLow = !low.isEmpty()
                && needsLowDisk(
                        host.core().configuration(),
                        low,
                        host.replica().condition().unresponsive());
        Headroom least = own.min(own, areDisksLow);
        for (Report report : reports.values()) {
            least = least.min(report.headroom(), areDisksLow);
        }
        return least;
    }

    /** Whether every quorum of the voters that answer has one whose disk is low. */
    static boolean needsLowDisk(Configuration configuration, List<Member> low, List<Member> unresponsive) {
        return !configuration.isQuorum(it -> !low.contains(it) && !unresponsive.contains(it));
    }

    @Override
    public long nextDeadlineNanos() {
        return isReportDue ? nextReportNanos : Long.MAX_VALUE;
    }

    @Override
    public void stop() {
        isStopped = true;
        count(HeapUsage.NONE);
    }
}
