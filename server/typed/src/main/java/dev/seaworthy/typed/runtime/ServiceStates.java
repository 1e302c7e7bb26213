package dev.seaworthy.typed.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.runtime.OutboxFormat.Part;
import dev.seaworthy.typed.runtime.OutboxFormat.RowKey;
import dev.seaworthy.typed.runtime.OutboxFormat.Stored;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the states of all groups of a service together, for a test. Not thread safe.
 *
 * @param states from group 1 on
 */
public record ServiceStates(Definition definition, List<State> states) {
    /** Whether a group knows the number of groups. */
    public static boolean hasShard(State state) {
        return state.rows().get(Shard.KEY) != null;
    }

    /** The state as release 0.6.0 has stored it, without the number of groups. */
    public static State withoutShard(State state) {
        return state.with(state.rows().with(Shard.KEY, state.rows().get(Shard.KEY), null));
    }

    /** Reads a group as a query does. */
    public Transaction open(long groupId) {
        return transactionOf(groupId);
    }

    private OpenTransaction transactionOf(long groupId) {
        State state = groupId <= states.size() ? states.get((int) groupId - 1) : State.EMPTY;
        return new OpenTransaction(definition, state, null, CallControl.NONE);
    }

    /** Whether a router finds every row of the service's tables. */
    public boolean isRoutedBy(KeyRouter router) {
        return groupIds()
                .allMatch(id -> definition.tables().stream()
                        .allMatch(table -> Stream.generate(states.get((int) (id - 1))
                                        .rows()
                                        .scan(table.prefix, Rows.endOf(table.prefix), false)::next)
                                .takeWhile(Objects::nonNull)
                                .allMatch(row -> router.groupOf(table.routingKeyOf(row.getKey())) == id)));
    }

    private Stream<Long> groupIds() {
        return IntStream.rangeClosed(1, states.size()).mapToObj(it -> (long) it);
    }

    private Stream<Map.Entry<RowKey, Stored>> messagesOf(OutboxFormat outbox, long groupId) {
        return new TableScan<>(transactionOf(groupId).sourceOf(outbox.messages))
                .prefix(Part.MESSAGES)
                .entries();
    }

    /** The messages that wait in an outbox, in all groups. */
    public <M> List<M> waiting(Outbox<M> outbox) {
        Function<String, M> decoder = definition.decoderOf(outbox);
        return groupIds()
                .flatMap(id -> messagesOf(definition.outboxes.get(outbox.name()), id))
                .map(it -> decoder.apply(it.getValue().message().json()))
                .toList();
    }

    /** The name of an outbox that has a message, and its group; null if none has. */
    public String firstWaiting() {
        return groupIds()
                .flatMap(id -> definition.outboxes.entrySet().stream()
                        .filter(it -> messagesOf(it.getValue(), id).findAny().isPresent())
                        .map(it -> "the outbox " + it.getKey() + " of group " + id))
                .findFirst()
                .orElse(null);
    }

    /** The calls that groups have sent and that have yet to be executed, and the callbacks of those without effect. */
    public List<Invocation> callsUnderWay() {
        return groupIds()
                .flatMap(id -> Stream.concat(
                        definition.outboxes.values().stream()
                                .flatMap(outbox -> messagesOf(outbox, id).map(it -> nextCallOf(outbox, id, it))),
                        callbacksOf(id)))
                .filter(Objects::nonNull)
                .map(it -> Request.decode(definition.contract, ServiceMethod.Kind.TIMER, it, Decoder.ANY_VERSION)
                        .invocation())
                .toList();
    }

    /** Null if nothing follows from the message. */
    private byte[] nextCallOf(OutboxFormat outbox, long sender, Map.Entry<RowKey, Stored> row) {
        if (row.getKey().group() == 0) {
            return null;
        }
        return new Outboxes(definition, transactionOf(row.getKey().group()))
                .answerTo(
                        new OutboxAdministration.Channel(outbox.declaration.name(), sender),
                        row.getValue().message())
                .map(hadEffect -> hadEffect ? "" : row.getValue().ifRejected())
                .or(() -> Optional.of(row.getValue().message().json()))
                .filter(it -> !it.isEmpty())
                .map(it -> it.getBytes(UTF_8))
                .orElse(null);
    }

    private Stream<byte[]> callbacksOf(long groupId) {
        Rows rows = states.get((int) groupId - 1).rows();
        return Stream.concat(
                callbacksIn(rows, TableFormat.TIMERS)
                        .map(it -> PendingTimer.decode(it).request()),
                callbacksIn(rows, TableFormat.PARKED).map(ParkedTimers::requestOf));
    }

    private static Stream<byte[]> callbacksIn(Rows rows, TableFormat<String, String> timers) {
        byte[] prefix = timers.encodePrefix(Outboxes.REJECTED);
        return Stream.generate(rows.scan(prefix, Rows.endOf(prefix), false)::next)
                .takeWhile(Objects::nonNull)
                .map(Map.Entry::getValue);
    }
}
