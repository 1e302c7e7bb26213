package dev.seaworthy.storage.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.PointReadFallback;
import java.util.List;

/**
 * Commits the staged writes of all replicas with one sync, and detects when committed ones have been lost.
 *
 * <p>It is a {@link DurableLogStore} without entries, on the host's real slots: every commit is one of its batches,
 * with a header and a mark. Its hard state, which lives outside the store, holds what is needed after a loss: an upper
 * bound on every replica's term as its term, and one on the ids of all replicas ever created as the disk id of its
 * vote. Both bounds are durable before the batch that needs them.
 */
final class Journal {
    /** The bound on terms is raised in steps, because raising it takes two more syncs. */
    private static final long TERM_STEP = 8;

    private static final byte[] PREFIX = {'J'};

    /** The bits of an incarnation or a boot below the number of losses. */
    private static final int LOSS_SHIFT = 32;

    private final OrderedStore store;
    private final DurableLogStore log;
    private WriteBatch staged = new WriteBatch();
    private HardState state;
    private long ioSeq;
    private boolean hasDamagedBlock;

    Journal(OrderedStore store, SlotStore slots, Verdict below, MarkSync markSync) {
        this.store = store;
        // A table keeps every overwritten header, so most blocks with these keys have none that is needed.
        OrderedStore keys = new PointReadFallback(
                new PrefixedStore(store, PREFIX, this::writeWithStaged), () -> hasDamagedBlock = true);
        log = DurableLogStore.open(keys, slots, below, markSync);
        state = log.restored().hardState();
    }

    static void init(OrderedStore store, SlotStore slots) {
        DurableLogStore.init(
                new PrefixedStore(store, PREFIX, batch -> store.write(batch, true)), slots, Configuration.NONE);
    }

    private void writeWithStaged(WriteBatch header) {
        WriteBatch all = new WriteBatch();
        all.changes().addAll(staged.changes());
        all.changes().addAll(header.changes());
        store.write(all, true);
        staged = new WriteBatch();
    }

    static boolean isOwnKey(byte[] key) {
        return key.length > 0 && key[0] == PREFIX[0];
    }

    boolean hasDamagedBlock() {
        return hasDamagedBlock;
    }

    Verdict verdict() {
        return log.verdict();
    }

    /** Whether commits may have been lost, and {@link #endLoss} has not been committed since. */
    boolean hasLoss() {
        return state.recovering();
    }

    /** The next commit holds everything that the loss requires. */
    void endLoss() {
        state = new HardState(state.term(), state.votedFor(), state.incarnation(), false);
    }

    /** A number above every counter that began from an earlier result of this method, before the last loss. */
    long epoch() {
        return state.incarnation() << LOSS_SHIFT;
    }

    /** A term in which no replica has voted for another: every term that a replica has written itself is lower. */
    long termBound() {
        return state.term();
    }

    long replicaIdBound() {
        return state.votedFor() == null ? 0 : state.votedFor().diskId();
    }

    void coverTerm(long term) {
        if (term >= state.term()) {
            state = new HardState(term + TERM_STEP, state.votedFor(), state.incarnation(), state.recovering());
        }
    }

    /** After a rollback of the disk, a replica learns from its peers of losses that this journal has forgotten. */
    void coverIncarnation(long incarnation) {
        long losses = incarnation >> LOSS_SHIFT;
        if (losses > state.incarnation()) {
            // One more, because a crash during the commit counts as a loss, with this epoch.
            state = new HardState(state.term(), state.votedFor(), losses + 1, state.recovering());
        }
    }

    /** Counts a loss that other hosts have proved. The next {@link #epoch} is above this incarnation. */
    void countLoss(long incarnation) {
        long losses = Math.max(state.incarnation(), incarnation >> LOSS_SHIFT);
        state = new HardState(state.term(), state.votedFor(), losses + 1, state.recovering());
    }

    void coverReplicaId(long replicaId) {
        if (replicaId > replicaIdBound()) {
            // A vote can change only with the term.
            state = new HardState(state.term() + 1, new Member(1, replicaId), state.incarnation(), state.recovering());
        }
    }

    void stage(WriteBatch batch) {
        staged.changes().addAll(batch.changes());
    }

    boolean hasStaged() {
        return !staged.changes().isEmpty();
    }

    /** Makes the staged writes durable. Throws as {@link DurableLogStore#write} does; they then stay staged. */
    void commit() {
        // Truncating the empty log changes nothing, but makes this a batch with a header.
        log.write(new StorageBatch(++ioSeq, state, 1, null, List.of()));
    }

    void syncMark() {
        log.syncMark();
    }

    boolean hasUnsyncedMark() {
        return log.hasUnsyncedMark();
    }
}
