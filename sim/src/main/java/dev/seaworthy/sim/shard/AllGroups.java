package dev.seaworthy.sim.shard;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.runtime.ServiceStates;
import dev.seaworthy.typed.store.State;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The committed state of all groups of a simulated service at one moment, with the messages under way. It is valid only
 * while a condition runs, on its thread.
 */
public final class AllGroups {
    /** A call that a {@code GroupOutbox} has yet to make. */
    public record Call(String method, List<Object> arguments) {}

    private final ServiceStates states;
    private final Map<String, List<Object>> delivered;

    AllGroups(ServiceStates states, Map<String, List<Object>> delivered) {
        this.states = states;
        this.delivered = delivered;
    }

    /** The same for the states of real groups. Internal: not part of the supported API. */
    @ApiStatus.Internal
    public static AllGroups of(Service<?> service, List<State> states, Map<String, List<Object>> delivered) {
        return new AllGroups(new ServiceStates(((MemoryMachine) service.inMemory()).definition(), states), delivered);
    }

    /** Reads each group as a query does, from group 1 on. */
    public List<Transaction> each() {
        return LongStream.rangeClosed(1, states.states().size())
                .mapToObj(states::open)
                .toList();
    }

    /** Reads the group that owns a key: a {@code String}, {@code Long}, {@code Integer} or {@code UUID}. */
    public Transaction forKey(Object key) {
        return states.open(new KeyRouter(states.states().size()).groupOf(key.toString()));
    }

    /** The rows of a table in all groups, group by group. */
    public <K, V> Stream<Map.Entry<K, V>> scan(Table<K, V> table) {
        return each().stream().flatMap(it -> it.scan(table).entries());
    }

    /**
     * The calls that groups have sent, and that have not been executed yet. For one that has had no effect, this has
     * its callback instead, until that has run.
     */
    public List<Call> callsUnderWay() {
        return states.callsUnderWay().stream()
                .map(it -> new Call(it.method().name(), it.arguments()))
                .toList();
    }

    /** The messages that an outbox still has. Some of them may have been {@linkplain #delivered delivered}. */
    public <M> List<M> waiting(Outbox<M> outbox) {
        return states.waiting(outbox);
    }

    /**
     * The messages for which the handler of an outbox has returned, in that order, and with their repetitions. As in a
     * real system outside, they may be newer than the rows of a backup, and a restore does not take them back.
     */
    public <M> List<M> delivered(Outbox<M> outbox) {
        return delivered.getOrDefault(outbox.name(), List.of()).stream()
                .map(outbox.messageType()::cast)
                .toList();
    }
}
