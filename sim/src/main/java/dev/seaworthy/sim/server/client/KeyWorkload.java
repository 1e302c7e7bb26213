package dev.seaworthy.sim.server.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.client.CommandWords;
import dev.seaworthy.sim.kernel.DrawSequence;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Operations on keys, drawn from the whole grammar of the store's requests. Stateless. */
final class KeyWorkload {
    private static final int REVISIONS_BACK = 8;
    private static final int DEPTH_MAX = 2;

    private KeyWorkload() {}

    static void read(Operation operation, ClientLibrary library) {
        DrawSequence draws = operation.draws;
        int kind = draws.below(20);
        KvQuery query = kind == 0
                ? new HashAt(draws.percent(50) ? 0 : nearRevision(operation))
                : kind < 3 ? transaction(operation, true, 1) : range(operation);
        // Serializable reads show how old a member's state is, so every run has some.
        boolean serializable =
                draws.chance(operation.world.scenario().workload().localPpm()) || draws.percent(15);
        operation.perform(library, KvRequest.Read.of(query, serializable));
    }

    static void write(Operation operation, ClientLibrary library) {
        int kind = operation.draws.below(100);
        if (kind < 4) {
            operation.perform(library, new KvRequest.CompactAt(kind == 0 ? 0 : nearRevision(operation)));
            return;
        }
        KvOperation write = kind < 5
                ? largeTransaction(operation)
                : kind < 25 ? transaction(operation, false, 1) : change(operation);
        operation.begin(() -> CommandWords.of((KvCommand) write));
        write(operation, library, write, outcome -> {
            if (outcome.cause() != null || !operation.draws.percent(15)) {
                operation.end(outcome);
            } else {
                library.call(
                        operation, KvRequest.Read.of(Range.of(KeyRange.all()), true), read -> operation.end(outcome));
            }
        });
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

    static byte[] key(Operation operation) {
        int keys = operation.world.scenario().workload().keys() + 2;
        return ("k" + operation.draws.below(keys)).getBytes(US_ASCII);
    }

    /** A range that contains no key of a lock. */
    static KeyRange keys(Operation operation) {
        return switch (operation.draws.below(4)) {
            case 0 -> KeyRange.prefix("k".getBytes(US_ASCII));
            case 1 -> new KeyRange("k1".getBytes(US_ASCII), "k3".getBytes(US_ASCII));
            default -> KeyRange.single(key(operation));
        };
    }

    static long nearRevision(Operation operation) {
        return Math.max(1, operation.store().revision() + 1 - operation.draws.below(REVISIONS_BACK));
    }

    private static KvOperation change(Operation operation) {
        DrawSequence draws = operation.draws;
        if (draws.percent(20)) {
            return new DeleteRange(keys(operation), draws.percent(50));
        }
        boolean leased = operation.world.scenario().workload().hasLeases() && draws.percent(25);
        boolean keepsLease = leased && draws.percent(20);
        long lease = leased && !keepsLease ? LeaseWorkload.anyLease(operation) : 0;
        byte[] value = draws.percent(3) ? null : operation.uniqueValue();
        return new Put(key(operation), value, draws.percent(40), lease, keepsLease);
    }

    private static Range range(Operation operation) {
        DrawSequence draws = operation.draws;
        KeyRange keys = draws.percent(15) ? KeyRange.all() : keys(operation);
        if (draws.percent(60)) {
            return Range.of(keys);
        }
        long near = nearRevision(operation);
        return new Range(
                keys,
                draws.percent(50) ? 0 : near,
                draws.below(3),
                draws.oneOf(List.of(Range.Form.values())),
                draws.oneOf(List.of(
                        Range.Filter.NONE, new Range.Filter(near, 0, 0, 0), new Range.Filter(0, near, 2, near))),
                new Range.Order(draws.oneOf(List.of(Range.Target.values())), draws.percent(50)));
    }

    private static Transaction transaction(Operation operation, boolean readOnly, int depth) {
        List<Compare> conditions = new ArrayList<>();
        for (int left = operation.draws.below(3); left > 0; left--) {
            conditions.add(condition(operation));
        }
        return new Transaction(conditions, branch(operation, readOnly, depth), branch(operation, readOnly, depth));
    }

    private static Compare condition(Operation operation) {
        DrawSequence draws = operation.draws;
        Compare.Relation relation = draws.oneOf(List.of(Compare.Relation.values()));
        Compare.Target target = draws.oneOf(List.of(Compare.Target.values()));
        KeyRange keys = keys(operation);
        return switch (target) {
            case VALUE -> Compare.value(keys, relation, "c2".getBytes(US_ASCII));
            case VERSION -> Compare.number(keys, target, relation, draws.below(4));
            case CREATE_REVISION, MOD_REVISION -> Compare.number(keys, target, relation, nearRevision(operation));
            case LEASE -> Compare.number(keys, target, relation, draws.below(2));
        };
    }

    private static List<KvOperation> branch(Operation operation, boolean readOnly, int depth) {
        List<KvOperation> operations = new ArrayList<>();
        for (int left = operation.draws.below(4); left > 0; left--) {
            int kind = operation.draws.below(10);
            if (kind == 0 && depth < DEPTH_MAX) {
                operations.add(transaction(operation, readOnly, depth + 1));
            } else {
                operations.add(readOnly || kind < 4 ? range(operation) : change(operation));
            }
        }
        return operations;
    }

    /** Nested more deeply than the first releases allow. */
    private static Transaction largeTransaction(Operation operation) {
        KvOperation inner = change(operation);
        for (int depth = 0; depth <= KvLimits.DEPTH_MAX; depth++) {
            inner = new Transaction(List.of(), List.of(inner), List.of());
        }
        return (Transaction) inner;
    }
}
