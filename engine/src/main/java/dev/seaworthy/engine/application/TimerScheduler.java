package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReplicaExtension;

/** Proposes, on the leader, the entries that fire timers. One is under way at a time. */
final class TimerScheduler implements ReplicaExtension {
    static final TimerTable.Timer AFTER_UPGRADE = new TimerTable.Timer(0, Evaluator.UPGRADE_TIMER);

    private final HostedApplication application;
    private final byte[] command;
    private ExtensionHost host;
    private boolean proposing;

    /** When a failed proposal is retried, unless an entry after {@link #failedAtIndex} is applied earlier. */
    private long retryNanos;

    private long failedAtIndex = -1;

    TimerScheduler(HostedApplication application, CommandPrefix prefix) {
        this.application = application;
        command = prefix.add(
                new ApplicationCommand.FireTimers(application.limits().timersPerEntryMax()).encode());
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void afterRun() {
        if (host.now() < nextDeadlineNanos()) {
            return;
        }
        proposing = true;
        host.replica().propose(command, outcome -> {
            proposing = false;
            if (!(outcome instanceof ProposalOutcome.Committed)) {
                failedAtIndex = host.replica().appliedIndex();
                retryNanos = host.now() + host.limits().heartbeatNanos();
            }
        });
    }

    @Override
    public long nextDeadlineNanos() {
        if (proposing || !host.isReadyLeader()) {
            return Long.MAX_VALUE;
        }
        TimerTable.Timer first = application.awaitsCall()
                ? AFTER_UPGRADE
                : application.view().timers().first();
        if (first == null) {
            return Long.MAX_VALUE;
        }
        // An entry that fires nothing still records the cluster time for the next leader.
        boolean isSuspended =
                application.evaluator() != null && application.evaluator().isSuspended();
        long clusterNanos = Math.min(
                isSuspended ? Long.MAX_VALUE : first.deadlineNanos(),
                host.lastEntryNanos() + application.limits().idleNanosMax());
        long dueNanos = host.now() + Math.max(0, clusterNanos - host.clusterNanos());
        // Under backpressure, clients would take all capacity that is freed between two retries.
        return host.replica().appliedIndex() == failedAtIndex ? Math.max(dueNanos, retryNanos) : dueNanos;
    }
}
