package dev.seaworthy.sim.client;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.retry.ClientCore;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Performs one operation at a time through the {@link ClientCore} of the client library, which alone decides whom to
 * ask and what the outcome is. The history records what it says. Each client has another node as its nearest. Not
 * thread safe.
 */
public final class LibraryClient implements SimClient {
    /** A run has only one. */
    public static final long CLUSTER_ID = 1;

    /** What a correct replica replies to a command of a client that has one command at a time. */
    private static final Set<SessionReply.Status> COMMAND_STATUSES =
            EnumSet.of(SessionReply.Status.APPLIED, SessionReply.Status.REPEATED, SessionReply.Status.EXPIRED);

    private final int number;
    private final ClientTiming timing;
    private final Script script;
    private final Scenario scenario;
    private final ClientWorld world;
    private final HistoryRecorder history;
    private final ClientCore core;
    /** What was sent for the open operation, including requests for a session. */
    private final List<ClientEffect.Send> attempts = new ArrayList<>();

    /** The attempts at its query that have no reply, oldest first. */
    private final List<ClientEffect.Send> unanswered = new ArrayList<>();

    private long wakeToken;
    private long process;
    private long nextOperation;
    private ClientOperation open;
    private int recorded;
    private long invokedAt;

    LibraryClient(
            int number,
            ClientTiming timing,
            Script script,
            Scenario scenario,
            ClientWorld world,
            HistoryRecorder history) {
        this.number = number;
        this.timing = timing;
        this.script = script;
        this.scenario = scenario;
        this.world = world;
        this.history = history;
        core = new ClientCore(scenario.nodes(), timing.spec().retryNanos());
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
        ClientEffect.Send attempt = attempts.get(reply.attempt() - 1);
        unanswered.remove(attempt);
        if (open.isWrite() && reply.kind() == ClientReply.Kind.ANSWERED) {
            core.onLeader(attempt.member());
        }
        try {
            core.onReply(now, attempt, decode(attempt, node, reply));
            carryOut(now, reply.index());
        } catch (IllegalArgumentException e) {
            history.onInvalidAnswer(open, e.getMessage());
        }
    }

    /** @throws IllegalArgumentException if no correct replica replies so */
    private static MemberReply decode(ClientEffect.Send attempt, int node, ClientReply reply) {
        if (reply.kind() != ClientReply.Kind.ANSWERED) {
            return new MemberReply.Failed(reply.kind() == ClientReply.Kind.REFUSED, reply.reason());
        } else if (attempt.call() instanceof MemberCall.Query) {
            return new MemberReply.Answered(reply.result());
        }
        SessionReply session = SessionReply.decode(reply.result());
        boolean possible = attempt.call() instanceof MemberCall.Open
                ? session.status() == SessionReply.Status.OPENED
                : COMMAND_STATUSES.contains(session.status());
        if (!possible) {
            throw new IllegalArgumentException("its session says " + session.status());
        }
        return SessionWire.reply(attempt.call(), CLUSTER_ID, new ApplicationRequest.Submitted(session, node));
    }

    @Override
    public boolean onWake(long now, long token) {
        if (token != wakeToken) {
            return false;
        }
        if (open == null) {
            invoke(now, script.operation(nextOperation++));
        } else {
            if (now >= lostNanos()) {
                core.onReply(now, unanswered.remove(0), new MemberReply.Failed(false, "ping timeout"));
            }
            core.onTime(now);
            carryOut(now, 0);
        }
        return true;
    }

    /** When the oldest attempt fails. This network loses messages unnoticed, where pings would end a connection. */
    private long lostNanos() {
        return unanswered.isEmpty()
                ? Long.MAX_VALUE
                : unanswered.get(0).sentNanos()
                        + scenario.nodes() * timing.spec().retryNanos();
    }

    @Override
    public long waitsSince() {
        return open == null ? -1 : invokedAt;
    }

    @Override
    public boolean isDone() {
        return open == null && nextOperation == timing.operationsInAll();
    }

    private void think(long now) {
        open = null;
        wakeToken++;
        nextOperation = timing.next(number, nextOperation);
        if (!isDone()) {
            long earliest = nextOperation < timing.operations() ? now : scenario.healNanos();
            world.wakeAt(number, Math.max(earliest, timing.beginNanos(number, nextOperation, now)), wakeToken);
        }
    }

    private void invoke(long now, ClientOperation operation) {
        if (world.leavesOut(operation)) {
            think(now);
            return;
        }
        open = operation;
        invokedAt = now;
        attempts.clear();
        unanswered.clear();
        recorded = open.isRecorded() ? history.invoked(process, open) : -1;
        world.onOperationBegun(open, recorded);
        long giveUpAt = now + timing.spec().giveUpNanos();
        // From the heal on, everything must be answered.
        long deadline = giveUpAt < scenario.healNanos() ? giveUpAt : Long.MAX_VALUE;
        if (open.isRead()) {
            core.query(now, open.encode(), open.request() == ClientRequest.Kind.LOCAL_READ, deadline);
        } else {
            core.execute(now, open.encode(), deadline);
        }
        carryOut(now, 0);
    }

    /** @param index the log index of the reply that the core has just taken; 0 if there is none */
    private void carryOut(long now, long index) {
        for (ClientEffect effect : core.takeEffects()) {
            if (effect instanceof ClientEffect.Send send) {
                send(send);
            } else if (effect instanceof ClientEffect.Complete complete) {
                record(complete.outcome(), index);
                think(now);
            }
        }
        if (open != null) {
            world.wakeAt(number, Math.max(now, Math.min(core.nextDeadlineNanos(), lostNanos())), ++wakeToken);
        }
    }

    private void send(ClientEffect.Send send) {
        if (send.call() instanceof MemberCall.Execute execute) {
            history.numbered(execute.session().number(), execute.sequence(), open);
        }
        attempts.add(send);
        if (send.call() instanceof MemberCall.Query) {
            unanswered.add(send);
        }
        byte[] body = send.call() instanceof MemberCall.Query query
                ? query.query()
                : new ApplicationCommand.Submit(
                                open.version(),
                                SessionWire.request(send.call()).command().encode())
                        .encode();
        world.send(
                1 + (number - 1 + send.member()) % scenario.nodes(),
                new ClientRequest(number, open.number(), attempts.size(), open.request(), 0, body));
    }

    private void record(RequestOutcome outcome, long index) {
        if (outcome instanceof RequestOutcome.Done done) {
            ClientOperation operation = open;
            Object answer = script.decodeAnswer(operation, done.result());
            if (operation.isRecorded()) {
                history.answered(recorded, answer, index);
            } else {
                history.answeredLocally(operation, answer, index);
            }
            world.onOperationEnded(operation, recorded, () -> Client.describe(operation, answer), index);
        } else if (outcome instanceof RequestOutcome.Unknown) {
            history.unknown(recorded);
            process = history.nextProcess(process);
            world.onOperationEnded(open, recorded, () -> "unknown", 0);
        } else {
            if (open.isRecorded()) {
                history.failed(recorded);
            }
            world.onOperationEnded(open, recorded, () -> "refused", 0);
        }
    }
}
