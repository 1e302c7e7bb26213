package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.LeaderStamp;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.store.State;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Applies the commands and timers of one replica to its state. For one thread at a time, except {@link #query}. */
final class Dispatcher {
    /** A clock that is further behind is taken as the correction of a wrong one. */
    private static final long CLOCK_SKEW_MILLIS_MAX = 600_000;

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
            state = new State(state.rows(), 0, state.version(), state.clockOffsetMillis());
            return Reply.ofRefusal(0, Reply.TOO_EARLY, "the cluster still has version " + state.version());
        } else if (request.term() != Request.ANY_TERM && request.term() != term) {
            return refusal(state, "it requires term " + request.term() + ", but the leader has term " + term);
        }
        try {
            return execute(context, request.invocation(), new Digest());
        } catch (LimitExceededException e) {
            return refusal(state, e.getMessage());
        }
    }

    /** A timer has no caller that could learn of a refusal, so one that exceeds a limit halts the replica. */
    void onTimer(CommandContext context, String timerId) {
        advance(context);
        byte[] key = TableFormat.TIMERS.encodeKey(timerId);
        byte[] call = state.rows().get(key);
        state = state.with(state.rows().with(key, call, null));
        Request request = Request.decode(definition.contract, ServiceMethod.Kind.TIMER, call, state.version());
        // Timers share an entry, in which one of them can fire again and again.
        execute(
                context,
                request.invocation(),
                new Digest().add(key).add(state.rows().digest()));
    }

    private void advance(CommandContext context) {
        String schema = context.stamp().map(LeaderStamp::schema).orElse("");
        long offset = state.clockOffsetMillis();
        long ofLeader = context.stamp()
                .map(it -> it.epochMillis() - clusterMillis(context))
                .orElse(offset);
        State next = new State(
                schema.isEmpty() ? state.rows() : schemas.adopt(state, schema),
                context.index(),
                context.clusterVersion(),
                offset - ofLeader > CLOCK_SKEW_MILLIS_MAX ? ofLeader : Math.max(offset, ofLeader));
        if (!schema.isEmpty() || state.position() == 0 || next.version() != state.version()) {
            schemas.check(next);
        }
        state = next;
    }

    private static long clusterMillis(CommandContext context) {
        return TimeUnit.NANOSECONDS.toMillis(context.timeNanos());
    }

    private byte[] execute(CommandContext context, Invocation invocation, Digest seed) {
        long epochMillis = clusterMillis(context) + state.clockOffsetMillis();
        seed.add(context.index()).add(context.timeNanos()).add(epochMillis);
        Execution.Result result = run(new Execution(
                definition, state, new OpenTransaction.Environment(epochMillis, StateDigest.of(seed)), invocation));
        state = result.state();
        changedBytes += result.bytes();
        result.effects().forEach(it -> it.applyTo(context));
        return result.reply();
    }

    byte[] query(State committed, byte[] query) {
        Request request;
        try {
            request =
                    Request.decode(definition.contract, ServiceMethod.Kind.QUERY, query, definition.contract.version());
        } catch (InvalidValueException | LimitExceededException e) {
            return refusal(committed, e.getMessage());
        }
        try {
            return run(new Execution(definition, committed, null, request.invocation()))
                    .reply();
        } catch (LimitExceededException e) {
            return refusal(committed, e.getMessage());
        }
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
