package dev.seaworthy.typed;

import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.typed.outbox.OutboxRelay;
import dev.seaworthy.typed.outbox.RelayScheduler;
import dev.seaworthy.typed.outbox.RelayThreads;
import dev.seaworthy.typed.runtime.Definition;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * Delivers the messages of a service's outboxes. It runs in the process that leads a group, so add it to every server:
 *
 * <pre>{@code
 * Relay relay = Relay.of(SERVICE).to(MAILS, (id, mail) -> mailer.send(id, mail));
 * server.addLeadershipListener(relay.on(server));
 * host.addLeadershipListeners(relay.on(host.client()));    // for a host of many groups
 * }</pre>
 *
 * <p>A delivery that fails is logged and repeated, after 0.1 to 30 seconds. It delays only the later messages of its
 * outbox, and of a {@link GroupOutbox} only those for the same group. Immutable; the threads are daemons, and end when
 * they are idle.
 */
public final class Relay {
    /** Passes the messages of an {@link Outbox} to their system. */
    @FunctionalInterface
    public interface Handler<M> {
        /**
         * Delivers one message, and may block. Up to 64 groups call this at the same time.
         *
         * @param id unique, and the same whenever this message is repeated. After a failover, the last 100 messages may
         *     be repeated, even while the former leader still delivers one
         * @throws Exception to get the same message again
         */
        void deliver(UUID id, M message) throws Exception;
    }

    private final Definition definition;
    private final Map<String, OutboxRelay.Destination> destinations;

    private Relay(Definition definition, Map<String, OutboxRelay.Destination> destinations) {
        this.definition = definition;
        this.destinations = destinations;
    }

    /** A relay for the {@link GroupOutbox}es of a service. Each {@link Outbox} still needs its handler. */
    public static Relay of(Service<?> service) {
        return new Relay(service.definition(), Map.of());
    }

    /**
     * The same relay with the handler of an outbox. A {@link Retired} one needs its handler until it is empty.
     *
     * @throws IllegalArgumentException if the service neither has nor retires the outbox
     */
    public <M> Relay to(Outbox<M> outbox, Handler<? super M> handler) {
        Function<String, M> decoder = definition.decoderOf(outbox);
        Objects.requireNonNull(handler, "handler");
        Map<String, OutboxRelay.Destination> all = new HashMap<>(destinations);
        all.put(outbox.name(), message -> handler.deliver(message.uuid(), decoder.apply(message.json())));
        return new Relay(definition, all);
    }

    /**
     * The listener for {@code RaftServer.addLeadershipListener}. Add it as it is, because a wrapper would not learn of
     * new messages.
     *
     * @param server that server
     * @throws IllegalStateException if an outbox has no handler, or is a {@link GroupOutbox}
     */
    public LeadershipListener on(StateMachineHandle server) {
        requireHandlers(/* hasGroups= */ false);
        return new OutboxRelay(0, group -> server, destinations, new RelayThreads());
    }

    /**
     * The listeners for {@code GroupServer.addLeadershipListeners}, which are added as they are, too.
     *
     * @param client the {@code client()} of that host
     * @throws IllegalStateException if an outbox has no handler
     */
    public LongFunction<LeadershipListener> on(GroupClient client) {
        return on(client::group, new RelayThreads());
    }

    /** The same in a simulation. Internal: not part of the supported API. */
    @ApiStatus.Internal
    public LongFunction<LeadershipListener> on(LongFunction<StateMachineHandle> groups, RelayScheduler scheduler) {
        requireHandlers(/* hasGroups= */ true);
        return group -> new OutboxRelay(group, groups, destinations, scheduler);
    }

    private void requireHandlers(boolean hasGroups) {
        for (Declaration outbox : definition.outboxes()) {
            if (outbox instanceof Outbox && !destinations.containsKey(outbox.name())) {
                throw new IllegalStateException(
                        "the outbox " + outbox.name() + " has no handler: add one with Relay.to");
            } else if (outbox instanceof GroupOutbox && !hasGroups) {
                throw new IllegalStateException("the outbox " + outbox.name()
                        + " sends to other groups, which only hosts have: run the service on a GroupServer");
            }
        }
    }
}
