package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * Decides the number of groups in group 1. If that has rows from an import or from release 0.6.0, their keys show how
 * they were routed: each hash in group 1 is a multiple of the number of groups. One group or a few keys leave no such
 * pattern. The number of groups that are in use then decides, if it explains keys that the claim does not.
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
    public boolean $isUsed() {
        return definition.tables().stream().anyMatch(it -> sample(it).divisor() != 0);
    }

    @Override
    public Verdict $hasGroups(int groups, int lastUsed) {
        return judge(1, groups, lastUsed);
    }

    @Override
    public Verdict $assign(long groupId, int groups, int lastUsed) {
        Verdict verdict = judge(groupId, groups, lastUsed);
        if (verdict != Verdict.POSSIBLE) {
            return verdict;
        }
        tx.keys.assign(new Shard(groupId, groups));
        return Verdict.STORED;
    }

    private Verdict judge(long groupId, int groups, int lastUsed) {
        if (groupId < 1 || groupId > groups) {
            throw new RejectedException("there is no group " + groupId + " of " + groups);
        }
        Shard claimed = new Shard(groupId, groups);
        Shard stored = tx.keys.shard();
        if (stored == null) {
            return groupId == 1 ? judgeByRows(claimed, lastUsed) : Verdict.POSSIBLE;
        } else if (!stored.name().equals(claimed.name())) {
            throw new RejectedException(KeyGuard.mismatch(stored, claimed));
        }
        return Verdict.STORED;
    }

    private Verdict judgeByRows(Shard claimed, int lastUsed) {
        int groups = claimed.groups();
        List<Sample> samples = definition.tables().stream().map(this::sample).toList();
        List<Sample> evidence =
                samples.stream().filter(it -> it.showsDivisor(groups)).toList();
        if (evidence.stream().anyMatch(it -> it.divisor() == groups)) {
            return Verdict.POSSIBLE;
        } else if (!evidence.isEmpty()) {
            throw new RejectedException(
                    KeyGuard.mismatch(new Shard(1, (int) evidence.getLast().divisor()), claimed));
        }
        List<Sample> foreign = samples.stream().filter(it -> !it.fits(groups)).toList();
        if (foreign.isEmpty()) {
            return Verdict.POSSIBLE;
        } else if (lastUsed <= 0) {
            return Verdict.UNDECIDED;
        } else if (foreign.stream().anyMatch(it -> it.fits(lastUsed))) {
            throw new RejectedException(KeyGuard.mismatch(new Shard(1, lastUsed), claimed)
                    + ". If the other groups are only still empty, write a row directly to group " + groups);
        }
        return Verdict.POSSIBLE;
    }

    private Sample sample(TableFormat<?, ?> table) {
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
                return new Sample(0, 1);
            }
            keys.add(key);
            CRC32 hash = new CRC32();
            hash.update(key.getBytes(StandardCharsets.UTF_8));
            divisor = divisor.gcd(BigInteger.valueOf(hash.getValue()));
        }
        return new Sample(keys.size(), divisor.longValue());
    }

    /**
     * The first rows of a table.
     *
     * @param divisor the greatest common one of the hashes of their keys; 0 without rows, and 1 if the type of the keys
     *     cannot be routed
     */
    private record Sample(int keys, long divisor) {
        /** Whether group 1 of so many groups owns all keys. */
        boolean fits(int groups) {
            return divisor % groups == 0;
        }

        /** Whether the divisor is no chance. If the claim explains a part of it, only the rest counts. */
        boolean showsDivisor(int claimed) {
            long unexplained = divisor != claimed && fits(claimed) ? divisor / claimed : divisor;
            return keys >= KEYS_MIN
                    && divisor <= Integer.MAX_VALUE
                    && Math.pow((double) unexplained, keys) >= 1 << EVIDENCE_BITS_MIN;
        }
    }
}
