package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * Decides the number of groups in group 1. If that has rows from an import or from release 0.6.0, their keys show how
 * they were routed: each hash in group 1 is a multiple of the number of groups.
 */
record ShardAssignment(Definition definition, OpenTransaction tx) implements ShardAdministration {
    private static final int SAMPLED_ROWS_MAX = 1_000;

    // Keys that were not routed have such a common divisor less than once in 10,000 tables.
    private static final int KEYS_MIN = 4;
    private static final int EVIDENCE_BITS_MIN = 14;

    @Override
    public int $groups() {
        return tx.keys.shard() == null ? 0 : tx.keys.shard().groups();
    }

    @Override
    public boolean $hasGroups(int groups) {
        var _ = check(1, groups);
        return tx.keys.shard() != null;
    }

    @Override
    public void $assign(long groupId, int groups) {
        Shard claimed = check(groupId, groups);
        if (tx.keys.shard() == null) {
            tx.keys.assign(claimed);
        }
    }

    private Shard check(long groupId, int groups) {
        if (groupId < 1 || groupId > groups) {
            throw new RejectedException("there is no group " + groupId + " of " + groups);
        }
        Shard claimed = new Shard(groupId, groups);
        Shard known = tx.keys.shard() != null
                ? tx.keys.shard()
                : new Shard(groupId, groupId == 1 ? inferGroups(groups) : groups);
        if (!known.name().equals(claimed.name())) {
            throw new RejectedException(KeyGuard.mismatch(known, claimed));
        }
        return claimed;
    }

    /** The claimed number, unless a table contradicts it and none confirms it. */
    private int inferGroups(int claimed) {
        int inferred = claimed;
        for (TableFormat<?, ?> table : definition.tables()) {
            Set<String> keys = sample(table);
            long divisor = keys.size() < KEYS_MIN ? 1 : commonDivisorOfHashes(keys);
            // If the claim explains a part of the divisor, only the rest is evidence against it.
            long unexplained = divisor != claimed && divisor % claimed == 0 ? divisor / claimed : divisor;
            if (divisor <= Integer.MAX_VALUE && Math.pow((double) unexplained, keys.size()) >= 1 << EVIDENCE_BITS_MIN) {
                if (divisor == claimed) {
                    return claimed;
                }
                inferred = (int) divisor;
            }
        }
        return inferred;
    }

    private Set<String> sample(TableFormat<?, ?> table) {
        Set<String> keys = new HashSet<>();
        RowCursor rows = tx.rows().scan(table.prefix, Rows.endOf(table.prefix), false);
        for (int left = SAMPLED_ROWS_MAX; left > 0; left--) {
            var row = tx.guard.control.next(rows);
            String key = row == null ? null : table.routingKeyOf(row.getKey());
            if (key == null) {
                break;
            }
            keys.add(key);
        }
        return keys;
    }

    private static long commonDivisorOfHashes(Collection<String> keys) {
        BigInteger divisor = BigInteger.ZERO;
        for (String key : keys) {
            CRC32 hash = new CRC32();
            hash.update(key.getBytes(StandardCharsets.UTF_8));
            divisor = divisor.gcd(BigInteger.valueOf(hash.getValue()));
        }
        return divisor.longValue();
    }
}
