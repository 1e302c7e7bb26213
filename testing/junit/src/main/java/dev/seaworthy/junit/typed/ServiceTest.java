package dev.seaworthy.junit.typed;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.outbox.Delivery;
import dev.seaworthy.typed.runtime.Caller;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.runtime.OutboxAdministration.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Runs a service's real rules and tables for a unit test: on the calling thread, without ports or files, and with a
 * clock that only {@link #advance} moves.
 *
 * <pre>{@code
 * ServiceTest<Notes> test = ServiceTest.of(SERVICE);
 * Note note = test.service().write("tea", Duration.ofDays(1));
 * test.advance(Duration.ofDays(1));
 * assertEquals(List.of(note.id()), test.events(Notes.EXPIRED));
 * }</pre>
 *
 * <p>Business errors reach the test as they reach a client. Where production would log an undeclared exception, or park
 * a timer, the test gets an {@link AssertionError} with the cause. Calls have no timeout. The service has its newest
 * version, and random values are the same in every run. Not thread safe; it holds no resources.
 *
 * @param <S> the interface
 */
public final class ServiceTest<S> {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private static final AtomicLong GROUP_IDS = new AtomicLong();

    /** By this, other tests recognize the calls that it sends them. */
    private final long groupId = GROUP_IDS.incrementAndGet();

    private final Service<S> service;
    private final LocalReplica replica;
    private final ServiceClient<S> client;

    private ServiceTest(Service<S> service, Instant start) {
        replica = new LocalReplica((MemoryMachine) service.inMemory(), start.truncatedTo(ChronoUnit.MILLIS));
        this.service = service;
        client = clientOf("");
    }

    /** A service with empty tables, at midnight UTC on 1 January 2030. */
    public static <S> ServiceTest<S> of(Service<S> service) {
        return of(service, START);
    }

    /** The same at another time, to the millisecond. */
    public static <S> ServiceTest<S> of(Service<S> service, Instant start) {
        return new ServiceTest<>(service, start);
    }

    /** The interface. */
    public S service() {
        return client.blocking();
    }

    /**
     * A client, for idempotency keys or for code under test that takes one. Its futures are complete when it returns
     * them. It cannot subscribe; use {@link #events}.
     */
    public ServiceClient<S> client() {
        return client;
    }

    /** A client whose calls have this {@link Transaction#caller}. The others have none. */
    public ServiceClient<S> clientOf(String caller) {
        return ServiceClient.of(service.type(), replica.as(caller));
    }

    /** The time of the test's clock. */
    public Instant now() {
        return replica.now();
    }

    /**
     * Moves the clock, and fires the timers that become due, each at its own time. That includes the timers which those
     * schedule. Timers fire only here, also those without a delay.
     *
     * @throws IllegalArgumentException if the duration is negative
     * @throws AssertionError if a timer fails, or timers without a delay keep scheduling each other
     */
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("the clock cannot go back by " + duration.negated());
        }
        replica.advanceTo(now().plus(duration));
    }

    /** Reads the tables, as a query would. Collect any stream within the function. */
    public <T> T read(Function<Transaction, T> reader) {
        return replica.read(reader);
    }

    /** All events that were published to a topic so far, in their order. */
    public <E> List<E> events(Topic<E> topic) {
        ServiceSimulation.definitionOf(service).requireDeclared(topic);
        List<E> events = new ArrayList<>();
        replica.eventsOf(topic.name()).forEach(Caller.decoding(topic, events::add));
        return List.copyOf(events);
    }

    /** Removes the messages that wait in an outbox, and returns them in their order. */
    public <M> List<M> take(Outbox<M> outbox) {
        Function<String, M> decoder = ServiceSimulation.definitionOf(service).decoderOf(outbox);
        List<M> taken = new ArrayList<>();
        relay(outbox, delivery -> taken.add(decoder.apply(delivery.message().json())));
        return List.copyOf(taken);
    }

    /**
     * Has the calls that wait in an outbox executed. The callbacks of rejected ones are timers, so they run at the next
     * {@link #advance}.
     *
     * @param groups gives the test that stands for a group, which may be this one; null for a deleted group
     */
    public void deliver(GroupOutbox<?> outbox, LongFunction<? extends ServiceTest<?>> groups) {
        ServiceSimulation.definitionOf(service).requireDeclared(outbox);
        relay(outbox, delivery -> {
            ServiceTest<?> target = groups.apply(delivery.target());
            return target != null && (Boolean) target.replica.callAsRelay(delivery.call());
        });
    }

    /** @param destination delivers a message, and returns whether that has had an effect */
    private void relay(Declaration outbox, Predicate<Delivery> destination) {
        for (Channel channel = nextOf(outbox); channel != null; channel = nextOf(outbox)) {
            // Several groups may be one test, which must not take their calls for repetitions.
            Delivery delivery = Delivery.of(Digest.mix(groupId) + channel.group(), channel);
            while (delivery.phase() != Delivery.Phase.DONE) {
                delivery = delivery.after(
                        delivery.phase() == Delivery.Phase.DELIVER
                                ? destination.test(delivery)
                                : replica.callAsRelay(delivery.call()));
            }
        }
    }

    /** Null if no message waits. */
    private Channel nextOf(Declaration outbox) {
        return ((List<?>) replica.callAsRelay(Delivery.LIST_CHANNELS))
                .stream()
                        .map(Channel.class::cast)
                        .filter(it -> it.outbox().equals(outbox.name()))
                        .findFirst()
                        .orElse(null);
    }
}
