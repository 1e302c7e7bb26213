package dev.seaworthy.sim.requests;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.RequestFeature;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws queries and writes, with all their options, alone and in nested transactions. Not thread safe.
 *
 * @param keys uses the same draws, and has the features of the requests
 */
public record RequestGenerator(DrawSequence draws, KeyGenerator keys, Context context) {
    private static final int REVISIONS_BACK = 8;
    private static final int DEPTH_MAX = 2;
    private static final List<String> SHARED_VALUES = List.of("", "c2", "c2\0", "d");

    /** What a client knows of the store. */
    public interface Context {
        /** The newest revision. */
        long revision();

        /** Whether requests may name leases. */
        boolean hasLeases();

        /** The id of a lease, which may not exist. */
        long anyLease();

        /** A value that no other request has. */
        byte[] uniqueValue();
    }

    /** A range, a transaction that only reads, or a hash. */
    public KvQuery query() {
        int kind = draws.below(20);
        return kind == 0 ? new HashAt(draws.percent(50) ? 0 : revision()) : kind < 3 ? transaction(true, 1) : range();
    }

    /** A put or a deletion. */
    public KvOperation change() {
        if (draws.percent(20)) {
            return new DeleteRange(keys.deletedRange(), draws.percent(50));
        }
        boolean leased = context.hasLeases() && draws.percent(25);
        boolean keepsLease = leased && draws.percent(20);
        long lease = leased && !keepsLease ? context.anyLease() : 0;
        byte[] value = draws.percent(3) || keys.uses(RequestFeature.SHARED_VALUES, 25) ? null : value();
        return new Put(keys.key(), value, draws.percent(40), lease, keepsLease);
    }

    /** A transaction that may write. */
    public Transaction transaction() {
        return transaction(false, 1);
    }

    /** A transaction that is nested more deeply, or has a longer list, than the first releases allow. */
    public Transaction largeTransaction() {
        if (keys.uses(RequestFeature.LONG_LISTS, 70)) {
            return longTransaction();
        }
        KvOperation inner = change();
        for (int depth = 0; depth <= KvLimits.DEPTH_MAX; depth++) {
            inner = new Transaction(List.of(), List.of(inner), List.of());
        }
        return (Transaction) inner;
    }

    /** A revision near the newest one, which may be compacted or not exist yet. */
    public long revision() {
        if (keys.uses(RequestFeature.ANY_REVISIONS, 25)) {
            return draws.percent(20) ? Long.MAX_VALUE : draws.between(1, context.revision() + 2);
        }
        return Math.max(1, context.revision() + 1 - draws.below(REVISIONS_BACK));
    }

    private byte[] value() {
        return keys.uses(RequestFeature.SHARED_VALUES, 30) ? sharedValue() : context.uniqueValue();
    }

    private byte[] sharedValue() {
        return draws.oneOf(SHARED_VALUES).getBytes(US_ASCII);
    }

    private Range range() {
        KeyRange range = draws.percent(15) ? KeyRange.all() : keys.range();
        if (draws.percent(60)) {
            return Range.of(range);
        }
        long near = revision();
        return new Range(
                range,
                draws.percent(50) ? 0 : near,
                draws.below(3),
                draws.oneOf(List.of(Range.Form.values())),
                filter(near),
                new Range.Order(draws.oneOf(List.of(Range.Target.values())), draws.percent(50)));
    }

    private Range.Filter filter(long near) {
        if (keys.uses(RequestFeature.ANY_REVISIONS, 70)) {
            return new Range.Filter(bound(), bound(), bound(), bound());
        }
        return draws.oneOf(
                List.of(Range.Filter.NONE, new Range.Filter(near, 0, 0, 0), new Range.Filter(0, near, 2, near)));
    }

    private long bound() {
        return draws.percent(30) ? revision() : 0;
    }

    private Transaction transaction(boolean readOnly, int depth) {
        List<Compare> conditions = new ArrayList<>();
        for (int left = draws.below(3); left > 0; left--) {
            conditions.add(condition());
        }
        return new Transaction(conditions, branch(readOnly, depth), branch(readOnly, depth));
    }

    /** One of its lists has as many elements as the first releases allow, or one more. */
    private Transaction longTransaction() {
        List<Compare> conditions = new ArrayList<>();
        List<KvOperation> operations = new ArrayList<>(List.of(change()));
        boolean compares = draws.percent(30);
        int size = KvLimits.OPERATIONS_MAX + draws.below(2);
        while (conditions.size() < size && operations.size() < size) {
            KeyRange key = KeyRange.single(keys.key());
            if (compares) {
                conditions.add(Compare.number(key, Compare.Target.VERSION, Compare.Relation.LESS, Integer.MAX_VALUE));
            } else {
                operations.add(new Range(key, 0, 0, Range.Form.COUNT, Range.Filter.NONE, Range.Order.BY_KEY));
            }
        }
        return new Transaction(conditions, operations, List.of());
    }

    private Compare condition() {
        Compare.Relation relation = draws.oneOf(List.of(Compare.Relation.values()));
        Compare.Target target = draws.oneOf(List.of(Compare.Target.values()));
        KeyRange range = keys.range();
        boolean shared = keys.uses(RequestFeature.SHARED_VALUES, 70);
        return switch (target) {
            case VALUE -> Compare.value(range, relation, shared ? sharedValue() : "c2".getBytes(US_ASCII));
            case VERSION -> Compare.number(range, target, relation, draws.below(4));
            case CREATE_REVISION, MOD_REVISION -> Compare.number(range, target, relation, revision());
            case LEASE ->
                Compare.number(
                        range, target, relation, shared && context.hasLeases() ? context.anyLease() : draws.below(2));
        };
    }

    private List<KvOperation> branch(boolean readOnly, int depth) {
        List<KvOperation> operations = new ArrayList<>();
        for (int left = draws.below(4); left > 0; left--) {
            int kind = draws.below(10);
            if (kind == 0 && depth < DEPTH_MAX) {
                operations.add(transaction(readOnly, depth + 1));
            } else {
                operations.add(readOnly || kind < 4 ? range() : change());
            }
        }
        return operations;
    }
}
