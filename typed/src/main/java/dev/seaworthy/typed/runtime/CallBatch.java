package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.typed.store.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Evaluates commands and timers, each on the state that the one before has left. That state is then dropped. */
final class CallBatch extends ServiceEvaluator.ServiceTask implements Evaluator.Batch {
    private final SchemaGuard schemas;
    private final Evaluator.Basis basis;

    /** The replica has chosen the due timers before it has applied the outcomes that change these. */
    private final Set<String> changedTimers = new HashSet<>();

    private State state;

    /** Whether the next outcome may have to store the schema of this code. */
    private boolean offersSchema;

    /** Whether the next outcome may have to begin a background task. The version does not change during a batch. */
    private boolean checksTasks;

    CallBatch(ServiceEvaluator evaluator, Evaluator.Basis basis, EvaluationListener listener) {
        super(evaluator, listener);
        this.basis = basis;
        schemas = evaluator.dispatcher().schemas;
        checksTasks = definition.hasBackgroundTasks();
        offersSchema = !schemas.toStamp(basis.version()).isEmpty();
    }

    @Override
    public void open(List<Evaluator.Pending> pending) {
        state = view.open();
        for (Evaluator.Pending entry : pending) {
            CallOutcome outcome = CallOutcome.decode(entry.outcome());
            outcome.addTimersTo(changedTimers);
            if (entry.index() > state.position()) {
                state = outcome.assumeOn(state, entry.index());
            }
        }
    }

    @Override
    public byte[] evaluate(Evaluator.Call call) {
        // A pending outcome may have suspended the timers since the replica has chosen this one.
        if (call.timerId() != null && state.rows().get(State.SUSPENDED_KEY) != null) {
            return null;
        }
        return changedTimers.contains(call.timerId()) ? null : new Evaluation(call).run();
    }

    @Override
    public void close() {
        view.close();
    }

    /** One call: the library's own changes before and after it, and those of the rules. */
    private final class Evaluation {
        private final Evaluator.Call call;
        private final boolean isFirst = state.position() == 0;
        private final SortedMap<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);
        private final List<Effect> effectsOfLibrary = new ArrayList<>();
        private boolean isEarly;

        /** Null unless the call is a message of another group that has not been executed before. */
        private IncomingMessage incoming;

        Evaluation(Evaluator.Call call) {
            this.call = call;
        }

        byte[] run() {
            AuthenticatedRequest authenticated = AuthenticatedRequest.decode(begin());
            incoming = call.timerId() == null ? IncomingMessage.in(authenticated, definition) : null;
            byte[] request = incoming == null ? authenticated.bytes() : incoming.request();
            Optional<Boolean> earlierAnswer = incoming == null
                    ? Optional.empty()
                    : new Outboxes(definition, newTransaction()).answerTo(incoming.from(), incoming.message());
            State before = state;
            Map<byte[], byte[]> ofLibrary = new TreeMap<>(changes);
            ContainedCall contained = new ContainedCall(
                    replica, control, new AuthenticatedRequest(authenticated.sender(), request), call.timerId());
            Execution.Result result;
            if (earlierAnswer.isPresent()) {
                incoming = null;
                result = Execution.Result.without(state, IncomingMessage.reply(0, earlierAnswer.get()), null);
            } else if (call.timedOut()) {
                // It was reported when it timed out.
                result = contained.fail(state, Failures.timeout(definition, contained.method, call.timerId()));
            } else {
                result = runAndReport(contained, state, call.seed(), this::refusalOf);
            }
            try {
                return end(contained, result, request);
            } catch (OutOfMemoryError noRoomForCopy) {
                changes.clear();
                changes.putAll(ofLibrary);
                result = contained.fail(before, Failures.thrown(contained.method, call.timerId(), noRoomForCopy));
                report(contained, result);
                return end(contained, result, request);
            }
        }

        /** Moves to the state after the call, and returns its outcome. */
        private byte[] end(ContainedCall contained, Execution.Result result, byte[] request) {
            state = result.state();
            changes.putAll(result.changes());
            if (contained.failure != null && call.timerId() != null) {
                write(tx -> new ParkedTimers(tx).park(contained.failure, request));
            }
            byte[] reply = incoming == null ? result.reply() : consume(contained, result);
            state = new State(state.rows(), isEarly ? 0 : state.position(), state.version(), state.epochMillis());
            CallOutcome outcome = new CallOutcome(
                    contained.method,
                    call.timerId(),
                    isEarly,
                    state.version(),
                    state.epochMillis(),
                    changes.entrySet().stream().map(CallOutcome.Change::of).toList(),
                    state.rows().digest(),
                    effectsOfLibrary.isEmpty()
                            ? result.effects()
                            : Stream.concat(effectsOfLibrary.stream(), result.effects().stream())
                                    .toList(),
                    Reply.withoutPosition(reply));
            byte[] bytes = outcome.encode();
            HeapGuard.requireRoomToApply(bytes.length);
            outcome.addTimersTo(changedTimers);
            return bytes;
        }

        /** Returns the reply for the relay, which repeats a message that has failed through no fault of its own. */
        private byte[] consume(ContainedCall contained, Execution.Result result) {
            boolean waitsForStuckCalls = contained.failure != null
                    && contained.failure.cause() == CallFailure.Cause.TIMEOUT
                    && !call.timedOut();
            if (result.isTemporary() || waitsForStuckCalls) {
                return result.reply();
            }
            boolean hadEffect = contained.execution != null && contained.failure == null && result.thrown() == null;
            write(tx -> new Outboxes(definition, tx).onExecuted(incoming.from(), incoming.message(), hadEffect));
            return IncomingMessage.reply(0, hadEffect);
        }

        /** Moves to the version and the time of the call, and returns its request. */
        private byte[] begin() {
            byte[] request = call.request();
            long earliestMillis = state.epochMillis();
            if (call.timerId() != null) {
                byte[] key = TableFormat.TIMERS.encodeKey(call.timerId());
                byte[] row = state.rows().get(key);
                PendingTimer timer = row == null && call.timerId().equals(Evaluator.UPGRADE_TIMER)
                        ? BackgroundTasks.AFTER_UPGRADE
                        : PendingTimer.decode(row);
                request = timer.request();
                earliestMillis = Math.max(earliestMillis, timer.dueMillis());
                write(tx -> tx.write(key, null));
            }
            if (offersSchema) {
                offersSchema = false;
                schemas.rowToAdopt(state, basis.version(), definition.schemaText)
                        .ifPresent(schema -> write(tx -> tx.write(SchemaGuard.KEY, schema)));
            }
            // The index is not known yet, and only matters in that it is not 0.
            state = new State(
                    state.rows(),
                    state.position() + 1,
                    Math.max(state.version(), basis.version()),
                    Dispatcher.timeFrom(earliestMillis, basis.epochMillis()));
            if (checksTasks) {
                checksTasks = false;
                write(tx -> new BackgroundTasks(definition, tx).beginNew());
            }
            return request;
        }

        private byte[] refusalOf(Request request) {
            isEarly = request.isEarly(isFirst, state);
            return request.refusal(isFirst, state, basis.term());
        }

        private OpenTransaction newTransaction() {
            return new OpenTransaction(definition, state, call.seed(), CallControl.NONE);
        }

        private void write(Consumer<OpenTransaction> writer) {
            OpenTransaction tx = newTransaction();
            writer.accept(tx);
            state = state.with(tx.rows());
            changes.putAll(tx.changes);
            effectsOfLibrary.addAll(tx.effects);
        }
    }
}
