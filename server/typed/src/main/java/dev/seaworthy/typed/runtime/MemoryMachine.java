package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.store.State;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** A service with its tables on the heap. A snapshot takes constant time, because the state is immutable. */
public final class MemoryMachine implements InMemoryStateMachine, EvaluatingHandler, Digested, Convertible {
    private final Dispatcher dispatcher;
    private final Evaluator evaluator;

    public MemoryMachine(Definition definition) {
        this(definition, CallObserver.NONE);
    }

    /** @param observer gets the calls of {@link #apply}, {@link #onTimer} and {@link #query} */
    public MemoryMachine(Definition definition, CallObserver observer) {
        dispatcher = new Dispatcher(definition, observer);
        evaluator = evaluator(CallObserver.NONE);
    }

    @Override
    public Evaluator evaluator() {
        dispatcher.trustSenders();
        return evaluator;
    }

    /** An evaluator whose calls are observed. */
    public Evaluator evaluator(CallObserver observer) {
        return new ServiceEvaluator(
                dispatcher,
                control -> {
                    // Captured on the replica's thread, so that no worker sees an entry half applied.
                    State applied = dispatcher.state();
                    return () -> applied;
                },
                observer);
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) {
        return dispatcher.applyOutcome(context, outcome);
    }

    public Definition definition() {
        return dispatcher.definition;
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        return dispatcher.replay(context, command);
    }

    /** The same for a test that names the caller. */
    public byte[] apply(CommandContext context, AuthenticatedRequest command) {
        return dispatcher.apply(context, command.bytes(), command.caller());
    }

    /** A query of such a test. */
    public byte[] query(AuthenticatedRequest query) {
        return dispatcher.query(dispatcher.state(), query.bytes(), query.caller());
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        dispatcher.onTimer(context, timerId);
    }

    @Override
    public int version() {
        return dispatcher.definition.contract.version();
    }

    @Override
    public boolean usesStamps(int clusterVersion) {
        return true;
    }

    @Override
    public String stampSchema(int clusterVersion) {
        return dispatcher.schemas.toStamp(clusterVersion);
    }

    @Override
    public byte[] query(byte[] query) {
        return dispatcher.query(dispatcher.state(), query, "");
    }

    @Override
    public SnapshotView snapshot() {
        return dispatcher.state()::writeTo;
    }

    @Override
    public void restore(InputStream in) throws IOException {
        State restored = State.read(in);
        dispatcher.schemas.check(restored);
        dispatcher.continueFrom(restored);
        dispatcher.gauges.load(restored.rows());
        dispatcher.indexes.restart();
    }

    @Override
    public StateDigest digest() {
        return dispatcher.state().digest();
    }

    @Override
    public boolean sharesArrays() {
        return true;
    }

    @Override
    public boolean restoresInBackground() {
        return true;
    }

    @Override
    public Convertible.Machine openWithoutRules(Path directory) throws IOException {
        return ScratchMachine.open(directory, OutcomeListener.NONE);
    }

    /** The state after the last entry. */
    public State state() {
        return dispatcher.state();
    }

    /** All rows, for people. */
    public String dump() {
        return definition().dump(dispatcher.state().rows());
    }

    /** What the evaluator would answer instead of running a query, because of its route; null if it would run it. */
    public byte[] refusalOfRoute(byte[] query) {
        Definition definition = definition();
        try {
            Request request = Request.decode(
                    definition.contractOf(Decoder.firstStringOf(query)),
                    ServiceMethod.Kind.QUERY,
                    query,
                    definition.contract.version());
            OpenTransaction tx = new OpenTransaction(definition, state(), null, CallControl.NONE);
            return Route.in(request.headers(), false).refusalIn(tx, request.invocation(), state().position());
        } catch (InvalidValueException | LimitExceededException malformed) {
            return null;
        }
    }
}
