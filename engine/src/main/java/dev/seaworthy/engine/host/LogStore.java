package dev.seaworthy.engine.host;

/**
 * The durable log and hard state of one replica. Asynchronous: when a sync has covered a batch, the runtime calls
 * {@link Replica#persisted}, in order of submission. One call may cover all batches up to its own. The runtime must
 * never make the call earlier, because the replica then sends votes and acknowledgments that rely on the batch.
 *
 * <p>A failed write is final: the runtime calls {@link Replica#storageFailed}.
 *
 * <p>Lack of space is not a failure: the store writes nothing of the batch and retries later. The runtime reports the
 * disk's condition through {@link Replica#diskCondition}, and the replica then accepts no more entries. The store never
 * refuses a batch; those submitted in the meantime are kept.
 *
 * <p>All methods are called on the replica's thread, and must not block.
 */
public interface LogStore {
    /** Submits the writes of one flush. Batches become durable atomically and in order of submission. */
    void submit(StorageBatch batch);

    /**
     * Requests the entries {@code firstIndex} to {@code lastIndex}, both inclusive. The runtime answers every request
     * with {@link Replica#entriesRead}, in order. The answer reflects all batches submitted before the request. It
     * omits entries that have been removed since, and may be empty.
     */
    void read(long firstIndex, long lastIndex);

    /**
     * Whether a disk that is {@link dev.seaworthy.engine.core.DiskCondition#FULL} can still take the few entries that
     * lead to free space, such as membership changes.
     */
    default boolean hasHeadroom() {
        return false;
    }
}
