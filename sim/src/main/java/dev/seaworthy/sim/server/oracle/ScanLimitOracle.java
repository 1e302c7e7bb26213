package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A write is rejected for examining too many pairs only if it would, and is executed only if it would not. Not thread
 * safe.
 */
final class ScanLimitOracle {
    private final ClusterFacts cluster;
    private final CommittedLog log;

    /** The operations that a leader has rejected for a relaying member, whose own state can be newer. */
    private final List<KvOperation> rejectedByLeaders = new ArrayList<>();

    ScanLimitOracle(ClusterFacts cluster, CommittedLog log) {
        this.cluster = cluster;
        this.log = log;
    }

    /** Checks a call that has ended against every state that its member can have had meanwhile. */
    void ended(CallRecord<?> call) {
        boolean rejected = call.rejection() == Cause.SCAN_TOO_LARGE;
        if (!(call.request() instanceof KvRequest.Write write) || !rejected && call.done() == null) {
            return;
        }
        if (rejected && call.call.relayed()) {
            rejectedByLeaders.add(write.operation());
        } else if (rejected && rejectedByLeaders.remove(write.operation())) {
            return;
        }
        List<KeyRange> scanned = new ArrayList<>();
        boolean readsHistory = addScannedRanges(write.operation(), scanned);
        long limit = cluster.spec().effectiveStoreLimits().scanPairsMax();
        Stream<Long> counts = log.since(call.appliedIndex).stream().map(state -> count(state.store(), scanned));
        // Past versions count, too, and how many of them a member holds depends on its cleanup.
        if (rejected && !readsHistory && counts.allMatch(count -> count <= limit)) {
            call.report(cluster, WriteOracle.QUOTA, "SCAN_DENIED", "was rejected, but examines few enough pairs");
        } else if (!rejected && !scanned.isEmpty() && counts.allMatch(count -> count > limit)) {
            call.report(cluster, WriteOracle.QUOTA, "SCAN_ADMITTED", "succeeded although it examines too many pairs");
        }
    }

    /** Returns whether one of the ranges is read at a given revision. */
    private static boolean addScannedRanges(KvOperation operation, List<KeyRange> scanned) {
        if (operation instanceof Range range && !range.keys().isSingle()) {
            boolean sortsOrFilters =
                    !range.order().equals(Range.Order.BY_KEY) || !range.filter().equals(Range.Filter.NONE);
            if (range.revision() != 0 || sortsOrFilters && range.form() != Range.Form.COUNT) {
                scanned.add(range.keys());
            }
            return range.revision() != 0;
        }
        boolean readsHistory = false;
        if (operation instanceof Transaction transaction) {
            transaction.conditions().stream()
                    .filter(condition -> !condition.keys().isSingle())
                    .forEach(condition -> scanned.add(condition.keys()));
            for (List<KvOperation> branch : List.of(transaction.then(), transaction.otherwise())) {
                for (KvOperation inner : branch) {
                    readsHistory |= addScannedRanges(inner, scanned);
                }
            }
        }
        return readsHistory;
    }

    private static long count(StoreView store, List<KeyRange> ranges) {
        long[] count = {0};
        ranges.forEach(keys -> store.visit(keys, store.revision(), pair -> count[0]++));
        return count[0];
    }
}
