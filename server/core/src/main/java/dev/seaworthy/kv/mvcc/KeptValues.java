package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import java.util.List;
import java.util.function.ToLongFunction;

/** Finds the puts that keep their key's value. They enlarge the store by more than the size of their command. */
public final class KeptValues {
    private KeptValues() {}

    /** Whether a command has such a put, in any branch. */
    public static boolean occurIn(KvCommand command) {
        return sum(command, put -> 1) > 0;
    }

    /**
     * Returns about how many bytes these puts add to the {@linkplain StoreView#footprint footprint} at most.
     *
     * @param pendingBytesMax the largest value that may be written before the command is applied
     */
    public static long footprint(KvCommand command, StoreView store, long pendingBytesMax) {
        return sum(command, put -> {
            StoredPair pair = LivePairs.get(store.live(), put.key());
            return Math.max(pendingBytesMax, pair == null ? 0 : pair.footprint()) + HistoricalVersion.OVERHEAD_BYTES;
        });
    }

    private static long sum(Object command, ToLongFunction<Put> weight) {
        if (command instanceof UserCommand signed) {
            return sum(signed.command(), weight);
        }
        if (command instanceof Transaction transaction) {
            return Math.max(sumOfBranch(transaction.then(), weight), sumOfBranch(transaction.otherwise(), weight));
        }
        return command instanceof Put put && put.value() == null ? weight.applyAsLong(put) : 0;
    }

    private static long sumOfBranch(List<KvOperation> branch, ToLongFunction<Put> weight) {
        long bytes = 0;
        for (KvOperation operation : branch) {
            bytes += sum(operation, weight);
        }
        return bytes;
    }
}
