package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.Transaction;
import java.util.List;
import java.util.function.Supplier;

/**
 * The part of the heap that the store may take. A member that is out of memory ends, and cannot start again with the
 * same heap, as all its data has to be there. So commands that may add data are refused in time; deletions and
 * compactions never are. Thread-safe.
 *
 * @param store returns the latest state
 * @param bytesMax the {@linkplain StoreView#footprint footprint} above which nothing is added
 */
record StoreRoom(Supplier<StoreView> store, long bytesMax) {
    /** @throws io.grpc.StatusRuntimeException if the command may add data, and the store is full */
    void require(KvCommand command) {
        if (store.get().footprint() > bytesMax && adds(command)) {
            throw Certainty.notExecuted(EtcdErrors.NO_SPACE);
        }
    }

    private static boolean adds(KvCommand command) {
        return command instanceof Put
                || command instanceof LeaseCommand.Grant
                || command instanceof Transaction transaction
                        && (adds(transaction.then()) || adds(transaction.otherwise()));
    }

    private static boolean adds(List<KvOperation> operations) {
        return operations.stream().anyMatch(one -> one instanceof KvCommand command && adds(command));
    }
}
