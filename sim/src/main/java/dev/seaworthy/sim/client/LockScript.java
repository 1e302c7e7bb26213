package dev.seaworthy.sim.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.sim.kernel.Concern;
import dev.seaworthy.sim.kernel.Draws;
import dev.seaworthy.sim.oracle.FencingOracle;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.Arrays;
import java.util.List;

/**
 * How one client uses the lock that all share, as etcd's clients do: it puts a key with its lease into a line, holds
 * the lock when that key is the oldest, and writes on condition that the key still has its create revision. It learns
 * that its lease has ended only when such a write fails. Not thread safe.
 */
final class LockScript {
    /** Aspects of {@link Concern#LEASE}, after those of {@link LeaseScript}. */
    private static final int TURN = 2;

    private static final int RELEASE = 3;
    private static final int RELEASE_PPM = 300_000;
    private static final String LINE = "lock/";
    private static final Range OLDEST = new Range(
            KeyRange.prefix(LINE.getBytes(US_ASCII)),
            0,
            1,
            Range.Form.KEYS,
            Range.Filter.NONE,
            new Range.Order(Range.Target.CREATE_REVISION, false));

    private final int client;
    private final WorkloadSpec spec;
    private final Draws draws;
    private final byte[] place;
    private boolean lacksLease;

    /** The create revision of its key while the client believes that it holds the lock; otherwise 0. */
    private long fence;

    LockScript(int client, WorkloadSpec spec, Draws draws) {
        this.client = client;
        this.spec = spec;
        this.draws = draws;
        place = (LINE + client).getBytes(US_ASCII);
    }

    /** Whether the operation with this number is about the lock. */
    boolean isTurn(long number) {
        return spec.hasLocks() && draws.chance(spec.lockPpm(), Concern.LEASE, client, number, TURN);
    }

    KvCommand command(long number) {
        if (lacksLease) {
            return new LeaseCommand.Grant(client, 1);
        }
        KeyRange own = KeyRange.single(place);
        List<Compare> unchanged =
                List.of(Compare.number(own, Compare.Target.CREATE_REVISION, Compare.Relation.EQUAL, fence));
        if (fence == 0) {
            Put enter = new Put(place, new byte[0], false, client, false);
            return new Transaction(unchanged, List.of(enter, OLDEST), List.of(OLDEST));
        }
        KvOperation step = draws.chance(RELEASE_PPM, Concern.LEASE, client, number, RELEASE)
                ? new DeleteRange(own, false)
                : new Put(FencingOracle.GUARDED.getBytes(US_ASCII), place, false);
        return new Transaction(unchanged, List.of(step), List.of());
    }

    void answered(KvReply answer) {
        lacksLease = answer instanceof KvReply.Refusal refusal && refusal.reason() == KvReply.Reason.LEASE_NOT_FOUND;
        if (answer instanceof KvReply.TransactionReply transaction) {
            List<KvReply> replies = transaction.replies();
            KvReply last = replies.isEmpty() ? null : replies.get(replies.size() - 1);
            if (last instanceof KvReply.RangeReply line) {
                KeyValue oldest = line.pairs().get(0);
                fence = Arrays.equals(oldest.key(), place) ? oldest.createRevision() : 0;
            } else if (!(last instanceof KvReply.PutReply)) {
                fence = 0;
            }
        }
    }
}
