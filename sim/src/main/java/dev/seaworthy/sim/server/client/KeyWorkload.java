package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.client.CommandFormatter;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.requests.KeyGenerator;
import dev.seaworthy.sim.requests.RequestGenerator;
import dev.seaworthy.sim.scenario.RequestFeature;
import dev.seaworthy.sim.server.Environment;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Operations on keys, drawn from the whole grammar of the store's requests. Stateless. */
final class KeyWorkload {
    private KeyWorkload() {}

    static void read(Operation operation, ClientLibrary library) {
        DrawSequence draws = operation.draws;
        KvQuery query = requests(operation).query();
        // Serializable reads show how old a member's state is, so every run has some.
        boolean serializable =
                draws.chance(operation.world.scenario().workload().localPpm()) || draws.percent(15);
        operation.perform(library, KvRequest.Read.of(query, serializable));
    }

    static void write(Operation operation, ClientLibrary library) {
        RequestGenerator requests = requests(operation);
        if (keys(operation).uses(RequestFeature.FREQUENT_COMPACTIONS, 12)) {
            operation.perform(library, new KvRequest.CompactAt(operation.store().revision()));
            return;
        }
        int kind = operation.draws.below(100);
        if (kind < 4) {
            operation.perform(library, new KvRequest.CompactAt(kind == 0 ? 0 : requests.revision()));
            return;
        }
        KvOperation write =
                kind < 5 ? requests.largeTransaction() : kind < 25 ? requests.transaction() : requests.change();
        boolean isFull =
                operation.store().footprint() > operation.world.spec().limits().storeBytesMax();
        // The quota must find a put at any depth.
        KvOperation sent = isFull && write instanceof Put && kind % 3 == 0 ? nested(nested(write)) : write;
        operation.begin(() -> CommandFormatter.of((KvCommand) sent));
        write(operation, library, sent, outcome -> {
            if (outcome.cause() != null || !operation.draws.percent(15)) {
                operation.end(outcome);
            } else {
                library.call(
                        operation, KvRequest.Read.of(Range.of(KeyRange.all()), true), read -> operation.end(outcome));
            }
        });
    }

    private static KvOperation nested(KvOperation inner) {
        return new Transaction(List.of(), List.of(inner), List.of());
    }

    /** Makes a write that must be executed at most once, and not at all if the library says that it was not. */
    static void write(
            Operation operation, ClientLibrary library, KvOperation write, Consumer<Outcome<KvReply>> listener) {
        KvRequest.Write request = new KvRequest.Write(write);
        operation.world.oracles().operationBegun(request);
        library.call(operation, request, outcome -> {
            if (outcome instanceof Outcome.Rejected) {
                operation.world.oracles().operationRejected(request);
            }
            listener.accept(outcome);
        });
    }

    static KeyGenerator keys(Operation operation) {
        Environment world = operation.world;
        return new KeyGenerator(
                operation.draws,
                Objects.requireNonNullElse(world.spec().requestFeatures(), List.of()),
                world.scenario().workload().keys() + 2);
    }

    static RequestGenerator requests(Operation operation) {
        return new RequestGenerator(operation.draws, keys(operation), new ClientContext(operation));
    }

    private record ClientContext(Operation operation) implements RequestGenerator.Context {
        @Override
        public long revision() {
            return operation.store().revision();
        }

        @Override
        public boolean hasLeases() {
            return operation.world.scenario().workload().hasLeases();
        }

        @Override
        public long anyLease() {
            return LeaseWorkload.anyLease(operation);
        }

        @Override
        public byte[] uniqueValue() {
            return operation.uniqueValue();
        }
    }
}
