package dev.seaworthy.engine.application;

import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.session.RetainedAnswers;
import dev.seaworthy.engine.session.SessionCommand;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Bounds the answers that the sessions of all groups on a host keep. They are replicated state, so while their sum
 * exceeds the budget, leaders close sessions through the log, with a command that every release knows. Only groups
 * above an equal share lose any. A follower's answers are bounded by the budget of its leader's host. Used on the
 * host's thread.
 */
public final class AnswerBudget {
    private final long bytesMax;

    /** The leaders that can close sessions now, by the size of their answers. */
    private final TreeSet<Share> leaders = new TreeSet<>(
            Comparator.<Share>comparingLong(share -> share.countedBytes).thenComparingLong(share -> share.number));

    private long totalBytes;
    private int holders;
    private long shares;

    /** Creates a budget without replicas. */
    public AnswerBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Returns the extension that counts the answers of one replica.
     *
     * @param tasks runs a task, and the replica after it, even if that is quiet
     */
    public ReplicaExtension track(HostedApplication application, Consumer<Runnable> tasks) {
        return new Share(++shares, application, tasks);
    }

    private void evict() {
        while (totalBytes > bytesMax && !leaders.isEmpty() && leaders.last().countedBytes > bytesMax / holders) {
            leaders.last().shrinkTo(bytesMax / holders);
        }
    }

    private final class Share implements ReplicaExtension {
        private final long number;
        private final HostedApplication application;
        private final Consumer<Runnable> tasks;
        private ExtensionHost host;
        private RetainedAnswers answers;

        /** Without those of the sessions that are being closed. */
        private long countedBytes;

        private int closing;
        private boolean mayClose;

        /** After a failed proposal, when to try again; {@link Long#MAX_VALUE} otherwise. */
        private long retryNanos = Long.MAX_VALUE;

        Share(long number, HostedApplication application, Consumer<Runnable> tasks) {
            this.number = number;
            this.application = application;
            this.tasks = tasks;
        }

        @Override
        public void start(ExtensionHost started) {
            host = started;
        }

        @Override
        public void afterRun() {
            retryNanos = host.now() >= retryNanos ? Long.MAX_VALUE : retryNanos;
            if (closing == 0 && !host.isLoading()) {
                answers = application.answers();
                count(answers.bytes(), host.isReadyLeader() && retryNanos == Long.MAX_VALUE);
                evict();
            }
        }

        private void count(long bytes, boolean canPropose) {
            if (bytes == countedBytes && canPropose == mayClose) {
                return;
            }
            leaders.remove(this);
            totalBytes += bytes - countedBytes;
            holders += Long.signum(bytes) - Long.signum(countedBytes);
            countedBytes = bytes;
            mayClose = canPropose;
            if (mayClose) {
                leaders.add(this);
            }
        }

        private void shrinkTo(long bytes) {
            List<Long> clientIds = answers.sessionsAbove(bytes);
            closing = clientIds.size();
            count(bytes, false);
            tasks.accept(() -> clientIds.forEach(
                    id -> host.replica().propose(new SessionCommand.Close(id).encode(), this::onOutcome)));
        }

        private void onOutcome(ProposalOutcome outcome) {
            closing--;
            if (!(outcome instanceof ProposalOutcome.Committed)) {
                retryNanos = host.now() + host.limits().electionTimeoutMaxNanos();
            }
        }

        @Override
        public long nextDeadlineNanos() {
            return retryNanos;
        }

        @Override
        public void stop() {
            count(0, false);
        }
    }
}
