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
import java.util.function.Function;

/**
 * Bounds what all groups on a host retain for their clients: either the answers in sessions, or events. Both are
 * replicated state, so while their sum exceeds the budget, leaders discard some through the log. Only groups above an
 * equal share lose any, the largest first. What a follower retains is bounded by the budget of its leader's host. Used
 * on the host's thread.
 */
public final class RetentionBudget {
    /** What one replica retains at one moment. Immutable. */
    private sealed interface Retained {
        long bytes();

        /** How much is to be left of more than an equal share. */
        long targetBytes(long shareBytes);

        /** The commands that leave at most so much; at least one. */
        List<byte[]> commandsToLeave(long bytesMax);
    }

    /** Sessions are closed with a command that every release knows. */
    private record Answers(RetainedAnswers answers) implements Retained {
        @Override
        public long bytes() {
            return answers.bytes();
        }

        @Override
        public long targetBytes(long shareBytes) {
            return shareBytes;
        }

        @Override
        public List<byte[]> commandsToLeave(long bytesMax) {
            return answers.sessionsAbove(bytesMax).stream()
                    .map(id -> new SessionCommand.Close(id).encode())
                    .toList();
        }
    }

    /** Halving lets a busy group use what idle ones leave free, and takes few entries. */
    private record Events(EventLog log) implements Retained {
        @Override
        public long bytes() {
            return log.bytes();
        }

        @Override
        public long targetBytes(long shareBytes) {
            return bytes() / 2;
        }

        @Override
        public List<byte[]> commandsToLeave(long bytesMax) {
            return List.of(new ApplicationCommand.DiscardEvents(log.firstWithin(bytesMax)).encode());
        }
    }

    /** In election timeouts, long enough for a subscriber to leave a silent host and to read a burst of events. */
    private static final int GRACE_TIMEOUTS = 10;

    private final int graceTimeouts;
    private final long bytesMax;
    private final Function<HostedApplication, Retained> measure;

    /** The leaders that can propose now, by what they retain. */
    private final TreeSet<Share> leaders = new TreeSet<>(
            Comparator.<Share>comparingLong(share -> share.countedBytes).thenComparingLong(share -> share.number));

    private long totalBytes;
    private int holders;
    private long shares;

    private RetentionBudget(long bytesMax, int graceTimeouts, Function<HostedApplication, Retained> measure) {
        this.graceTimeouts = graceTimeouts;
        this.bytesMax = bytesMax;
        this.measure = measure;
    }

    /** A budget for the answers in sessions, without replicas. */
    public static RetentionBudget ofAnswers(long bytesMax) {
        return new RetentionBudget(bytesMax, 0, application -> new Answers(application.answers()));
    }

    /**
     * The two budgets for events, which both track every replica. Above half of the bytes, events are discarded after a
     * grace period, so that subscribers that keep up miss none. Only above all of them are they discarded at once.
     */
    public static List<RetentionBudget> ofEvents(long bytesMax) {
        Function<HostedApplication, Retained> events =
                application -> new Events(application.view().events());
        return List.of(
                new RetentionBudget(bytesMax / 2, GRACE_TIMEOUTS, events), new RetentionBudget(bytesMax, 0, events));
    }

    /**
     * Returns the extension that counts what one replica retains.
     *
     * @param tasks runs a task, and the replica after it, even if that is quiet
     */
    public ReplicaExtension track(HostedApplication application, Consumer<Runnable> tasks) {
        return new Share(++shares, application, tasks);
    }

    private void evict() {
        while (totalBytes > bytesMax && !leaders.isEmpty() && leaders.last().countedBytes > bytesMax / holders) {
            leaders.last().shrink(bytesMax / holders);
        }
    }

    private final class Share implements ReplicaExtension {
        private final long number;
        private final HostedApplication application;
        private final Consumer<Runnable> tasks;
        private ExtensionHost host;
        private Retained retained;

        /** Without what is being discarded. */
        private long countedBytes;

        /** The commands that wait for the end of the grace period, and that time; {@link Long#MAX_VALUE} for none. */
        private List<byte[]> commands = List.of();

        private long dueNanos = Long.MAX_VALUE;
        private int pendingProposals;
        private boolean mayPropose;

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
            proposeIfDue();
            retryNanos = host.now() >= retryNanos ? Long.MAX_VALUE : retryNanos;
            if (pendingProposals == 0 && !host.isLoading()) {
                retained = measure.apply(application);
                count(retained.bytes(), host.isReadyLeader() && retryNanos == Long.MAX_VALUE);
                evict();
            }
        }

        private void count(long bytes, boolean canPropose) {
            if (bytes == countedBytes && canPropose == mayPropose) {
                return;
            }
            leaders.remove(this);
            totalBytes += bytes - countedBytes;
            holders += Long.signum(bytes) - Long.signum(countedBytes);
            countedBytes = bytes;
            mayPropose = canPropose;
            if (mayPropose) {
                leaders.add(this);
            }
        }

        private void shrink(long shareBytes) {
            long bytes = retained.targetBytes(shareBytes);
            commands = retained.commandsToLeave(bytes);
            // It would keep events in memory that the other budget discards meanwhile.
            retained = null;
            pendingProposals = commands.size();
            count(bytes, false);
            tasks.accept(() -> {
                dueNanos = host.now() + graceTimeouts * host.limits().electionTimeoutMaxNanos();
                proposeIfDue();
            });
        }

        private void proposeIfDue() {
            if (host.now() >= dueNanos) {
                dueNanos = Long.MAX_VALUE;
                commands.forEach(command -> host.replica().propose(command, this::onOutcome));
                commands = List.of();
            }
        }

        private void onOutcome(ProposalOutcome outcome) {
            pendingProposals--;
            if (!(outcome instanceof ProposalOutcome.Committed)) {
                retryNanos = host.now() + host.limits().electionTimeoutMaxNanos();
            }
        }

        @Override
        public long nextDeadlineNanos() {
            return Math.min(retryNanos, dueNanos);
        }

        @Override
        public void stop() {
            count(0, false);
        }
    }
}
