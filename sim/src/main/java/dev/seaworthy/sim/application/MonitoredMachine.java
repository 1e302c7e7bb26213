package dev.seaworthy.sim.application;

import static dev.seaworthy.sim.event.Sentence.index;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Wraps the state machine under test and records which commands reach it, so that the oracles need not trust the
 * replies of the session layer around it. If the state machine throws, this is reported as a violation before any
 * consequence of it. Not thread safe.
 */
public final class MonitoredMachine implements StateMachine, IncrementalWork, Digested, DigestSource.Provider {
    /** The property that a state machine answers every command and query. */
    public static final String ANSWERS = "StateMachineAnswers";

    /** The property that a state machine which shares arrays leaves the bytes of its commands as they are. */
    static final String SHARED_ARRAYS = "SharedArrays";

    /** The property that a query leaves the state as it is. */
    static final String READ_ONLY_QUERY = "ReadOnlyQuery";

    private final StateMachine inner;
    private final IncrementalWork work;
    private final Digested digested;
    private final String place;
    private final ViolationSink sink;
    private Consumer<Callback> callbacks = callback -> {};
    private long lastExecuted;

    public MonitoredMachine(StateMachine inner, String place, ViolationSink sink) {
        this(inner, inner instanceof Digested digested ? digested : null, place, sink);
    }

    /** @param digested digests the state in constant time; null if only a snapshot can be digested */
    public MonitoredMachine(StateMachine inner, Digested digested, String place, ViolationSink sink) {
        this.digested = digested;
        this.inner = inner;
        work = IncrementalWork.of(inner);
        this.place = place;
        this.sink = sink;
    }

    /** Reports the calls from now on, and returns this object. */
    public MonitoredMachine reportingCallsTo(Consumer<Callback> listener) {
        callbacks = listener;
        return this;
    }

    /** The index of the last command executed since the process started; 0 if there was none. */
    public long lastExecuted() {
        return lastExecuted;
    }

    @Override
    public boolean prepare(long index, long timeNanos, byte[] command) {
        try {
            return work.prepare(index, timeNanos, command);
        } catch (Throwable e) {
            report("while applying the command at index " + index, e);
            throw e;
        }
    }

    @Override
    public boolean needsCleanup() {
        return work.needsCleanup();
    }

    @Override
    public void cleanUp() {
        work.cleanUp();
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        callbacks.accept(Callback.APPLY);
        lastExecuted = index;
        byte[] before = inner.sharesArrays() ? command.clone() : command;
        try {
            byte[] answer = answer(inner.apply(index, timeNanos, command), "apply");
            if (inner.sharesArrays() && !Arrays.equals(before, command)) {
                sink.report(
                        SHARED_ARRAYS,
                        "COMMAND_CHANGED",
                        "the state machine of ",
                        place,
                        " changed the bytes of the command at ",
                        index(index),
                        ", although sharesArrays() is true: the log holds the same array,",
                        " and sends it to other replicas");
            }
            return answer;
        } catch (Throwable e) {
            report("while applying the command at index " + index, e);
            throw e;
        }
    }

    @Override
    public DigestSource digestSource() {
        return DigestSource.of(inner);
    }

    @Override
    public byte[] query(byte[] query) {
        callbacks.accept(Callback.QUERY);
        // The description is a snapshot, which a state without a digest of its own needs anyway.
        StateDescription described = digested == null ? describe() : null;
        StateDigest before = digested == null ? null : digested.digest();
        byte[] answer = answerQuery(query);
        if (digested != null
                ? !before.equals(digested.digest())
                : !Arrays.equals(described.content(), describe().content())) {
            sink.report(
                    READ_ONLY_QUERY,
                    "QUERY_CHANGED_STATE",
                    "a query changed the state of ",
                    place,
                    ", which only apply may do, because queries are not replicated",
                    described == null ? "" : describe().insteadOf(described));
        }
        return answer;
    }

    /** Prepares a query for a worker. A state machine that checks its queries does so here. */
    Evaluator.Query prepare(Supplier<Evaluator.Query> query) {
        callbacks.accept(Callback.QUERY);
        try {
            return query.get();
        } catch (RuntimeException | Error e) {
            report("during a query", e);
            return ForwardingEvaluator.queryOf(() -> {
                throw e;
            });
        }
    }

    private byte[] answerQuery(byte[] query) {
        try {
            return answer(inner.query(query), "query");
        } catch (Throwable e) {
            // A replica survives every other error of a query, so no crash would show it.
            report("during a query", e, !(e instanceof OutOfMemoryError));
            throw e;
        }
    }

    /** Writes every view more than once, as a node does for a backup and after a lack of space. */
    @Override
    public SnapshotView snapshot() {
        SnapshotView view = capture();
        return out -> {
            if (!Arrays.equals(bytesOf(view), bytesOf(view))) {
                sink.report(
                        "Snapshot",
                        "NOT_REPEATABLE",
                        "the state machine of ",
                        place,
                        " wrote other bytes the second time that one snapshot was written:",
                        " a view must not use up its content");
            }
            view.writeTo(out);
        };
    }

    private byte[] bytesOf(SnapshotView view) throws IOException {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        try {
            view.writeTo(whole);
        } catch (Throwable e) {
            report("while writing a snapshot", e);
            throw e;
        }
        return whole.toByteArray();
    }

    private SnapshotView capture() {
        try {
            return inner.snapshot();
        } catch (Throwable e) {
            report("while capturing its state", e);
            throw e;
        }
    }

    @Override
    public void restore(InputStream in) throws IOException {
        callbacks.accept(Callback.RESTORE);
        try {
            inner.restore(in);
        } catch (Throwable e) {
            // No violation yet: that is also how a damaged snapshot is refused.
            sink.onThrown(e);
            throw e;
        }
    }

    @Override
    public SnapshotLoader snapshotLoader() {
        return work.snapshotLoader();
    }

    @Override
    public long lastApplied() {
        return inner.lastApplied();
    }

    @Override
    public boolean sharesArrays() {
        return inner.sharesArrays();
    }

    @Override
    public boolean restoresInBackground() {
        return inner.restoresInBackground();
    }

    /** Takes constant time if the state machine is {@link Digested}; otherwise digests a whole snapshot. */
    @Override
    public StateDigest digest() {
        try {
            return digested != null ? digested.digest() : StateDigest.of(new Digest().add(bytesOf(capture())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException | Error e) {
            sink.onThrown(e);
            throw e;
        }
    }

    /** The state for people: its {@code toString}, unless that is the one of all objects, and its snapshot. */
    public StateDescription describe() {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try {
            inner.snapshot().writeTo(content);
            boolean overridden = inner.getClass().getMethod("toString").getDeclaringClass() != Object.class;
            return new StateDescription(overridden ? inner.toString() : "", content.toByteArray());
        } catch (IOException | RuntimeException | NoSuchMethodException e) {
            // The run without a trace meets it, too, where it matters.
            return new StateDescription("", content.toByteArray());
        }
    }

    private static byte[] answer(byte[] answer, String method) {
        if (answer == null) {
            throw new IllegalStateException(method + " gave null, which is no answer");
        }
        return answer;
    }

    /** Reports that the state machine has thrown. What an error leads to is reported instead, with it as the cause. */
    public void report(String when, Throwable failure) {
        report(when, failure, failure instanceof Exception || failure instanceof StackOverflowError);
    }

    private void report(String when, Throwable failure, boolean isCaught) {
        if (failure instanceof ViolationException found) {
            Optional.ofNullable(found.getCause()).ifPresent(sink::onThrown);
            sink.report(found.property, found.code, found.getMessage());
            return;
        }
        sink.onThrown(failure);
        if (isCaught) {
            sink.report(
                    ANSWERS,
                    "THREW",
                    "the state machine of ",
                    place,
                    " threw an exception ",
                    when,
                    ": ",
                    Stacks.describe(failure));
        }
    }
}
