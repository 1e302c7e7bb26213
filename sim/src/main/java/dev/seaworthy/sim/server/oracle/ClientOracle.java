package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.ClientEffect.Send;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.StoreCall;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.BitSet;
import java.util.TreeMap;

/**
 * Judges how one client core keeps its sessions, leases and watches, from the replies that it gets and the effects that
 * follow. The rules concern only the client's own decisions, so they hold under all faults. Not thread safe.
 *
 * <ul>
 *   <li>A member that does not answer a renewal holds it up for at most half of the lease's time to live, and then
 *       another member is asked.
 *   <li>A lease or a watch ends with the first reply from another cluster, which may use the same ids and revisions.
 *   <li>A command acknowledges only the answers that the client has got, or no longer wants.
 * </ul>
 */
public final class ClientOracle {
    private static final String CLIENT_CONDUCT = "ClientConduct";
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long NANOS_PER_MILLISECOND = 1_000_000;

    /** A request that keeps a lease or a watch. */
    private static final class Subscription {
        /** The attempts that have neither ended nor been cancelled. The core ignores replies to others. */
        private final BitSet open = new BitSet();

        /** The cluster that has answered first; 0 before that. */
        private long clusterId;

        private boolean answeredByAnotherCluster;
        private long ttlSeconds;

        /** The reply that the core is handling; null if there is none. */
        private MemberReply reply;

        /** The newest attempt, if it is an open renewal; otherwise null. */
        private Send renewal;
    }

    private final ClusterFacts cluster;
    private final TreeMap<Long, Subscription> subscriptions = new TreeMap<>();

    /** By request, the commands that were sent and have neither a reply nor an outcome. */
    private final TreeMap<Long, MemberCall.Execute> commands = new TreeMap<>();

    /** The newest one that was sent since the core was last idle; null for none. */
    private MemberCall.Execute lastCommand;

    /** The cluster of the last reply of the store. */
    private long lastClusterId;

    /** Creates the oracle of a core that has no requests yet. */
    public ClientOracle(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    /** The core is about to get a reply. */
    public void onReply(Send attempt, MemberReply reply) {
        commands.remove(attempt.request());
        if (reply instanceof StoreReply answer) {
            lastClusterId = answer.clusterId();
        }
        Subscription subscription = subscriptions.get(attempt.request());
        if (subscription == null || !subscription.open.get(attempt.attempt())) {
            return;
        }
        subscription.reply = reply;
        if (!(reply instanceof StoreReply.WatchUpdate)) {
            onEnded(subscription, attempt);
        }
        if (reply instanceof StoreReply answer) {
            subscription.clusterId = subscription.clusterId == 0 ? answer.clusterId() : subscription.clusterId;
            subscription.answeredByAnotherCluster |= answer.clusterId() != subscription.clusterId;
        }
        if (reply instanceof StoreReply.LeaseState lease) {
            subscription.ttlSeconds = Math.max(subscription.ttlSeconds, lease.ttlSeconds());
        }
    }

    /** An effect of the core is about to be carried out. */
    public void onEffect(ClientEffect effect) {
        if (effect instanceof Send send) {
            onSend(send);
        } else if (effect instanceof ClientEffect.Cancel cancel) {
            Subscription subscription = subscriptions.get(cancel.attempt().request());
            if (subscription != null) {
                onEnded(subscription, cancel.attempt());
            }
        } else if (effect instanceof ClientEffect.Complete complete) {
            commands.remove(complete.request());
            Subscription ended = subscriptions.remove(complete.request());
            if (ended != null) {
                checkEnd(ended, complete.outcome());
            }
        } else if (effect instanceof ClientEffect.Notification news && subscriptions.containsKey(news.request())) {
            Subscription subscription = subscriptions.get(news.request());
            // The wait for a lock is a request of its own, whose reply has just been handled.
            subscription.answeredByAnotherCluster |=
                    news instanceof ClientEffect.LockAcquired && lastClusterId != subscription.clusterId;
            checkCluster(subscription);
        }
    }

    /** All effects have been carried out, and without a reply the core will do nothing before this time. */
    public void onIdle(long deadlineNanos) {
        if (lastCommand != null
                && commands.values().stream()
                        .anyMatch(it -> it.session().equals(lastCommand.session())
                                && it.sequence() < lastCommand.firstUnanswered())) {
            report("ANSWER_GIVEN_UP", "acknowledges the answer of a command for which it still waits");
        }
        lastCommand = null;
        for (Subscription subscription : subscriptions.values()) {
            if (subscription.reply instanceof StoreReply.LeaseState lease && lease.ttlSeconds() <= 0) {
                report("ENDED_LEASE_KEPT", "keeps a lease that a member has reported as ended");
            }
            subscription.reply = null;
            if (subscription.renewal != null) {
                checkRenewalWait(subscription, deadlineNanos);
            }
        }
    }

    private void checkEnd(Subscription ended, RequestOutcome outcome) {
        boolean isAlive = ended.reply instanceof StoreReply.LeaseState lease && lease.ttlSeconds() > 0
                || ended.reply instanceof StoreReply.WatchUpdate;
        if (outcome instanceof RequestOutcome.Refused && isAlive && !ended.answeredByAnotherCluster) {
            report("ENDED_WITHOUT_CAUSE", "ends a lease or a watch that a member has just confirmed");
        }
    }

    /** A failed call must reach the core with its exact outcome, and a rejected token as such. */
    public static void checkFailure(Outcome<?> outcome, MemberReply reply, ViolationSink sink) {
        boolean isExact = outcome instanceof Outcome.Rejected
                ? !(reply instanceof MemberReply.Aborted)
                        && (outcome.cause() != Cause.INVALID_TOKEN || reply instanceof MemberReply.TokenRejected)
                : !(reply instanceof MemberReply.Refused);
        if (!isExact) {
            sink.report(
                    CLIENT_CONDUCT, "FAILURE_MISTAKEN", "a client takes '", CallFormatter.of(outcome), "' for ", reply);
        }
    }

    private void onSend(Send send) {
        if (send.call() instanceof MemberCall.Execute command) {
            commands.put(send.request(), command);
            lastCommand = command;
        }
        boolean renews = send.call() instanceof StoreCall.Renew;
        if (!(renews || send.call() instanceof StoreCall.Grant || send.call() instanceof StoreCall.Watch)) {
            return;
        }
        Subscription subscription = subscriptions.computeIfAbsent(send.request(), first -> new Subscription());
        checkCluster(subscription);
        if (subscription.renewal != null) {
            checkRenewalWait(subscription, cluster.now());
            if (subscription.renewal.member() == send.member()
                    && cluster.scenario().nodes() > 1) {
                report("SILENT_MEMBER_ASKED_AGAIN", "repeats a renewal at the member that has not answered it");
            }
        }
        subscription.open.set(send.attempt());
        subscription.renewal = renews ? send : null;
    }

    private void onEnded(Subscription subscription, Send attempt) {
        subscription.open.clear(attempt.attempt());
        if (subscription.renewal != null && subscription.renewal.attempt() == attempt.attempt()) {
            checkRenewalWait(subscription, cluster.now());
            subscription.renewal = null;
        }
    }

    private void checkRenewalWait(Subscription subscription, long untilNanos) {
        long waitedNanos = untilNanos - subscription.renewal.sentNanos();
        if (waitedNanos / (NANOS_PER_SECOND / 2) >= subscription.ttlSeconds) {
            report(
                    "SILENT_MEMBER_AWAITED",
                    "waits " + waitedNanos / NANOS_PER_MILLISECOND + " ms for one member to renew a lease of "
                            + subscription.ttlSeconds + " s, without asking another");
        }
    }

    private void checkCluster(Subscription subscription) {
        if (subscription.answeredByAnotherCluster) {
            report("CLUSTER_CHANGE_IGNORED", "goes on with a lease or a watch after another cluster has answered");
        }
    }

    private void report(String code, String what) {
        cluster.report(CLIENT_CONDUCT, code, "a client " + what);
    }
}
