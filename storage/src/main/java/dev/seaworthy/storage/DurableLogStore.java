package dev.seaworthy.storage;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.log.BatchContract;
import dev.seaworthy.storage.log.DurabilityMarks;
import dev.seaworthy.storage.log.HardStateCopies;
import dev.seaworthy.storage.log.LogScan;
import dev.seaworthy.storage.log.LogWriter;
import dev.seaworthy.storage.log.StoredTerms;
import dev.seaworthy.storage.records.BatchHeader;
import dev.seaworthy.storage.records.ConfigurationRecord;
import dev.seaworthy.storage.records.CorruptionErrors;
import dev.seaworthy.storage.records.EntryRecord;
import dev.seaworthy.storage.records.KeyLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * The log of one replica on an {@link OrderedStore}, and its hard state in two copies on a {@link SlotStore}. The
 * interface is synchronous: a batch is durable when {@link #write} returns. Production and simulation run this same
 * code, each behind an asynchronous port that suits its threads.
 *
 * <ul>
 *   <li>A batch changes the log with one atomic write and one sync: after any failure, the change is present completely
 *       or not at all.
 *   <li>A hard state that restricts the replica (a later term, a vote) becomes durable before the rest of its batch,
 *       and one that lifts a restriction (the end of a recovery) after it.
 *   <li>A batch that breaks its contract ({@link BatchContract}) is refused before anything is written.
 *   <li>After a failed write the contents of the disk are unknown: the store refuses all further operations and never
 *       retries a sync.
 *   <li>{@link #open} reads and verifies everything once and reports the condition of the data as a {@link Verdict}.
 *       Data that cannot be trusted is not served.
 * </ul>
 *
 * <p>Used by one thread at a time.
 */
public final class DurableLogStore implements AutoCloseable {
    private final OrderedStore store;
    private final SlotStore slots;
    private final HardStateCopies hardState;
    private final DurabilityMarks marks;
    private final LogWriter writer;
    private final Verdict verdict;
    /** Null after {@link #forgetRestored}. */
    private Restored restored;

    private long lastIoSeq;
    /** Why all operations are refused; null while the store is usable. */
    private String refusal;

    private Throwable refusalCause;
    private boolean closed;

    private DurableLogStore(
            OrderedStore store, SlotStore slots, HardStateCopies hardState, DurabilityMarks marks, Opening opening) {
        this.store = store;
        this.slots = slots;
        this.hardState = hardState;
        this.marks = marks;
        this.writer = opening.writer();
        this.verdict = opening.verdict();
        this.restored = opening.scan().restored(hardState.state());
    }

    /** What {@link #open} found, and the writer that continues from there. */
    private record Opening(LogScan scan, LogWriter writer, Verdict verdict) {}

    /**
     * Durably creates an empty log in an empty store, once in the life of a member. A member that has already run and
     * finds its store empty has lost its data and must not be initialized again.
     *
     * @param configuration the cluster's initial configuration; {@link Configuration#NONE} for a node that has yet to
     *     join a cluster
     * @throws StoreException if the store is not empty, or cannot be written
     */
    public static void init(OrderedStore store, SlotStore slots, Configuration configuration) {
        if (!LogScan.isEmpty(store)) {
            throw new StoreException(
                    "the store already holds data: it is not initialised again, because that would forget votes and"
                            + " entries. Open it, or give the new member an empty store");
        }
        BatchHeader header = LogWriter.firstHeader();
        store.write(
                new WriteBatch()
                        .put(KeyLayout.CONFIGURATION, ConfigurationRecord.encode(configuration))
                        .put(header.key(), header.encode()),
                true);
        DurabilityMarks.none(slots).begin(header);
        HardStateCopies.none(slots).save(HardState.INITIAL);
    }

    /**
     * Opens a log whose underlying store has found nothing wrong; marks are synced before batches are acknowledged.
     *
     * @see #open(OrderedStore, SlotStore, Verdict, MarkSync)
     */
    public static DurableLogStore open(OrderedStore store, SlotStore slots) {
        return open(store, slots, new Verdict.Clean(), MarkSync.BEFORE_ACKNOWLEDGING);
    }

    /**
     * Opens a log: reads and verifies everything. The result owns both stores and closes them; if this throws, the
     * caller still owns them. Opening syncs, so everything the log holds is durable when this returns.
     *
     * <p>If entries that may have been acknowledged are lost, the log keeps its sound prefix, which always includes
     * everything that its snapshot covers. The hard state records {@linkplain HardState#afterLoss the loss}, and every
     * later opening sees it until the replica has recovered. A crash during this method hides nothing: the next opening
     * finds the same loss again, or counts an additional one, which costs a recovery and nothing else.
     *
     * @param below the verdict of the underlying store on its own files: {@link Verdict.Torn} if it cut off an
     *     unfinished write, {@link Verdict.Damaged} if it is known to have lost more
     * @throws AmnesiaException if more than entries is lost: the hard state, the configuration or the start of the log;
     *     nothing was written
     * @throws StoreException if the store was never initialized, cannot be read or written, or is of an unknown version
     */
    public static DurableLogStore open(OrderedStore store, SlotStore slots, Verdict below, MarkSync markSync) {
        return open(store, slots, below, markSync, Long.MAX_VALUE);
    }

    /**
     * The same in bounded memory: all entries are verified, but only the newest stay loaded.
     *
     * @param loadedBytesMax the memory for the entries of {@link #restored}; older ones are
     *     {@linkplain Restored#unloaded unloaded}
     */
    public static DurableLogStore open(
            OrderedStore store, SlotStore slots, Verdict below, MarkSync markSync, long loadedBytesMax) {
        if (below instanceof Verdict.Amnesia amnesia) {
            throw new AmnesiaException(amnesia.why());
        }
        HardStateCopies hardState = copiesOf(store, slots);
        DurabilityMarks marks = DurabilityMarks.read(slots, markSync);
        LogScan scan = LogScan.of(store, hardState.state(), marks, loadedBytesMax);
        Verdict verdict = worse(scan.damage(), below);
        boolean damaged = verdict instanceof Verdict.Damaged;
        // Record the loss before the evidence of it is removed. Without a loss, save the hard state again: a process
        // killed before its sync may have left a state that a power failure would still undo, and saving syncs it.
        hardState.save(damaged ? hardState.state().afterLoss() : hardState.state());
        LogWriter writer = new LogWriter(store, scan);
        BatchHeader header = damaged ? writer.beginAfterLoss(scan, marks) : writer.begin();
        marks.begin(header);
        return new DurableLogStore(store, slots, hardState, marks, new Opening(scan, writer, verdict));
    }

    /** The worse of two verdicts: on the log itself, and on the files of the underlying store. */
    public static Verdict worse(Verdict.Damaged found, Verdict below) {
        if (found != null && below instanceof Verdict.Damaged lost) {
            return new Verdict.Damaged(found.firstIndex(), found.lastIndex(), lost.why() + "; " + found.why());
        }
        return found == null ? below : found;
    }

    private static HardStateCopies copiesOf(OrderedStore store, SlotStore slots) {
        try {
            return HardStateCopies.read(slots);
        } catch (AmnesiaException e) {
            if (LogScan.isEmpty(store)) {
                throw new StoreException(
                        "the store is empty: initialise it if this member is new. If it ever ran, its data is lost and"
                                + " it must not start again as the same member: remove it from the cluster and let it"
                                + " join as a new one");
            }
            throw e;
        }
    }

    /** The condition in which the data was found when it was opened; never {@link Verdict.Amnesia}. */
    public Verdict verdict() {
        return verdict;
    }

    /**
     * What the store held when it was opened; it does not reflect later writes.
     *
     * @throws StoreException after a failed write or {@link #close}
     * @throws IllegalStateException after {@link #forgetRestored}
     */
    public Restored restored() {
        refuseUnlessUsable();
        if (restored == null) {
            throw new IllegalStateException("what the log held when it was opened has been taken already");
        }
        return restored;
    }

    /** Frees the memory of {@link #restored}, which may hold the whole log. */
    public void forgetRestored() {
        restored = null;
    }

    /**
     * Writes a batch, and returns when it is durable.
     *
     * @throws IllegalStateException if the batch breaks its contract; nothing is written and the store stays usable
     * @throws DiskFullException if there is no space for what the batch adds to the log. Its term and vote may have
     *     been saved, but nothing else was written, and the same batch may be retried when there is space
     * @throws ShortageException if there is no file descriptor for it; the same holds
     * @throws StoreException if the write failed, and on every later call; the batch may or may not be on disk
     */
    public void write(StorageBatch batch) {
        refuseUnlessUsable();
        BatchContract.check(batch, lastIoSeq, hardState.state(), writer.start(), writer.terms());
        try {
            takeRights(batch.hardState());
            if (batch.truncateFrom() != 0
                    || batch.start() != null
                    || !batch.entries().isEmpty()) {
                marks.onAcknowledged(writer.write(batch), writer.headerHash());
            }
            giveRights(batch.hardState());
        } catch (DiskFullException | ShortageException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            refusal = "the write of ioSeq " + batch.ioSeq()
                    + " failed, so what is on the disk is unknown: close the store, look at the"
                    + " cause, and open it anew";
            refusalCause = e;
            throw e;
        }
        lastIoSeq = batch.ioSeq();
    }

    /**
     * Takes one step towards freeing the space of compacted entries. They are usually deleted with later batches, which
     * a full disk does not get: call this repeatedly while it is full. Throws as {@link #write} does.
     *
     * @return whether it has deleted entries
     */
    public boolean freeSpace() {
        refuseUnlessUsable();
        boolean deletes = writer.hasCompacted();
        try {
            if (deletes) {
                marks.onAcknowledged(writer.deleteCompacted(), writer.headerHash());
            } else {
                store.reclaimSpace();
            }
            return deletes;
        } catch (DiskFullException | ShortageException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            refusal = "compacted entries could not be deleted: close the store, look at the cause, and open it anew";
            refusalCause = e;
            throw e;
        }
    }

    /** Saves term and vote, which bind the replica and so must be durable before the rest of the batch. */
    private void takeRights(HardState next) {
        if (next != null) {
            HardState stored = hardState.state();
            boolean recovering = stored.recovering() || next.incarnation() > stored.incarnation();
            HardState bound = new HardState(next.term(), next.votedFor(), next.incarnation(), recovering, next.halt());
            if (!bound.equals(stored)) {
                hardState.save(bound);
            }
        }
    }

    /** Saves the end of a recovery, which depends on the entries of the same batch and so must follow them. */
    private void giveRights(HardState next) {
        if (next != null && !next.equals(hardState.state())) {
            hardState.save(next);
        }
    }

    /**
     * Reads the stored entries from {@code firstIndex} to {@code lastIndex}, both inclusive, except those that were
     * compacted away or truncated. The caller has to limit the total size.
     *
     * @throws StoreException if an entry that belongs to the log is missing or damaged, or the store cannot be read;
     *     also after a failed write or {@link #close}
     */
    public List<LogEntry> read(long firstIndex, long lastIndex) {
        refuseUnlessUsable();
        StoredTerms terms = writer.terms();
        long first = Math.max(firstIndex, terms.base().index() + 1);
        long last = Math.min(lastIndex, terms.lastIndex());
        List<LogEntry> entries = new ArrayList<>();
        if (first <= last) {
            store.scan(KeyLayout.entryKey(first), KeyLayout.entryKey(last + 1), (key, value) -> {
                LogEntry entry = EntryRecord.decode(key, value);
                requireRead(first + entries.size(), entry.index());
                requireTerm(key, entry.term());
                entries.add(entry);
            });
            requireRead(first + entries.size(), last + 1);
        }
        return entries;
    }

    /**
     * Makes the mark of the last batch durable, if it is not yet. If marks are synced {@linkplain MarkSync#LATER
     * later}, call this when the log is idle.
     *
     * @throws StoreException if the sync failed, and on every later call
     */
    public void syncMark() {
        refuseUnlessUsable();
        try {
            marks.sync();
        } catch (RuntimeException | Error e) {
            refusal = "the mark of the last batch could not be synced: close the store, look at the cause, and open it"
                    + " anew";
            refusalCause = e;
            throw e;
        }
    }

    /** Whether {@link #syncMark} has anything to do. Does not block. */
    public boolean hasUnsyncedMark() {
        return marks.isUnsynced();
    }

    /**
     * Why the log must not be used any longer although no write has failed; null if there is no reason. May be called
     * by any thread, also while a write is blocked.
     *
     * @see OrderedStore#failure
     */
    public StoreException failure() {
        return store.failure();
    }

    /** Closes the underlying stores. Idempotent. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            if (refusal == null) {
                marks.sync();
            }
        } finally {
            slots.close();
            store.close();
        }
    }

    private static void requireRead(long expected, long found) {
        if (expected != found) {
            throw CorruptionErrors.of(KeyLayout.entryKey(expected), "is missing, though it was written");
        }
    }

    private void requireTerm(byte[] key, long term) {
        long written = writer.terms().termAt(KeyLayout.indexOf(key));
        if (term != written) {
            throw CorruptionErrors.of(
                    key, "has term " + term + ", though an entry of term " + written + " was written");
        }
    }

    private void refuseUnlessUsable() {
        if (closed) {
            throw new StoreException("the log store is closed");
        }
        if (refusal != null) {
            throw new StoreException(refusal, refusalCause);
        }
    }
}
