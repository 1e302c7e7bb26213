package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Stores the place of a group, and samples its keys for a {@link GroupSurvey}. */
record ShardAssignment(Definition definition, OpenTransaction tx) implements ShardAdministration {
    private static final int SAMPLED_ROWS_MAX = 1_000;

    @Override
    public int $groups() {
        return tx.keys.shard() == null ? 0 : tx.keys.shard().groups();
    }

    @Override
    public Evidence $evidence(long groupId) {
        requireUnlessUnassigned(new Shard(groupId, $groups()));
        List<Sample> tables = groupId == 1 && $groups() > 0
                ? List.of()
                : definition.tables().stream()
                        .map(it -> sample(it, groupId))
                        .filter(it -> it.keys() > 0)
                        .toList();
        return new Evidence(definition.contract.type().getName(), $groups(), tables);
    }

    @Override
    public void $assign(long groupId, int groups) {
        if (groupId < 1 || groupId > groups) {
            throw new RejectedException("there is no group " + groupId + " of " + groups);
        }
        Shard claimed = new Shard(groupId, groups);
        requireUnlessUnassigned(claimed);
        if (tx.keys.shard() == null) {
            tx.keys.assign(claimed);
        }
    }

    private void requireUnlessUnassigned(Shard claimed) {
        Shard stored = tx.keys.shard();
        if (stored != null && !stored.name().equals(claimed.name())) {
            throw new RejectedException(KeyGuard.mismatch(stored, claimed));
        }
    }

    private Sample sample(TableFormat<?, ?> table, long groupId) {
        Set<String> keys = new HashSet<>();
        BigInteger divisor = BigInteger.ZERO;
        RowCursor rows = tx.rows().scan(table.prefix, Rows.endOf(table.prefix), false);
        for (int left = SAMPLED_ROWS_MAX; left > 0; left--) {
            var row = tx.guard.control.next(rows);
            if (row == null) {
                break;
            }
            String key = table.routingKeyOf(row.getKey());
            if (key == null) {
                return new Sample(table.table.name(), groupId, 1, 1);
            }
            keys.add(key);
            divisor = divisor.gcd(BigInteger.valueOf(KeyRouter.hashOf(key) - (groupId - 1)));
        }
        return new Sample(table.table.name(), groupId, keys.size(), divisor.longValue());
    }
}
