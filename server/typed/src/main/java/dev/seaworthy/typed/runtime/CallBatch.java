package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.time.Duration;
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
    // A postponed timer waits for half as long as it is overdue, within these bounds.
    private static final long RETRY_MILLIS_MIN = 100;
    private static final long RETRY_MILLIS_MAX = 10_000;

    /** The built-in commands that do not count as the first command of a group. */
    private static final Set<String> PREPARATIONS = Set.of("$assign", "$hold");

    /** Those that keep the digest of a restored copy, by which an operator verifies it. */
    private static final Set<String> KEEP_DIGEST = Set.of("$suspend", "$hold");

    private final SchemaGuard schemas;
    private final GrowthLimit growth;
    private final Evaluator.Basis basis;

    /** The replica has chosen the due timers before it has applied the outcomes that change these. */
    private final Set<String> changedTimers = new HashSet<>();

    private State state;

    /** Whether the next outcome may have to store the schema of this code. */
    private boolean offersSchema;

    /** Whether the next outcome may have to begin a background task. The version does not change during a batch. */
    private boolean checksTasks;

    /** What the next outcome has to raise all sequences to; 0 if that is done, or if no restore has lost ids. */
    private long idFloor;

    CallBatch(ServiceEvaluator evaluator, Evaluator.Basis basis, EvaluationListener listener) {
        super(evaluator, listener);
        this.basis = basis;
        growth = new GrowthLimit(basis.headroom());
        idFloor = Renumbering.idFloorIn(basis.term());
        schemas = evaluator.dispatcher().schemas;
        checksTasks = definition.hasBackgroundTasks();
        offersSchema = !schemas.toStamp(basis.version()).isEmpty();
    }

    @Override
    public void open(List<Evaluator.Pending> pending) {
        state = openState();
        for (Evaluator.Pending entry : pending) {
            CallOutcome outcome = CallOutcome.decode(entry.outcome());
            outcome.addTimersTo(changedTimers);
            if (entry.index() > state.position()) {
                State before = state;
                state = outcome.assumeOn(state, entry.index());
                growth.add(before.rows(), state.rows(), outcome);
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
    public boolean awaitsUpgrade() {
        return control.awaitsVersion && !definition.retiresIndexAfter(basis.version());
    }

    @Override
    public void close() {
        view.close();
    }

    /** One call: the library's own changes before and after it, and those of the rules. */
    private final class Evaluation implements ContainedCall.Admission {
        private final Evaluator.Call call;
        private final boolean isFirst = state.position() == 0;
        private final Rows first = state.rows();
        private final SortedMap<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);
        private final List<Effect> effectsOfLibrary = new ArrayList<>();
        private boolean isEarly;
        private String method;
        private Principal sender;

        /** Null for a command. */
        private PendingTimer timer;

        /** Null unless the call is a message of another group that has not been executed before. */
        private IncomingMessage incoming;

        Evaluation(Evaluator.Call call) {
            this.call = call;
        }

        byte[] run() {
            AuthenticatedRequest authenticated = AuthenticatedRequest.decode(begin());
            sender = authenticated.sender();
            incoming = call.timerId() == null ? IncomingMessage.in(authenticated, definition) : null;
            byte[] request = incoming == null ? authenticated.bytes() : incoming.request();
            Optional<Boolean> earlierAnswer = incoming == null
                    ? Optional.empty()
                    : new Outboxes(definition, newTransaction()).answerTo(incoming.from(), incoming.message());
            State before = state;
            Map<byte[], byte[]> ofLibrary = new TreeMap<>(changes);
            ContainedCall contained =
                    new ContainedCall(CallBatch.this, new AuthenticatedRequest(sender, request), call.timerId());
            method = contained.method;
            Execution.Result result;
            if (incoming != null && new DeliveryHold(newTransaction()).isActive()) {
                // Also one that was executed: its sender would delete it, and a restore may undo the execution.
                incoming = null;
                result = Execution.Result.without(state, DeliveryHold.refusal(0), null);
            } else if (earlierAnswer.isPresent()) {
                incoming = null;
                result = Execution.Result.without(state, IncomingMessage.reply(0, earlierAnswer.get()), null);
            } else if (call.timedOut()) {
                // It was reported when it timed out.
                result = contained.fail(state, Failures.timeout(definition, contained.method, call.timerId()));
            } else {
                result = runAndReport(contained, state, call.seed(), this);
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
            if (result.isPostponed()) {
                // The call may be waiting for their memory, and only new keys would delete them otherwise.
                write(tx -> new IdempotencyKeys(definition.options.keyRetention(), tx).deleteExpired());
            }
            if (timer != null && contained.mustBeRepeated(result)) {
                write(this::postponeTimer);
            } else if (timer != null && contained.failure != null) {
                Consumer<OpenTransaction> park = tx -> new ParkedTimers(tx).park(contained.failure, request);
                write(hasRoomFor(park) ? park : this::postponeTimer);
            }
            byte[] reply = incoming == null ? result.reply() : consume(contained, result);
            // The user's first command has yet to wait for the version of its code.
            isEarly |= isFirst
                    && (PREPARATIONS.contains(method)
                            || Reply.statusOf(Reply.withoutPosition(reply)).equals(Reply.UNASSIGNED));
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
                    ReplyOwner.mark(Reply.withoutPosition(reply), sender));
            byte[] bytes = outcome.encode();
            HeapGuard.requireRoomToApply(bytes.length);
            outcome.addTimersTo(changedTimers);
            growth.add(first, state.rows(), outcome);
            replica.outcomes.onEvaluated(outcome);
            return bytes;
        }

        private boolean hasRoomFor(Consumer<OpenTransaction> writer) {
            OpenTransaction tx = newTransaction();
            writer.accept(tx);
            State after = state.with(tx.rows());
            return objectionTo(new Execution.Result(after, null, List.of(), tx.changes, 0, null, null)) == null;
        }

        /** The timer keeps its row, and so the time at which it was due. */
        private void postponeTimer(OpenTransaction tx) {
            long overdueMillis = state.epochMillis() - timer.dueMillis();
            Duration delay = Duration.ofMillis(Math.clamp(overdueMillis / 2, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX));
            tx.write(TableFormat.TIMERS.encodeKey(call.timerId()), timer.encode());
            tx.effects.add(new Effect.Schedule(call.timerId(), delay));
        }

        /** Returns the reply for the relay, which repeats a message that has failed through no fault of its own. */
        private byte[] consume(ContainedCall contained, Execution.Result result) {
            if (contained.mustBeRepeated(result)) {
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
                timer = row == null && call.timerId().equals(Evaluator.UPGRADE_TIMER)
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
            if (idFloor > 0) {
                write(tx -> new DeliveryHold(tx).noticeRestore(idFloor));
            }
            if (idFloor > 0
                    && !KEEP_DIGEST.contains(Decoder.firstStringOf(
                            AuthenticatedRequest.decode(request).bytes()))) {
                write(tx -> new Counters(tx).raise(Counters.RESTORED, idFloor));
                idFloor = 0;
            }
            if (checksTasks) {
                checksTasks = false;
                write(tx -> new BackgroundTasks(definition, tx).beginNew());
            }
            return request;
        }

        @Override
        public byte[] refusalOf(Request request) {
            isEarly = request.isEarly(isFirst, state);
            return request.refusal(isFirst, state, basis.term(), Reply.OTHER_TERM);
        }

        @Override
        public boolean isMessage() {
            return incoming != null;
        }

        @Override
        public String objectionTo(Execution.Result result) {
            GrowthLimit.Priority priority = GrowthLimit.Priority.of(method, call.timerId(), incoming != null);
            return control.fromDatabase(() -> growth.objectionTo(first, result, call.timerId(), priority));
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
