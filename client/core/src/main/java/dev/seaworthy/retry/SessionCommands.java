package dev.seaworthy.retry;

import dev.seaworthy.retry.ClientEffect.Send;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Gets each command executed exactly once, by sending it again within a session (thesis §6.3). When a session has
 * expired, only commands that were certainly not executed move to a new one. Any other could be executed twice.
 */
final class SessionCommands {
    /** So many sessions in a row may expire before the next one is requested only after a pause. */
    private static final int EXPIRIES_WITHOUT_BACKOFF = 2;

    private final RetryScheduler scheduler;
    /** Commands that wait for a session, or for capacity in it. */
    private final TreeMap<Long, PendingRequest> waiting = new TreeMap<>();

    /** The session for further commands; null if there is none. */
    private ClientSession current;
    /** The request for a session; null if there is none. */
    private PendingRequest opening;

    /** How many sessions have expired since the last answer. */
    private int expiries;

    /** The earliest time at which to request a session. */
    private long reopenNanos = Long.MIN_VALUE;

    SessionCommands(RetryScheduler scheduler) {
        this.scheduler = scheduler;
    }

    long execute(byte[] command, int version, long deadlineNanos) {
        PendingRequest request =
                scheduler.register(RetryPolicy.DEDUPLICATED_WRITE, new Command(command, version), deadlineNanos);
        enqueue(request);
        admit();
        return request.id;
    }

    /** Forgets the session, and returns it. */
    Optional<SessionId> close() {
        Optional<SessionId> open = Optional.ofNullable(current).map(ClientSession::id);
        current = null;
        return open;
    }

    private void enqueue(PendingRequest command) {
        command.awaited = null;
        waiting.put(command.id, command);
        scheduler.wakeAt(command, command.deadlineNanos);
    }

    /** Sends waiting commands while the session has capacity, and requests a session as long as one is needed. */
    void admit() {
        while (!waiting.isEmpty() && current != null && current.hasCapacity()) {
            PendingRequest request = waiting.pollFirstEntry().getValue();
            ((Command) request.operation).join(current);
            scheduler.send(request);
        }
        if (!waiting.isEmpty() && current == null && opening == null) {
            opening = scheduler.register(RetryPolicy.READ, new Opening(), Long.MAX_VALUE);
            if (scheduler.nowNanos() >= reopenNanos) {
                scheduler.send(opening);
            } else {
                opening.reason = "sessions expire at once: there are more clients than the cluster keeps sessions";
                scheduler.wakeAt(opening, reopenNanos);
            }
        } else if (waiting.isEmpty() && opening != null) {
            // Deadlines may be shorter than an attempt, and the next command must not wait for the same member.
            scheduler.avoidAwaitedMember(opening);
            scheduler.discard(opening);
            opening = null;
        }
    }

    /**
     * If there are too many clients, each new session evicts another before its first command. Backoff with jitter ends
     * that livelock.
     */
    private void replaceSession() {
        if (++expiries > EXPIRIES_WITHOUT_BACKOFF) {
            // Fibonacci hashing spreads the consecutive ids of the clients' sessions evenly.
            long jitter = (current.id().number() * 0x9E3779B97F4A7C15L) >>> 1;
            reopenNanos = scheduler.nowNanos() + jitter % scheduler.pauseNanos(expiries - EXPIRIES_WITHOUT_BACKOFF);
        }
        current = null;
    }

    /** Requests a session. An unused session simply expires. */
    private final class Opening implements Operation {
        @Override
        public MemberCall nextCall(PendingRequest request) {
            return new MemberCall.Open();
        }

        @Override
        public void onAnswer(PendingRequest request, Send attempt, MemberReply answer) {
            current = new ClientSession(((MemberReply.Opened) answer).session());
            scheduler.discard(request);
            opening = null;
        }

        @Override
        public void onEnd(PendingRequest request, RequestOutcome outcome) {
            opening = null;
            if (outcome instanceof RequestOutcome.Refused refused) {
                List.copyOf(waiting.values()).forEach(it -> scheduler.giveUp(it, _ -> refused, refused.reason()));
            }
        }
    }

    private final class Command implements Operation {
        private final byte[] bytes;
        private final int version;
        /** Null while the command waits for a session. */
        private ClientSession session;

        private long sequence;

        Command(byte[] bytes, int version) {
            this.bytes = bytes;
            this.version = version;
        }

        void join(ClientSession open) {
            session = open;
            sequence = open.beginCommand();
        }

        private void leaveSession() {
            if (session != null) {
                session.endCommand(sequence);
                session = null;
            }
        }

        @Override
        public MemberCall nextCall(PendingRequest request) {
            return session.call(sequence, bytes, version);
        }

        @Override
        public void onAnswer(PendingRequest request, Send attempt, MemberReply answer) {
            if (answer instanceof MemberReply.Answered answered) {
                expiries = 0;
                scheduler.complete(request, new RequestOutcome.Done(answered.result()));
            } else {
                request.notExecuted.set(attempt.attempt());
                onExpired(request);
            }
        }

        private void onExpired(PendingRequest request) {
            if (session.equals(current)) {
                replaceSession();
            }
            if (request.isInDoubt()) {
                scheduler.complete(request, new RequestOutcome.Unknown("the session ended before the answer came"));
            } else {
                leaveSession();
                enqueue(request);
            }
        }

        @Override
        public String timeoutReason(PendingRequest request) {
            return opening != null && session == null ? opening.reason : request.reason;
        }

        @Override
        public void onEnd(PendingRequest request, RequestOutcome outcome) {
            waiting.remove(request.id);
            leaveSession();
            scheduler.emit(new ClientEffect.Complete(request.id, outcome));
        }
    }
}
