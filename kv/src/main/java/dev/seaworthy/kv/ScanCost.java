package dev.seaworthy.kv;

/**
 * Bounds the work of a command that cannot be divided into steps: the pairs that it examines without returning them.
 * Those that it returns are bounded by the size of a reply. Takes logarithmic time for each range.
 */
final class ScanCost {
    private ScanCost() {}

    /** Returns how many pairs an operation may examine, counting both branches of a transaction. */
    static long of(KvOperation operation, Versions versions) {
        if (operation instanceof Range range) {
            return of(range, versions);
        }
        long sum = 0;
        if (operation instanceof Transaction transaction) {
            for (Compare condition : transaction.conditions()) {
                sum += condition.keys().isSingle() ? 0 : LivePairs.count(versions.live(), condition.keys());
            }
            for (KvOperation inner : transaction.then()) {
                sum += of(inner, versions);
            }
            for (KvOperation inner : transaction.otherwise()) {
                sum += of(inner, versions);
            }
        }
        return sum;
    }

    private static long of(Range range, Versions versions) {
        boolean isPlain = range.form() == Range.Form.COUNT
                || range.order().isByKey() && range.filter().isNone();
        if (range.keys().isSingle() || isPlain && range.revision() == 0) {
            return 0;
        }
        long pairs = LivePairs.count(versions.live(), range.keys());
        if (range.revision() == 0) {
            return pairs;
        }
        pairs += versions.past().indexed(range.keys()).size();
        return pairs + versions.past().walkStepsMax(pairs, range.revision());
    }
}
