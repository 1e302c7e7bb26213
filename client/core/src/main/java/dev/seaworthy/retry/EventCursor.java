package dev.seaworthy.retry;

import dev.seaworthy.retry.ClientEffect.Send;

/**
 * The position of a subscriber in the events of a topic. It advances once per {@linkplain ClientCore#awaitEvents
 * request}, whichever member answers, so no event is lost or delivered twice. Not thread-safe.
 */
public final class EventCursor {
    /** Attempts have no timeout, so those at members that hang must be cancelled. */
    private static final int OPEN_ATTEMPTS_MAX = 8;

    private final String topic;
    private final ClusterIdentity cluster = new ClusterIdentity();
    private long next;
    private boolean established;

    /** @param from the first sequence number that is wanted; 0 for the events after the first request */
    public EventCursor(String topic, long from) {
        this.topic = topic;
        next = from;
    }

    long requestPage(RetryScheduler scheduler) {
        PendingRequest request = scheduler.register(RetryPolicy.READ, new PageRequest(scheduler), Long.MAX_VALUE);
        if (established) {
            // One half for the member to wait, the other to answer.
            request.attemptNanos *= 2;
        }
        scheduler.send(request);
        return request.id;
    }

    private final class PageRequest implements Operation {
        private final RetryScheduler scheduler;

        PageRequest(RetryScheduler scheduler) {
            this.scheduler = scheduler;
        }

        @Override
        public MemberCall nextCall(PendingRequest request) {
            if (request.open.size() >= OPEN_ATTEMPTS_MAX) {
                scheduler.cancelAttempts(request);
            }
            return new StoreCall.AwaitEvents(topic, next, established ? request.attemptNanos / 2 : 0);
        }

        @Override
        public void onAnswer(PendingRequest request, Send attempt, MemberReply answer) {
            StoreReply reply = (StoreReply) answer;
            if (!cluster.accept(reply)) {
                fail(request, cluster.describeChange(reply) + ": subscribe from now, then query the state");
            } else if (reply instanceof StoreReply.EventPage page) {
                next = page.next();
                established = true;
                scheduler.complete(request, new RequestOutcome.Returned(page));
            } else {
                fail(request, ((StoreReply.EventsUnavailable) reply).reason());
            }
        }

        private void fail(PendingRequest request, String why) {
            String reason = "the subscription to " + topic + " cannot continue at sequence number " + next + ": " + why;
            scheduler.complete(request, new RequestOutcome.EventsMissed(reason));
        }

        @Override
        public void onEnd(PendingRequest request, RequestOutcome outcome) {
            scheduler.emit(new ClientEffect.Complete(request.id, outcome));
        }
    }
}
