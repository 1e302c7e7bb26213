package dev.seaworthy.junit.typed;

import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.outbox.Delivery;
import dev.seaworthy.typed.runtime.BackgroundTimers;
import dev.seaworthy.typed.runtime.Execution;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.runtime.OutboxAdministration;
import dev.seaworthy.typed.runtime.Reply;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Evaluates each call of a {@link ServiceTest} as a leader would, and applies its outcome at once. Not thread safe. */
final class LocalReplica implements CommandContext {
    private static final int TIMERS_PER_INSTANT_MAX = 1_000_000;

    /** @param number orders timers with the same time */
    private record Timer(Instant due, long number, String id) {}

    private final MemoryMachine machine;
    private final Map<String, Timer> timers = new HashMap<>();
    private final TreeSet<Timer> byTime =
            new TreeSet<>(Comparator.comparing(Timer::due).thenComparingLong(Timer::number));
    private final List<Subscription.Event> events = new ArrayList<>();
    private Instant now;
    private long index;
    private long lastTimerNumber;

    /** That of the current call; null if it has none. */
    private CallFailure failure;

    LocalReplica(MemoryMachine machine, Instant start) {
        this.machine = machine;
        now = start;
    }

    Instant now() {
        return now;
    }

    void advanceTo(Instant end) {
        long fired = 0;
        while (!byTime.isEmpty() && !byTime.first().due().isAfter(end)) {
            Timer timer = byTime.first();
            fired = timer.due().isAfter(now) ? 1 : fired + 1;
            if (fired > TIMERS_PER_INSTANT_MAX) {
                throw new AssertionError("timers without a delay do not end; the next one is '" + timer.id() + "'");
            }
            now = timer.due();
            cancel(timer.id());
            var _ = call(null, timer.id());
        }
        now = end;
    }

    <T> T read(Function<Transaction, T> reader) {
        return new Execution(machine.definition(), machine.state(), null, null, null, false)
                .read(machine.state(), reader);
    }

    Stream<Subscription.Event> eventsOf(String topic) {
        return events.stream().filter(it -> it.topic().equals(topic));
    }

    /** @param caller empty for an anonymous client */
    StateMachineHandle as(String caller) {
        return new Handle(caller);
    }

    /** Makes one of a relay's calls, and returns its result. */
    Object callAsRelay(Invocation call) {
        byte[] request = Delivery.encode(call);
        StateMachineHandle handle = as(OutboxAdministration.RELAY);
        Reply reply = Reply.decode(
                call.method(),
                (call.method().kind() == ServiceMethod.Kind.QUERY ? handle.query(request) : handle.execute(request))
                        .join());
        if (reply.failure() != null) {
            throw new AssertionError("a message could not be delivered", reply.failure());
        }
        return reply.result();
    }

    private byte[] call(byte[] request, String timerId) {
        failure = null;
        index++;
        Evaluator.Batch batch = machine.evaluator()
                .begin(new Evaluator.Basis(machine.version(), 1, now.toEpochMilli()), found -> failure = found);
        batch.open(List.of());
        byte[] outcome =
                batch.evaluate(new Evaluator.Call(request, timerId, StateDigest.of(new Digest().add(index)), false));
        batch.close();
        return checked(machine.applyOutcome(this, timerId, new ByteArrayInputStream(outcome)));
    }

    private byte[] checked(byte[] reply) {
        if (failure != null && (failure.timerId() != null || failure.cause() == CallFailure.Cause.EXCEPTION)) {
            String caller = failure.timerId() == null ? "" : "the timer '" + failure.timerId() + "' with ";
            throw new AssertionError(
                    caller + failure.method() + " has failed: " + failure.description(), failure.thrown());
        }
        return reply;
    }

    private final class Handle implements StateMachineHandle {
        private final String caller;

        Handle(String caller) {
            this.caller = caller;
        }

        @Override
        public CompletableFuture<byte[]> execute(byte[] command) {
            return CompletableFuture.completedFuture(call(new AuthenticatedRequest(caller, command).encode(), null));
        }

        @Override
        public CompletableFuture<byte[]> execute(byte[] command, int version) {
            return execute(command);
        }

        @Override
        public CompletableFuture<byte[]> query(byte[] query) {
            failure = null;
            byte[] answer = machine.evaluator()
                    .prepare(new AuthenticatedRequest(caller, query).encode(), found -> failure = found)
                    .answer();
            return CompletableFuture.completedFuture(checked(answer));
        }

        @Override
        public CompletableFuture<byte[]> queryNearest(byte[] query) {
            return query(query);
        }

        @Override
        public Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
            throw new UnsupportedOperationException("a ServiceTest has no subscriptions: use its method events");
        }

        @Override
        public Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
            return subscribe(topic, listener);
        }
    }

    @Override
    public long index() {
        return index;
    }

    @Override
    public long timeNanos() {
        return index;
    }

    @Override
    public int clusterVersion() {
        return machine.version();
    }

    @Override
    public int commandVersion() {
        return machine.version();
    }

    @Override
    public void schedule(String timerId, Duration delay) {
        cancel(timerId);
        if (timerId.equals(BackgroundTimers.ADJUST_TIMERS)) {
            // This clock needs no correction, and advancing it by a year would fire that timer millions of times.
            return;
        }
        // As in the engine, a delay ends at the range of nanoseconds.
        long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(delay));
        Timer timer = new Timer(now.plusNanos(nanos), ++lastTimerNumber, timerId);
        timers.put(timerId, timer);
        byTime.add(timer);
    }

    @Override
    public void cancel(String timerId) {
        Optional.ofNullable(timers.remove(timerId)).ifPresent(byTime::remove);
    }

    @Override
    public void publish(String topic, byte[] payload) {
        events.add(new Subscription.Event(events.size() + 1L, topic, payload));
    }
}
