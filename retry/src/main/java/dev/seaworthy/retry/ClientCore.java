package dev.seaworthy.retry;

import dev.seaworthy.retry.ClientEffect.Send;
import dev.seaworthy.retry.PendingRequest.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Gets each command executed exactly once, by sending it again within a session (thesis §6.3) until there is an answer
 * or its deadline has come.
 *
 * <pre>
 *   execute, query ────►┌────────────┐──► Send(request, attempt, member, call)
 *   onReply, onLeader ─►│ ClientCore │
 *   onTime ────────────►└────────────┘──► Complete(request, outcome)
 * </pre>
 *
 * <ul>
 *   <li>An answer to any attempt, however late, is the answer to the request.
 *   <li>A command was certainly not executed only if that is known of every attempt.
 *   <li>Only such a command moves to a new session when its own has expired. Any other could be executed twice.
 * </ul>
 *
 * <p>After each event, the caller carries out the {@linkplain #takeEffects effects}, and calls {@link #onTime} at
 * {@link #nextDeadlineNanos}. Times are nanoseconds from 0 on, and never go back. Not thread-safe.
 */
public final class ClientCore {
    /** How many sequences are in use at most, from the first unanswered one on. Further commands wait. */
    public static final int SEQUENCES_MAX = 64;

    /** The pause after a round of failures is the time for an attempt, halved so often: at first, and at last. */
    private static final int FIRST_PAUSE_HALVINGS = 6;

    private static final int LAST_PAUSE_HALVINGS = 2;
    private static final byte[] NOTHING = {};

    private final long attemptNanos;
    private final MemberChoice choice;
    private final TreeMap<Long, PendingRequest> pending = new TreeMap<>();
    private final TreeSet<PendingRequest> alarms = new TreeSet<>(PendingRequest.BY_ALARM);
    /** Commands that wait for a session, or for room in it. */
    private final TreeMap<Long, PendingRequest> waiting = new TreeMap<>();

    private List<ClientEffect> effects = new ArrayList<>();
    /** The session for further commands; null if there is none. */
    private ClientSession session;
    /** The request for a session; null if there is none. */
    private PendingRequest opening;

    private long lastRequest;

    /**
     * Creates a client without a session.
     *
     * @param members how many members there are to ask, at least 1; the nearest one has position 0
     * @param attemptNanos how long to wait for a member before another one is asked as well; at least 1
     */
    public ClientCore(int members, long attemptNanos) {
        if (members < 1 || attemptNanos < 1) {
            throw new IllegalArgumentException(
                    "need a member and time for an attempt, got " + members + " and " + attemptNanos + " ns");
        }
        this.attemptNanos = attemptNanos;
        choice = new MemberChoice(members, attemptNanos);
    }

    /**
     * Takes a command. Commands that are pending together may be executed in any order.
     *
     * @param command must not be changed afterwards
     * @param deadlineNanos when to give up
     * @return the number of the request
     */
    public long execute(long nowNanos, byte[] command, long deadlineNanos) {
        PendingRequest request = begin(Kind.COMMAND, command, deadlineNanos);
        enqueue(request);
        admit(nowNanos);
        return request.id;
    }

    /**
     * Takes a query; otherwise like {@link #execute}.
     *
     * @param stale whether the nearest member may answer from its own state as it is
     */
    public long query(long nowNanos, byte[] query, boolean stale, long deadlineNanos) {
        PendingRequest request = begin(stale ? Kind.STALE_QUERY : Kind.QUERY, query, deadlineNanos);
        send(nowNanos, request);
        return request.id;
    }

    /** Learns the position of the leader. */
    public void onLeader(int member) {
        choice.leads(member);
    }

    /** Takes the reply to an attempt. Replies may come late, twice or never. */
    public void onReply(long nowNanos, Send attempt, MemberReply reply) {
        if (reply instanceof MemberReply.Failed) {
            choice.failed(nowNanos, attempt.member());
        } else {
            choice.answered(attempt.member());
        }
        PendingRequest request = pending.get(attempt.request());
        if (request == null || request.notExecuted.get(attempt.attempt())) {
            return;
        }
        if (reply instanceof MemberReply.Answered answered) {
            complete(request, new RequestOutcome.Done(answered.result()));
        } else if (reply instanceof MemberReply.Opened opened) {
            session = new ClientSession(opened.session());
            forget(request);
        } else if (reply instanceof MemberReply.Failed failed) {
            request.notExecuted.set(attempt.attempt(), failed.notExecuted());
            onFailed(nowNanos, request, attempt, failed.reason());
        } else if (reply instanceof MemberReply.Refused refused) {
            request.notExecuted.set(attempt.attempt());
            onRefused(request, refused.reason());
        } else {
            request.notExecuted.set(attempt.attempt());
            onExpired(request);
        }
        admit(nowNanos);
    }

    private void onFailed(long nowNanos, PendingRequest request, Send attempt, String reason) {
        request.reason = reason;
        if (request.awaited == null || request.awaited.attempt() != attempt.attempt()) {
            return;
        }
        request.awaited = null;
        int rounds = request.attempts / choice.members();
        long pauseNanos = 1 + (attemptNanos >> Math.max(LAST_PAUSE_HALVINGS, FIRST_PAUSE_HALVINGS + 1 - rounds));
        wakeAt(request, request.attempts % choice.members() == 0 ? nowNanos + pauseNanos : nowNanos);
    }

    private void onRefused(PendingRequest request, String reason) {
        List<PendingRequest> refused = request.kind == Kind.OPEN ? List.copyOf(waiting.values()) : List.of(request);
        refused.forEach(it -> giveUp(it, RequestOutcome.Refused::new, reason));
    }

    private void onExpired(PendingRequest request) {
        if (request.session.equals(session)) {
            session = null;
        }
        if (request.isInDoubt()) {
            complete(request, new RequestOutcome.Unknown("the session ended before the answer came"));
        } else {
            leaveSession(request);
            enqueue(request);
        }
    }

    /** Sends again, or gives up, whatever is due. */
    public void onTime(long nowNanos) {
        while (!alarms.isEmpty() && alarms.first().alarmNanos <= nowNanos) {
            PendingRequest request = alarms.first();
            if (request.awaited != null) {
                choice.failed(nowNanos, request.awaited.member());
            }
            if (nowNanos < request.deadlineNanos) {
                send(nowNanos, request);
            } else {
                boolean lacksSession = opening != null && waiting.containsKey(request.id);
                giveUp(request, RequestOutcome.Unavailable::new, lacksSession ? opening.reason : request.reason);
            }
        }
        admit(nowNanos);
    }

    /**
     * Gives up all requests, and the session.
     *
     * @return the session, which the caller should end; empty if none is open
     */
    public Optional<SessionId> close() {
        for (PendingRequest request : List.copyOf(pending.values())) {
            if (request.kind == Kind.OPEN) {
                forget(request);
            } else {
                giveUp(request, RequestOutcome.Unavailable::new, "the client was closed");
            }
        }
        Optional<SessionId> open = Optional.ofNullable(session).map(ClientSession::id);
        session = null;
        return open;
    }

    /** The position of the member to which a command would be sent now. */
    public int preferredMember(long nowNanos) {
        return choice.leaderOrNearest(nowNanos);
    }

    /** When {@link #onTime} is to be called; {@link Long#MAX_VALUE} if there is nothing to wait for. */
    public long nextDeadlineNanos() {
        return alarms.isEmpty() ? Long.MAX_VALUE : alarms.first().alarmNanos;
    }

    /** Returns what is to be done since the last call, in order. */
    public List<ClientEffect> takeEffects() {
        List<ClientEffect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }

    private PendingRequest begin(Kind kind, byte[] bytes, long deadlineNanos) {
        PendingRequest request = new PendingRequest(++lastRequest, kind, bytes, deadlineNanos);
        pending.put(request.id, request);
        return request;
    }

    private void enqueue(PendingRequest command) {
        command.awaited = null;
        waiting.put(command.id, command);
        wakeAt(command, command.deadlineNanos);
    }

    /** Sends waiting commands while the session has room, and asks for a session as long as one is wanted. */
    private void admit(long nowNanos) {
        while (!waiting.isEmpty() && session != null && session.hasRoom()) {
            PendingRequest command = waiting.pollFirstEntry().getValue();
            command.session = session;
            command.sequence = session.begin();
            send(nowNanos, command);
        }
        if (!waiting.isEmpty() && session == null && opening == null) {
            opening = begin(Kind.OPEN, NOTHING, Long.MAX_VALUE);
            send(nowNanos, opening);
        } else if (waiting.isEmpty() && opening != null) {
            // Deadlines may be shorter than an attempt, and the next command must not wait for the same member.
            if (opening.awaited != null) {
                choice.failed(nowNanos, opening.awaited.member());
            }
            forget(opening);
        }
    }

    private void send(long nowNanos, PendingRequest request) {
        boolean stale = request.kind == Kind.STALE_QUERY;
        MemberCall call = switch (request.kind) {
            case OPEN -> new MemberCall.Open();
            case COMMAND -> request.session.call(request.sequence, request.bytes);
            case QUERY, STALE_QUERY -> new MemberCall.Query(request.bytes, stale);
        };
        int member = stale ? choice.nearest(nowNanos) : choice.leaderOrNearest(nowNanos);
        request.awaited = new Send(request.id, ++request.attempts, member, call);
        effects.add(request.awaited);
        wakeAt(request, nowNanos + attemptNanos);
    }

    private void wakeAt(PendingRequest request, long atNanos) {
        alarms.remove(request);
        request.alarmNanos = Math.min(atNanos, request.deadlineNanos);
        alarms.add(request);
    }

    private void giveUp(PendingRequest request, Function<String, RequestOutcome> ifNotExecuted, String reason) {
        complete(request, request.isInDoubt() ? new RequestOutcome.Unknown(reason) : ifNotExecuted.apply(reason));
    }

    private void complete(PendingRequest request, RequestOutcome outcome) {
        forget(request);
        effects.add(new ClientEffect.Complete(request.id, outcome));
    }

    private void forget(PendingRequest request) {
        pending.remove(request.id);
        waiting.remove(request.id);
        alarms.remove(request);
        leaveSession(request);
        if (request.kind == Kind.OPEN) {
            opening = null;
        }
    }

    private static void leaveSession(PendingRequest request) {
        if (request.session != null) {
            request.session.end(request.sequence);
            request.session = null;
        }
    }
}
