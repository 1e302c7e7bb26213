package dev.seaworthy.sim.client;

import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import java.util.BitSet;
import java.util.function.LongConsumer;

/**
 * A client that performs one operation at a time, asking one node after another until it gets an answer. It opens a
 * session before its first write, unless the scenario has no sessions.
 *
 * <pre>
 *   thinks --invokes--> waits for one node --refused or no answer--> asks the next, at once or after a pause
 *             ^                |                                          |
 *             +---answered-----+------------- gives up -------------------+
 * </pre>
 *
 * <p>What the client may conclude:
 *
 * <ul>
 *   <li>All attempts at an operation carry the same client id and sequence, so an answer to any of them, however late,
 *       is the answer to the operation.
 *   <li>A refusal concerns one attempt only. The operation certainly had no effect if every attempt was refused, and
 *       only then.
 *   <li>An answer that the session has expired concerns that attempt and all later ones, but not earlier ones, which
 *       may have been executed while the session was open.
 *   <li>If the client gives up for any other reason, the outcome stays unknown: the client continues as a new process,
 *       with its next sequence or with a new session.
 *   <li>From the heal on the client does not give up, because then everything must be answered.
 *   <li>Without sessions, a write that a node may have accepted is not sent again, since it could be executed twice. If
 *       no answer comes, its outcome stays unknown, after the heal too.
 * </ul>
 *
 * <p>Driven by events, each of which carries the virtual time. Not thread safe.
 */
public final class Client implements SimClient {
    private enum Phase {
        THINKING,
        WAITING,
        BACKING_OFF,
        WAITING_FOR_HEAL,
        DONE
    }

    private final int number;
    private final ClientTiming timing;
    private final Script script;
    private final long healNanos;
    private final ClientWorld world;
    private final HistoryRecorder history;
    private final boolean usesSessions;
    private final BitSet refusedAttempts = new BitSet();

    private Phase phase = Phase.THINKING;
    private long wakeToken;
    private long process;
    private int leader;

    /** The client id of its session; 0 while it has none. */
    private long session;

    private long sessionsAskedFor;
    /** The smallest sequence whose answer the client still wants. */
    private long firstUnanswered;
    /** The highest index that the client knows to be applied on some node. */
    private long seenIndex;

    private long nextOperation;
    private ClientOperation open;
    private int recorded;
    private ClientRequest request;
    private int asked;
    private boolean followedHint;
    private long invokedAt;

    Client(
            int number,
            ClientTiming timing,
            Script script,
            long healNanos,
            ClientWorld world,
            HistoryRecorder history,
            boolean usesSessions) {
        this.usesSessions = usesSessions;
        this.number = number;
        this.timing = timing;
        this.script = script;
        this.healNanos = healNanos;
        this.world = world;
        this.history = history;
        process = history.newClient();
    }

    @Override
    public void start(long now) {
        think(now);
    }

    @Override
    public void onReply(long now, int node, ClientReply reply) {
        if (open == null || reply.operation() != open.number()) {
            return;
        }
        switch (reply.kind()) {
            case ANSWERED -> {
                // Any node that is up to date answers reads, not only the leader.
                leader = open.isRead() ? leader : node;
                answered(now, reply);
            }
            case REFUSED -> {
                refusedAttempts.set(reply.attempt());
                learnLeader(node, reply.leaderHint());
                if (isCurrent(reply)) {
                    askElsewhere(now);
                }
            }
            case UNKNOWN -> {
                learnLeader(node, reply.leaderHint());
                if (isCurrent(reply) && mayRepeat()) {
                    backOff(now);
                } else if (isCurrent(reply)) {
                    end(now);
                }
            }
        }
    }

    @Override
    public boolean onWake(long now, long token) {
        if (token != wakeToken || phase == Phase.DONE) {
            return false;
        }
        switch (phase) {
            case THINKING, WAITING_FOR_HEAL -> invoke(now);
            case WAITING -> {
                // The node is down or cut off; if it was the leader, assume that it no longer is.
                leader = leader == asked ? 0 : leader;
                if (mayRepeat()) {
                    giveUpOr(now, this::sendRequest);
                } else {
                    end(now);
                }
            }
            case BACKING_OFF -> giveUpOr(now, this::sendRequest);
            case DONE -> throw new IllegalStateException("c" + number + " is done and waits for nothing");
        }
        return true;
    }

    @Override
    public long waitsSince() {
        return open == null ? -1 : invokedAt;
    }

    @Override
    public boolean isDone() {
        return phase == Phase.DONE;
    }

    /** The operation in progress; null if there is none. */
    public ClientOperation open() {
        return open;
    }

    private void think(long now) {
        nextOperation = timing.next(number, nextOperation);
        if (nextOperation == timing.operationsInAll()) {
            phase = Phase.DONE;
        } else if (nextOperation >= timing.operations() && now < healNanos) {
            phase = Phase.WAITING_FOR_HEAL;
            wake(healNanos);
        } else {
            phase = Phase.THINKING;
            wake(timing.beginNanos(number, nextOperation, now));
        }
    }

    private void invoke(long now) {
        if (nextOperation >= timing.operations() && now < healNanos) {
            think(now);
            return;
        }
        ClientOperation next = script.operation(nextOperation);
        if (world.leavesOut(next)) {
            nextOperation++;
            think(now);
            return;
        }
        if (next.isWrite() && session == 0 && usesSessions) {
            // The client asks for a session until it gets one, because the operation itself has not begun yet.
            begin(now, new SessionOpening(number, - ++sessionsAskedFor));
            return;
        }
        nextOperation++;
        begin(now, next);
    }

    private void begin(long now, ClientOperation operation) {
        open = operation;
        invokedAt = now;
        refusedAttempts.clear();
        followedHint = false;
        recorded = open.isRecorded() ? history.invoked(process, open) : -1;
        world.onOperationBegun(open, recorded);
        if (open.isWrite() && firstUnanswered == 0) {
            firstUnanswered = sequenceOf(open.number());
        }
        boolean anyState =
                open.request() != ClientRequest.Kind.LOCAL_READ || timing.takesAnyState(number, open.number());
        request = new ClientRequest(number, open.number(), 0, open.request(), anyState ? 0 : seenIndex, body());
        int first = open.request() == ClientRequest.Kind.LOCAL_READ ? 0 : leader;
        sendRequest(now, timing.firstNode(number, open.number(), first));
    }

    private byte[] body() {
        if (open.isOpening()) {
            return new SessionCommand.Open(sessionsAskedFor).encode();
        }
        if (open.isRead()) {
            return open.encode();
        }
        if (!usesSessions) {
            // The array identifies the command's entry, so it must not be that of another operation.
            return open.encode().clone();
        }
        long sequence = sequenceOf(open.number());
        return new SessionCommand.Execute(session, sequence, firstUnanswered, open.encode()).encode();
    }

    /** The sequence of an operation, which is the same in every session. */
    private static long sequenceOf(long operation) {
        return operation + 1;
    }

    /** The operation that has this sequence. */
    public static long operationOf(long sequence) {
        return sequence - 1;
    }

    private void sendRequest(long now) {
        followedHint = false;
        boolean leaderIsElsewhere = leader != 0 && leader != asked;
        sendRequest(now, leaderIsElsewhere ? leader : timing.nextNode(number, open.number(), request.attempt(), asked));
    }

    private void sendRequest(long now, int node) {
        asked = node;
        request = request.nextAttempt();
        phase = Phase.WAITING;
        if (mayRepeat()) {
            wakeBeforeGivingUp(now, timing.spec().retryNanos());
        } else {
            wake(now + timing.spec().giveUpNanos());
        }
        world.send(node, request);
    }

    /**
     * Follows the first hint at once, but backs off before the next one, because two nodes may each believe that the
     * other leads.
     */
    private void askElsewhere(long now) {
        if (leader != 0 && leader != asked && !followedHint) {
            followedHint = true;
            sendRequest(now, leader);
        } else {
            backOff(now);
        }
    }

    private void backOff(long now) {
        phase = Phase.BACKING_OFF;
        wakeBeforeGivingUp(now, timing.backOffNanos(number, open.number(), request.attempt()));
    }

    /** Whether the operation can be sent again although an earlier attempt may be executed. */
    private boolean mayRepeat() {
        return usesSessions || open.isRead();
    }

    private boolean isCurrent(ClientReply reply) {
        return phase == Phase.WAITING && reply.attempt() == request.attempt();
    }

    private void learnLeader(int node, long hint) {
        if (hint != 0 && hint != node) {
            leader = (int) hint;
        } else if (leader == node) {
            leader = 0;
        }
    }

    private void answered(long now, ClientReply reply) {
        try {
            if (open.isOpening()) {
                opened(now, SessionReply.decode(reply.result()));
            } else if (open.isRead() || !usesSessions) {
                answered(now, reply, reply.result());
            } else {
                answered(now, reply, SessionReply.decode(reply.result()));
            }
        } catch (IllegalArgumentException e) {
            history.onInvalidAnswer(open, e.getMessage());
        }
    }

    private void opened(long now, SessionReply reply) {
        if (reply.status() != SessionReply.Status.OPENED || reply.nonce() != sessionsAskedFor) {
            throw new IllegalArgumentException("instead of its session it got " + reply);
        }
        session = reply.clientId();
        firstUnanswered = 0;
        history.opened(session, number);
        world.onOperationEnded(open, recorded, () -> "session " + session, 0);
        open = null;
        invoke(now);
    }

    private void answered(long now, ClientReply reply, SessionReply session) {
        switch (session.status()) {
            case APPLIED, REPEATED -> {
                firstUnanswered = 0;
                answered(now, reply, session.result());
            }
            case EXPIRED -> expired(now, reply.attempt());
            case OVERRUN -> {
                // The client wanted too many answers at once: from now on it wants only this one.
                refusedAttempts.set(reply.attempt());
                firstUnanswered = sequenceOf(open.number());
                request = request.with(body());
                if (isCurrent(reply)) {
                    backOff(now);
                }
            }
            // The client waits only for its newest command, so the command can be neither stale nor malformed; and it
            // does not manage a session.
            case STALE, MALFORMED, OPENED, ALIVE, CLOSED ->
                throw new IllegalArgumentException("its session says " + session.status());
        }
    }

    private void expired(long now, int attempt) {
        refusedAttempts.set(attempt);
        session = 0;
        end(now);
    }

    private void answered(long now, ClientReply reply, byte[] result) {
        Object answer = script.decodeAnswer(open, result);
        seenIndex = Math.max(seenIndex, reply.index());
        if (open.isRecorded()) {
            history.answered(recorded, answer, reply.index());
        } else {
            history.answeredLocally(open, answer, reply.index());
        }
        ClientOperation done = open;
        world.onOperationEnded(done, recorded, () -> describe(done, answer), reply.index());
        open = null;
        think(now);
    }

    public static String describe(ClientOperation operation, Object answer) {
        try {
            Object output = operation.isAboutAll() ? null : operation.output(answer);
            return output == null ? "done" : output.toString();
        } catch (IllegalArgumentException | IllegalStateException noSuchAnswer) {
            return "answered";
        }
    }

    private void giveUpOr(long now, LongConsumer step) {
        if (now >= giveUpAt()) {
            giveUp(now);
        } else {
            step.accept(now);
        }
    }

    private void giveUp(long now) {
        if (open.isWrite()) {
            if (timing.startsNewSession(number, open.number())) {
                session = 0;
            } else if (!timing.stillWants(number, open.number())) {
                firstUnanswered = 0;
            }
        }
        end(now);
    }

    /** The operation ends without an answer. */
    private void end(long now) {
        if (open.isRecorded()) {
            if (isRefused()) {
                history.failed(recorded);
            } else {
                history.unknown(recorded);
                process = history.nextProcess(process);
            }
        }
        world.onOperationEnded(open, recorded, () -> isRefused() ? "refused" : "unknown", 0);
        open = null;
        think(now);
    }

    private boolean isRefused() {
        return refusedAttempts.cardinality() == request.attempt();
    }

    /** When to give up on the operation; never if it would still be open at the heal, or if it opens a session. */
    private long giveUpAt() {
        long at = invokedAt + timing.spec().giveUpNanos();
        return at < healNanos && !open.isOpening() ? at : Long.MAX_VALUE;
    }

    private void wakeBeforeGivingUp(long now, long nanos) {
        // Without a session, the client may have waited for an answer beyond that time.
        wake(Math.min(now + nanos, Math.max(now, giveUpAt())));
    }

    private void wake(long atNanos) {
        world.wakeAt(number, atNanos, ++wakeToken);
    }
}
