package dev.seaworthy.storage.log;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.BatchHeader;
import dev.seaworthy.storage.records.CorruptionErrors;
import dev.seaworthy.storage.records.EntryRecord;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogPosition;
import dev.seaworthy.storage.records.LogStartRecord;
import dev.seaworthy.storage.records.RecordChecksum;
import java.util.List;

/**
 * Writes batches to an ordered store. Each batch is one atomic, synced write and includes a header that chains it to
 * the previous batch. Used by one thread at a time.
 *
 * <p>The entries of a compacted prefix are deleted gradually, with the batches that follow, so that a large compaction
 * does not delay the batch that it comes with. This is safe because the log start record alone determines where the log
 * begins.
 */
public final class LogWriter {
    /** The minimum number of compacted entries that one batch deletes, as long as there are any. */
    public static final int DELETES_PER_BATCH = 256;

    /** The number of compacted entries that {@link #deleteCompacted} deletes. */
    private static final int DELETES_WHEN_FULL = 16_384;

    private final OrderedStore store;
    private final StoredTerms terms;
    private BatchHeader header;
    private long headerHash;
    /** Where the log begins; null if it was never compacted. */
    private LogStart start;

    private LogPosition base;
    private LogPosition last;
    private int startChecksum;
    private long garbageFrom;

    /** Continues the log that a scan has read. */
    public LogWriter(OrderedStore store, LogScan scan) {
        this.store = store;
        terms = scan.terms();
        header = scan.head().newest();
        headerHash = header == null ? 0 : header.hash();
        start = scan.start();
        base = scan.base();
        last = scan.last();
        startChecksum = scan.head().startChecksum();
        // After a loss, the log may begin earlier than its newest header says.
        long first = base.entry().index() + 1;
        garbageFrom = header == null ? first : Math.min(first, header.garbageFrom());
    }

    /** The header of the batch that initializes a store. */
    public static BatchHeader firstHeader() {
        LogPosition nothing = LogPosition.beginning(EntryId.ZERO);
        return new BatchHeader(1, 0, 0, nothing, nothing, 1, 0);
    }

    /** The {@linkplain BatchHeader#hash() hash} of the last header written. */
    public long headerHash() {
        return headerHash;
    }

    public StoredTerms terms() {
        return terms;
    }

    /** Where the log begins; null if it was never compacted. */
    public LogStart start() {
        return start;
    }

    /** Writes only a header. The sync also covers whatever an earlier process has left unsynced. */
    public BatchHeader begin() {
        BatchHeader next = next(header.sequence() + 1, headerHash, 0);
        store.write(new WriteBatch().put(next.key(), next.encode()), true);
        header = next;
        headerHash = next.hash();
        return next;
    }

    /** Deletes what cannot be kept and begins a new chain of headers. */
    public BatchHeader beginAfterLoss(LogScan scan, DurabilityMarks marks) {
        WriteBatch changes = new WriteBatch();
        for (byte[] stray : scan.strayKeys()) {
            changes.delete(stray);
        }
        if (start != null) {
            byte[] record = LogStartRecord.encode(start);
            startChecksum = RecordChecksum.stored(record);
            changes.put(KeyLayout.LOG_START, record);
        }
        long found = header == null ? 0 : header.sequence();
        BatchHeader next = next(Math.max(found, marks.newestPossible()) + 1, 0, 0);
        for (int i = 1; i < BatchHeader.KEPT; i++) {
            changes.delete(KeyLayout.headerKey(next.sequence() + i));
        }
        store.write(changes.put(next.key(), next.encode()), true);
        header = next;
        headerHash = next.hash();
        return next;
    }

    /**
     * Writes a batch that satisfies {@link BatchContract}. Returns its header when the batch is durable.
     *
     * @throws StoreException if it could not be written; the state of this object is then unchanged
     */
    public BatchHeader write(StorageBatch batch) {
        return write(batch, Math.max(DELETES_PER_BATCH, 2L * batch.entries().size()));
    }

    /** Whether compacted entries are still stored. */
    public boolean hasCompacted() {
        return garbageFrom <= base.entry().index();
    }

    /** Writes a batch that only deletes compacted entries. */
    public BatchHeader deleteCompacted() {
        return write(new StorageBatch(0, null, 0, null, List.of()), DELETES_WHEN_FULL);
    }

    private BatchHeader write(StorageBatch batch, long deletes) {
        long kept = BatchContract.keptAfterTruncation(batch, terms);
        WriteBatch changes = new WriteBatch();
        LogPosition newBase =
                batch.start() == null ? base : linkOf(batch.start().base(), kept);
        LogPosition end = newBase.entry().index() > kept ? newBase : linkAt(kept);
        int newChecksum = startChecksum;
        if (batch.start() != null) {
            byte[] record = LogStartRecord.encode(batch.start());
            newChecksum = RecordChecksum.stored(record);
            changes.put(KeyLayout.LOG_START, record);
        }
        List<LogEntry> entries = batch.entries();
        long newGarbageFrom = deletePrefix(newBase.entry().index(), kept, deletes, changes);
        // Indexes that get a new entry need no delete: the put replaces the old one in the same atomic step.
        delete(end.entry().index() + entries.size() + 1, terms.lastIndex(), changes);
        for (int i = 0; i < entries.size(); i++) {
            end = put(entries.get(i), end.chain(), changes);
        }
        BatchHeader next = new BatchHeader(
                header.sequence() + 1,
                headerHash,
                entries.isEmpty() ? 0 : entries.get(0).index(),
                newBase,
                end,
                newGarbageFrom,
                newChecksum);
        byte[] encoded = next.encode();
        store.write(changes.put(next.key(), encoded), true);
        updateState(batch, kept, next);
        headerHash = BatchHeader.hashOf(encoded);
        return next;
    }

    /** Returns the first index of the compacted prefix that is yet to be deleted. */
    private long deletePrefix(long newBase, long kept, long deletes, WriteBatch changes) {
        if (newBase > kept) {
            // A snapshot replaces the whole log, so no entry of the old log may remain.
            delete(garbageFrom, Math.min(newBase, terms.lastIndex()), changes);
            return newBase + 1;
        }
        long to = Math.min(newBase, garbageFrom + deletes - 1);
        if (to < newBase) {
            to = Math.min(newBase, store.lastEntryStoredWith(to));
        }
        delete(garbageFrom, to, changes);
        return Math.max(garbageFrom, to + 1);
    }

    private static void delete(long firstIndex, long lastIndex, WriteBatch changes) {
        for (long index = firstIndex; index <= lastIndex; index++) {
            changes.delete(KeyLayout.entryKey(index));
        }
    }

    private static LogPosition put(LogEntry entry, long before, WriteBatch changes) {
        byte[] key = KeyLayout.entryKey(entry.index());
        byte[] value = EntryRecord.encode(key, entry, before);
        changes.put(key, value);
        return new LogPosition(new EntryId(entry.term(), entry.index()), EntryRecord.chainOf(value));
    }

    private void updateState(StorageBatch batch, long kept, BatchHeader next) {
        if (next.garbageFrom() > Math.max(garbageFrom, next.base().entry().index())) {
            // This batch has deleted the rest of the compacted prefix.
            store.reclaimEntriesBefore(KeyLayout.entryKey(next.garbageFrom()));
        }
        terms.keepTo(kept);
        if (batch.start() != null) {
            start = batch.start();
            terms.beginAfter(start.base());
        }
        List<LogEntry> entries = batch.entries();
        for (int i = 0; i < entries.size(); i++) {
            terms.append(entries.get(i).term());
        }
        header = next;
        base = next.base();
        last = next.last();
        garbageFrom = next.garbageFrom();
        startChecksum = next.startChecksum();
    }

    /** @param kept index of the last entry that is kept */
    private LogPosition linkOf(EntryId newBase, long kept) {
        return newBase.index() > kept ? LogPosition.beginning(newBase) : linkAt(newBase.index());
    }

    /** The link of a stored entry, or of the base. */
    private LogPosition linkAt(long index) {
        if (index == last.entry().index()) {
            return last;
        }
        if (index == base.entry().index()) {
            return base;
        }
        // The next entry's record holds the hash.
        byte[] key = KeyLayout.entryKey(index + 1);
        byte[] value = store.get(key);
        if (value == null) {
            throw CorruptionErrors.of(key, "is missing, though it was written");
        }
        RecordChecksum.check(key, value, EntryRecord.VERSION, EntryRecord.OVERHEAD_BYTES);
        return new LogPosition(new EntryId(terms.termAt(index), index), EntryRecord.beforeOf(value));
    }

    private BatchHeader next(long sequence, long previousHash, long firstIndex) {
        return new BatchHeader(sequence, previousHash, firstIndex, base, last, garbageFrom, startChecksum);
    }
}
