package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.ServedContext;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.engine.machine.LeaderStamp;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.TableAccess;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Applies the entries of one replica to its state: outcomes, or the commands and timers of a cluster that has not
 * switched to those. For one thread at a time, except {@link #query} and the accessors of volatile fields.
 */
final class Dispatcher {
    /** Time stands still while the leader's clock is behind, unless by more than this. */
    private static final long CLOCK_SKEW_MILLIS_MAX = 60_000;

    /** A power of two. */
    private static final int FAILED_TIMERS_LOGGED = 16;

    final Definition definition;
    final SchemaGuard schemas;
    final Gauges gauges;
    final RecentCalls recentCalls;
    final IndexVerifier indexes;
    final OutcomeChecker outcomes = new OutcomeChecker();
    private final CallObserver observer;
    private final Map<String, Long> failedTimers = new TreeMap<>();
    private State state = State.EMPTY;
    private long changedBytes;
    private volatile boolean hasCommands;
    private volatile long schemaIndex;
    private volatile long outboxIndex;
    private volatile int version;
    private volatile boolean lacksTasks;

    /** Whether the server has seen the evaluator, and therefore puts the authenticated sender before each query. */
    private volatile boolean trustsSenders;

    Dispatcher(Definition definition, CallObserver observer) {
        this.definition = definition;
        this.observer = observer;
        schemas = new SchemaGuard(definition);
        gauges = new Gauges(definition.gauges);
        recentCalls = new RecentCalls(definition.recentCalls);
        indexes = new IndexVerifier(definition);
    }

    void trustSenders() {
        trustsSenders = true;
    }

    State state() {
        return state;
    }

    /** About the memory of the changes since {@link #continueFrom}. */
    long changedBytes() {
        return changedBytes;
    }

    void continueFrom(State stored) {
        moveTo(stored);
        version = stored.version();
        changedBytes = 0;
        hasCommands = stored.position() > 0;
        schemaIndex = 0;
    }

    private void moveTo(State next) {
        state = next;
        gauges.onRows(next.rows());
    }

    boolean hasCommands() {
        return hasCommands;
    }

    long schemaIndex() {
        return schemaIndex;
    }

    /** The state was loaded from a database. */
    void open(State stored) {
        continueFrom(stored);
        gauges.load(stored.rows());
        lacksTasks = new BackgroundTasks(definition, new OpenTransaction(definition, stored, null, CallControl.NONE))
                .lacksAny();
    }

    /** See {@link Evaluator#awaitsCall}. */
    boolean awaitsCall(int clusterVersion) {
        return definition.hasBackgroundTasks() && hasCommands && (version < clusterVersion || lacksTasks);
    }

    long outboxIndex() {
        return outboxIndex;
    }

    byte[] applyOutcome(CommandContext context, InputStream bytes) {
        CallOutcome outcome = CallOutcome.read(bytes);
        State next = outcome.applyTo(state, context.index(), outcomes);
        boolean changesSchema = outcome.changesSchema();
        if (changesSchema || next.version() != state.version()) {
            schemas.check(next);
        }
        schemaIndex = changesSchema ? context.index() : schemaIndex;
        if (definition.options.tableAccess() != TableAccess.NONE) {
            recentCalls.add(context.index(), outcome, state.rows());
        }
        indexes.onApplied(outcome, next.position());
        moveTo(next);
        version = next.version();
        lacksTasks = false;
        hasCommands = true;
        for (CallOutcome.Change change : outcome.changes()) {
            changedBytes += (long) change.key().length + change.value().length + Rows.OVERHEAD_BYTES;
            gauges.onChange(change.key(), change.valueOrNull());
            if (OutboxFormat.isRowOfAny(change.key()) || Arrays.equals(change.key(), State.SUSPENDED_KEY)) {
                outboxIndex = context.index();
            }
        }
        outcome.effects().forEach(it -> it.applyTo(context));
        if (!definition.indexes.isEmpty()) {
            BackgroundTasks.report(outcome, observer);
        }
        return Reply.withPosition(next.position(), outcome.reply());
    }

    /**
     * Applies a command that a leader of release 0.6.0 or earlier has appended.
     *
     * @throws IncompatibleStateException behind a wrapper, where every replica would go on running the rules
     */
    byte[] replay(CommandContext context, byte[] command) {
        if (context instanceof ServedContext served && !served.hasEvaluator()) {
            throw new IncompatibleStateException("a service cannot run behind a wrapper: give the server the result of"
                    + " inMemory() or onDisk() itself");
        }
        return apply(context, command, "");
    }

    /** @param caller empty except in tests, because the log does not have it */
    byte[] apply(CommandContext context, byte[] command, String caller) {
        boolean isFirst = state.position() == 0;
        advance(context);
        Request request;
        try {
            request = Request.decodeReplicated(definition.contract, command, state.version());
        } catch (InvalidValueException | LimitExceededException e) {
            return refusal(state, e.getMessage());
        }
        byte[] refusal = request.refusal(
                isFirst, state, context.stamp().map(LeaderStamp::term).orElse(0L), Reply.REFUSED);
        if (request.isEarly(isFirst, state)) {
            state = new State(state.rows(), 0, state.version(), state.epochMillis());
        }
        return refusal != null
                ? refusal
                : execute(context, request.invocation(), new Digest(), caller).reply();
    }

    /** The engine fires timers by cluster time, but the rules expect the wall clock to have passed the delay, too. */
    void onTimer(CommandContext context, String timerId) {
        advance(context);
        byte[] key = TableFormat.TIMERS.encodeKey(timerId);
        byte[] row = state.rows().get(key);
        PendingTimer timer = PendingTimer.decode(row);
        long now = timeFrom(Math.max(state.epochMillis(), timer.dueMillis()), context);
        state = new State(state.rows().with(key, row, null), state.position(), state.version(), now);
        if (Arrays.equals(timer.request(), PendingTimer.LOST.request())) {
            logFailedTimer(timerId, context.index(), new IllegalStateException("its call was lost to damage"));
            return;
        }
        Invocation call = Request.decode(
                        definition.contractOf(Decoder.firstStringOf(timer.request())),
                        ServiceMethod.Kind.TIMER,
                        timer.request(),
                        state.version())
                .invocation();
        // Timers share an entry, in which one of them can fire again and again.
        Exception thrown = execute(
                        context, call, new Digest().add(key).add(state.rows().digest()), "")
                .thrown();
        if (thrown != null) {
            logFailedTimer(call.method().name(), context.index(), thrown);
        }
    }

    /** A service may end every timer with a business error, so the log gets ever fewer of a method's failures. */
    private void logFailedTimer(String method, long index, Exception thrown) {
        long count = failedTimers.merge(method, 1L, Long::sum);
        if (count > FAILED_TIMERS_LOGGED && Long.bitCount(count) > 1) {
            return;
        }
        System.Logger log = System.getLogger(Dispatcher.class.getName());
        String line = "the timer " + method + " at entry " + index + " had no effect: " + Failures.describe(thrown)
                + (count < FAILED_TIMERS_LOGGED
                        ? ""
                        : " (failure " + count + " of this method; the next one logged is " + 2 * count + ")");
        try {
            log.log(System.Logger.Level.ERROR, line, thrown);
        } catch (Throwable inItsMethods) {
            // The exception is the user's code, too, and must not halt a replica only because it is logged.
            log.log(System.Logger.Level.ERROR, line);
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
        if (definition.retiresParts) {
            schemas.checkForCommands(next);
        }
        state = next;
        hasCommands = true;
        if (definition.hasBackgroundTasks()) {
            OpenTransaction tx = new OpenTransaction(definition, state, state.digest(), CallControl.NONE);
            new BackgroundTasks(definition, tx).beginNew();
            state = state.with(tx.rows());
            tx.effects.forEach(it -> it.applyTo(context));
        }
    }

    private static long timeFrom(long earliestMillis, CommandContext context) {
        return timeFrom(
                earliestMillis, context.stamp().map(LeaderStamp::epochMillis).orElse(earliestMillis));
    }

    /** The time of a call, from the leader's clock and the time that the call should not precede. */
    static long timeFrom(long earliestMillis, long ofLeader) {
        return earliestMillis - ofLeader > CLOCK_SKEW_MILLIS_MAX ? ofLeader : Math.max(earliestMillis, ofLeader);
    }

    private Execution.Result execute(CommandContext context, Invocation invocation, Digest seed, String caller) {
        seed.add(context.index()).add(context.timeNanos()).add(state.epochMillis());
        Execution.Result result = run(
                new Execution(definition, state, StateDigest.of(seed), invocation, Origin.unverified(caller), true));
        moveTo(result.state());
        changedBytes += result.bytes();
        result.changes().forEach(gauges::onChange);
        result.effects().forEach(it -> it.applyTo(context));
        return result;
    }

    /** @param caller as for {@link #apply}: behind a wrapper, no server keeps a client from naming itself */
    byte[] query(State committed, byte[] encoded, String caller) {
        AuthenticatedRequest authenticated = AuthenticatedRequest.decode(encoded);
        byte[] query = authenticated.bytes();
        Request request;
        try {
            request = Request.decode(
                    definition.contractOf(Decoder.firstStringOf(query)),
                    ServiceMethod.Kind.QUERY,
                    query,
                    definition.contract.version());
        } catch (InvalidValueException | LimitExceededException e) {
            return refusal(committed, e.getMessage());
        }
        boolean isRestricted = !trustsSenders
                || authenticated.sender().isRestricted()
                || request.onBehalfOf() != null && request.onBehalfOf().isRestricted();
        Origin origin = new Origin(() -> caller, isRestricted, recentCalls, IndexVerifier.Check.NONE, Route.NONE);
        return run(new Execution(definition, committed, null, request.invocation(), origin, true))
                .reply();
    }

    private Execution.Result run(Execution execution) {
        Execution.Result result = execution.run(definition.rules);
        observer.onAnswered(execution, result);
        return result;
    }

    private static byte[] refusal(State at, String reason) {
        return Reply.ofRefusal(at.position(), Reply.REFUSED, reason);
    }
}
