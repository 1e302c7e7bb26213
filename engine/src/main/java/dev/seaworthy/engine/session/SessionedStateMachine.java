package dev.seaworthy.engine.session;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.host.DefensiveCopies;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.Session.Answer;
import dev.seaworthy.engine.session.SessionCommand.Close;
import dev.seaworthy.engine.session.SessionCommand.Execute;
import dev.seaworthy.engine.session.SessionCommand.KeepAlive;
import dev.seaworthy.engine.session.SessionCommand.Open;
import dev.seaworthy.engine.session.SessionReply.Status;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Executes every command of a client at most once on an inner state machine, however often the log holds it, and
 * answers each {@link SessionCommand} with a {@link SessionReply} (thesis §6.3). Bytes that are not a valid session
 * command get a reply with {@link Status#MALFORMED}, so that a client cannot halt a replica.
 *
 * <p>A snapshot consists of the following, in this order and big-endian: version 2 as a byte; {@link #lastApplied} and
 * {@link #timeNanos} as 64 bits each; the limits, with sessionsMax and outstandingMax as 32 bits, resultBytesMax and
 * sessionTtlNanos as 64 bits; the number of sessions as 32 bits; the sessions in ascending order of client id; and the
 * inner state machine's snapshot in the remaining bytes. A session is its client id, the index and the cluster time of
 * the client's last command, and its first unanswered sequence, as 64 bits each; the number of its answers as 32 bits;
 * and the answers in ascending order of sequence. An answer is its sequence as 64 bits, the size of its result as 32
 * bits, and the result.
 *
 * <p>Not thread-safe. Calls never overlap, as {@link StateMachine} describes.
 */
public final class SessionedStateMachine implements StateMachine, Digested {
    private static final byte VERSION = 2;
    private static final int BUFFER_BYTES = 8 << 10;

    private final StateMachine inner;
    private final SessionLimits limits;
    private SessionTable table;
    private long lastApplied;
    private long timeNanos;

    /**
     * Wraps a state machine that has applied nothing yet or is about to be restored.
     *
     * @param inner must not be called by anyone else from now on
     * @param limits must be the same on every replica, for the cluster's whole life
     */
    public SessionedStateMachine(StateMachine inner, SessionLimits limits) {
        this.inner = inner;
        this.limits = limits;
        table = new SessionTable(limits);
    }

    /**
     * Applies a session command.
     *
     * @param command an encoded {@link SessionCommand}
     * @return an encoded {@link SessionReply}
     */
    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        return apply(index, timeNanos, command, own -> inner.apply(index, timeNanos, own));
    }

    /**
     * The same for a caller that executes commands on the inner state machine itself. Not part of the supported API.
     *
     * @param executor gets a client's command if it is new, and returns its result
     */
    public byte[] apply(long index, long timeNanos, byte[] command, UnaryOperator<byte[]> executor) {
        advance(index, timeNanos);
        SessionCommand decoded;
        try {
            decoded = SessionCommand.decode(command);
        } catch (IllegalArgumentException e) {
            return SessionReply.of(Status.MALFORMED).encode();
        }
        return carryOut(decoded, executor).encode();
    }

    /** Moves to an entry, and expires the sessions that are due at its cluster time. {@link #apply} includes this. */
    public void advance(long index, long timeNanos) {
        assert index > lastApplied : "applied " + index + " after " + lastApplied;
        assert timeNanos >= this.timeNanos : "cluster time " + timeNanos + " after " + this.timeNanos;
        lastApplied = index;
        this.timeNanos = timeNanos;
        table.expire(timeNanos);
    }

    private SessionReply carryOut(SessionCommand command, UnaryOperator<byte[]> executor) {
        if (command instanceof Execute execute) {
            return execute(execute, executor);
        }
        if (command instanceof Open open) {
            table.open(lastApplied, timeNanos);
            return SessionReply.opened(lastApplied, open.nonce());
        }
        if (command instanceof KeepAlive keepAlive) {
            Session session = table.touch(keepAlive.clientId(), lastApplied, timeNanos, keepAlive.firstUnanswered());
            return SessionReply.of(session == null ? Status.EXPIRED : Status.ALIVE);
        }
        boolean closed = table.close(((Close) command).clientId());
        return SessionReply.of(closed ? Status.CLOSED : Status.EXPIRED);
    }

    private SessionReply execute(Execute execute, UnaryOperator<byte[]> executor) {
        Session session = table.touch(execute.clientId(), lastApplied, timeNanos, execute.firstUnanswered());
        if (session == null) {
            return SessionReply.of(Status.EXPIRED);
        }
        if (execute.sequence() < session.firstUnanswered()) {
            return SessionReply.of(Status.STALE);
        }
        Answer earlier = session.answers().get(execute.sequence());
        if (earlier != null) {
            return SessionReply.answered(Status.REPEATED, earlier.result());
        }
        if (table.isOverrun(session, execute.sequence())) {
            return SessionReply.of(Status.OVERRUN);
        }
        if (inner.lastApplied() >= lastApplied) {
            throw new IllegalStateException("the state machine has applied entry " + inner.lastApplied()
                    + " already: behind sessions, it must start empty and not persist its state by itself");
        }
        // The decoded command is a copy already.
        byte[] given = Objects.requireNonNull(executor.apply(execute.command()), "a state machine's result");
        byte[] result = DefensiveCopies.answer(inner, given);
        table.storeAnswer(session, execute.sequence(), result);
        return SessionReply.answered(Status.APPLIED, result);
    }

    /** Passes the query to the inner state machine and returns its result. */
    @Override
    public byte[] query(byte[] query) {
        return DefensiveCopies.query(inner, query);
    }

    /** Takes constant time, plus the time of the inner state machine's own snapshot. */
    @Override
    public SnapshotView snapshot() {
        return new View(lastApplied, timeNanos, table.view(), inner.snapshot());
    }

    private record View(long lastApplied, long timeNanos, SessionTable.View table, SnapshotView inner)
            implements SnapshotView {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            SnapshotOutput buffered = SnapshotOutput.over(out);
            buffered.write(VERSION);
            buffered.writeLong(lastApplied);
            buffered.writeLong(timeNanos);
            table.writeTo(buffered);
            inner.writeTo(buffered);
            buffered.flush();
        }
    }

    @Override
    public void restore(InputStream stream) throws IOException {
        load(stream).install();
    }

    /** Restores the inner state machine, and leaves the sessions to the installer. */
    SnapshotLoader.Installer load(InputStream stream) throws IOException {
        BufferedInputStream buffered = new BufferedInputStream(stream, BUFFER_BYTES);
        SnapshotInput in = new SnapshotInput(buffered);
        in.version(VERSION);
        long index = in.number("lastApplied", 0, Long.MAX_VALUE - 1); // the bound keeps the next index from overflowing
        long time = in.number("timeNanos", 0, Long.MAX_VALUE);
        SessionTable restored = SessionTable.read(in, limits, index, time);
        inner.restore(buffered); // first: if it refuses, nothing has changed yet
        return () -> {
            table = restored;
            lastApplied = index;
            timeNanos = time;
        };
    }

    /** Index of the last command seen, whether or not it reached the inner state machine. */
    @Override
    public long lastApplied() {
        return lastApplied;
    }

    /** True: the inner state machine gets copies, unless it shares arrays as well. */
    @Override
    public boolean sharesArrays() {
        return true;
    }

    @Override
    public boolean restoresInBackground() {
        return inner.restoresInBackground();
    }

    /** The state machine that executes the commands. */
    public StateMachine inner() {
        return inner;
    }

    /** Cluster time of the last command seen, in nanoseconds. */
    public long timeNanos() {
        return timeNanos;
    }

    /** Number of open sessions. */
    public int sessions() {
        return table.size();
    }

    /** Total size in bytes of the answers kept. */
    public long resultBytes() {
        return table.resultBytes();
    }

    SessionTable.View tableView() {
        return table.view();
    }

    /** Takes constant time if the inner state machine is {@link Digested}; otherwise reads its whole state. */
    @Override
    public StateDigest digest() {
        Digest digest = new Digest().add(lastApplied).add(timeNanos);
        digest.add(limits.sessionsMax()).add(limits.outstandingMax());
        digest.add(limits.resultBytesMax()).add(limits.sessionTtlNanos());
        table.addTo(digest);
        if (inner instanceof Digested digested) {
            StateDigest innerDigest = digested.digest();
            return StateDigest.of(digest.add(innerDigest.high()).add(innerDigest.low()));
        }
        DigestingOutput walked = new DigestingOutput(digest);
        try {
            inner.snapshot().writeTo(walked);
        } catch (IOException e) {
            throw new UncheckedIOException("nothing here can fail", e);
        }
        return StateDigest.of(walked.finish());
    }
}
