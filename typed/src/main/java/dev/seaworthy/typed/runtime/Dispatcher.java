package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.LeaderStamp;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.store.State;
import java.util.function.BiConsumer;

/** Applies the commands and timers of one replica to its state. For one thread at a time, except {@link #query}. */
final class Dispatcher {
    /** Time stands still while the leader's clock is behind, unless by more than this. */
    private static final long CLOCK_SKEW_MILLIS_MAX = 60_000;

    final Definition definition;
    final SchemaGuard schemas;
    private final BiConsumer<Execution, Execution.Result> observer;
    private State state = State.EMPTY;
    private long changedBytes;

    Dispatcher(Definition definition, BiConsumer<Execution, Execution.Result> observer) {
        this.definition = definition;
        this.observer = observer;
        schemas = new SchemaGuard(definition);
    }

    State state() {
        return state;
    }

    /** About the memory of the changes since {@link #continueFrom}. */
    long changedBytes() {
        return changedBytes;
    }

    void continueFrom(State stored) {
        state = stored;
        changedBytes = 0;
    }

    byte[] apply(CommandContext context, byte[] command) {
        boolean isFirst = state.position() == 0;
        advance(context);
        Request request;
        try {
            request = Request.decode(definition.contract, ServiceMethod.Kind.COMMAND, command, state.version());
        } catch (InvalidValueException | LimitExceededException e) {
            return refusal(state, e.getMessage());
        }
        long term = context.stamp().map(LeaderStamp::term).orElse(0L);
        if (isFirst && request.firstVersion() > state.version()) {
            state = new State(state.rows(), 0, state.version(), state.epochMillis());
            return Reply.ofRefusal(0, Reply.TOO_EARLY, "the cluster still has version " + state.version());
        } else if (request.term() != Request.ANY_TERM && request.term() != term) {
            return refusal(state, "it requires term " + request.term() + ", but the leader has term " + term);
        }
        return execute(context, request.invocation(), new Digest()).reply();
    }

    /** The engine fires timers by cluster time, but the rules expect the wall clock to have passed the delay, too. */
    void onTimer(CommandContext context, String timerId) {
        advance(context);
        byte[] key = TableFormat.TIMERS.encodeKey(timerId);
        byte[] row = state.rows().get(key);
        PendingTimer timer = PendingTimer.decode(row);
        long now = timeFrom(Math.max(state.epochMillis(), timer.dueMillis()), context);
        state = new State(state.rows().with(key, row, null), state.position(), state.version(), now);
        Invocation call = Request.decode(
                        definition.contract, ServiceMethod.Kind.TIMER, timer.request(), state.version())
                .invocation();
        // Timers share an entry, in which one of them can fire again and again.
        String refusal = execute(
                        context, call, new Digest().add(key).add(state.rows().digest()))
                .refusal();
        if (refusal != null) {
            System.getLogger(Dispatcher.class.getName())
                    .log(
                            System.Logger.Level.ERROR,
                            "the timer " + call.method().name() + " at entry " + context.index() + " had no effect: "
                                    + refusal);
        }
    }

    private void advance(CommandContext context) {
        String schema = context.stamp().map(LeaderStamp::schema).orElse("");
        State next = new State(
                schema.isEmpty() ? state.rows() : schemas.adopt(state, schema),
                context.index(),
                context.clusterVersion(),
                timeFrom(state.epochMillis(), context));
        if (!schema.isEmpty() || state.position() == 0 || next.version() != state.version()) {
            schemas.check(next);
        }
        state = next;
    }

    private static long timeFrom(long earliestMillis, CommandContext context) {
        long ofLeader = context.stamp().map(LeaderStamp::epochMillis).orElse(earliestMillis);
        return earliestMillis - ofLeader > CLOCK_SKEW_MILLIS_MAX ? ofLeader : Math.max(earliestMillis, ofLeader);
    }

    private Execution.Result execute(CommandContext context, Invocation invocation, Digest seed) {
        seed.add(context.index()).add(context.timeNanos()).add(state.epochMillis());
        Execution.Result result = run(new Execution(definition, state, StateDigest.of(seed), invocation));
        state = result.state();
        changedBytes += result.bytes();
        result.effects().forEach(it -> it.applyTo(context));
        return result;
    }

    byte[] query(State committed, byte[] query) {
        Request request;
        try {
            request =
                    Request.decode(definition.contract, ServiceMethod.Kind.QUERY, query, definition.contract.version());
        } catch (InvalidValueException | LimitExceededException e) {
            return refusal(committed, e.getMessage());
        }
        return run(new Execution(definition, committed, null, request.invocation()))
                .reply();
    }

    private Execution.Result run(Execution execution) {
        Execution.Result result = execution.run(definition.rules);
        observer.accept(execution, result);
        return result;
    }

    private static byte[] refusal(State at, String reason) {
        return Reply.ofRefusal(at.position(), Reply.REFUSED, reason);
    }
}
