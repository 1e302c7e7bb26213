package dev.seaworthy.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.machine.LeaderStamp;
import dev.seaworthy.engine.session.StateDigest;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Calls one state machine as a leader would. A database is committed before each query and evaluation. */
final class Driver implements StateMachineHandle, CommandContext {
    final List<String> effects = new ArrayList<>();
    final List<String> commands = new ArrayList<>();
    final Map<String, Duration> delays = new HashMap<>();
    CommandHandler machine;
    CommandHandler leader;
    CommandHandler nearest;
    long timeNanos;
    long epochMillis = 1_000_000_000;
    int clusterVersion = 1;
    int commandVersion;
    String caller = "";
    boolean isRestricted;
    UnaryOperator<Evaluator.Basis> basis = UnaryOperator.identity();
    final List<CallFailure> failures = new ArrayList<>();

    /** Whether the log has outcomes, so that only the leader runs a call. */
    boolean hasOutcomes;

    private long index;
    private Optional<LeaderStamp> stamp;

    Driver(CommandHandler machine) {
        this.machine = machine;
    }

    <S> S client(Class<S> type) {
        return ServiceClient.of(type, this).blocking();
    }

    /** Takes and returns JSON with single quotes. */
    String send(String command) {
        return new String(execute(command.replace('\'', '"').getBytes(UTF_8)).join(), UTF_8).replace('"', '\'');
    }

    void fire(String timerId) throws Exception {
        if (hasOutcomes) {
            var _ = evaluate(null, timerId);
        } else {
            machine.onTimer(nextEntry(), timerId);
        }
    }

    private byte[] evaluate(byte[] command, String timerId) throws Exception {
        commit();
        EvaluatingHandler handler = (EvaluatingHandler) machine;
        Evaluator.Batch batch = Evaluator.of(Objects.requireNonNullElse(leader, machine))
                .begin(basis.apply(new Evaluator.Basis(clusterVersion, 7, epochMillis)), failures::add);
        batch.open(List.of());
        byte[] outcome = batch.evaluate(new Evaluator.Call(command, timerId, new StateDigest(0, index), false));
        batch.close();
        return handler.applyOutcome(nextEntry(), timerId, new ByteArrayInputStream(outcome));
    }

    private void commit() throws Exception {
        if (machine instanceof DurableStateMachine database) {
            database.commit(0, new byte[] {42});
        }
    }

    private byte[] authenticated(byte[] request) {
        return new AuthenticatedRequest(new Principal(caller, isRestricted), request).encode();
    }

    byte[] snapshot() {
        return Encodable.toBytes(((InMemoryStateMachine) machine).snapshot()::writeTo);
    }

    private CommandContext nextEntry() {
        index++;
        stamp = Optional.of(Objects.requireNonNullElse(leader, machine))
                .filter(it -> it.usesStamps(clusterVersion))
                .map(it -> new LeaderStamp(7, epochMillis, it.stampSchema(clusterVersion)));
        return this;
    }

    /** What would halt a replica is thrown at the test. */
    private static CompletableFuture<byte[]> answer(Callable<byte[]> call) {
        try {
            return CompletableFuture.completedFuture(call.call());
        } catch (Exception e) {
            throw new IllegalStateException("halted: " + e.getMessage(), e);
        }
    }

    @Override
    public CompletableFuture<byte[]> execute(byte[] command) {
        return execute(command, 1);
    }

    @Override
    public CompletableFuture<byte[]> execute(byte[] command, int version) {
        commandVersion = version;
        commands.add(new String(command, UTF_8).replace('"', '\''));
        return answer(() -> hasOutcomes ? evaluate(authenticated(command), null) : machine.apply(nextEntry(), command));
    }

    @Override
    public CompletableFuture<byte[]> query(byte[] query) {
        return answer(() -> {
            commit();
            return hasOutcomes
                    ? Evaluator.of(machine)
                            .prepare(authenticated(query), failures::add)
                            .answer()
                    : machine.query(query);
        });
    }

    @Override
    public CompletableFuture<byte[]> queryNearest(byte[] query) {
        return answer(() -> nearest.query(query));
    }

    @Override
    public Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long timeNanos() {
        return timeNanos;
    }

    @Override
    public int clusterVersion() {
        return clusterVersion;
    }

    @Override
    public int commandVersion() {
        return commandVersion;
    }

    @Override
    public Optional<LeaderStamp> stamp() {
        return stamp;
    }

    @Override
    public void schedule(String timerId, Duration delay) {
        effects.add("schedule " + timerId);
        delays.put(timerId, delay);
    }

    @Override
    public void cancel(String timerId) {
        effects.add("cancel " + timerId);
    }

    @Override
    public void publish(String topic, byte[] payload) {
        effects.add("publish " + new String(payload, UTF_8));
    }
}
