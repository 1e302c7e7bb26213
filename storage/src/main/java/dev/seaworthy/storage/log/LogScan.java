package dev.seaworthy.storage.log;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.records.BatchHeader;
import dev.seaworthy.storage.records.CorruptionErrors;
import dev.seaworthy.storage.records.DurabilityMark;
import dev.seaworthy.storage.records.EntryRecord;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogPosition;
import dev.seaworthy.storage.records.RecordChecksum;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a whole store once, verifies it, and determines which part of the log can be kept.
 *
 * <ul>
 *   <li>Every record must be sound, and every entry must follow the previous one by index, term and hash.
 *   <li>The beginning, end and hash of the log must match the newest batch's header, and the headers must be chained.
 *   <li>No batch that a mark records as acknowledged may be missing.
 *   <li>If something is wrong, the log is cut at the first entry that is missing, unreadable, or does not follow the
 *       previous one. If the snapshot covers that entry, no entry up to the snapshot's last one is needed: the log then
 *       begins right after it and extends as far as it is sound from there.
 *   <li>If the hard state's term is older than that of any readable entry, votes are lost, and the store is refused.
 * </ul>
 */
public final class LogScan implements OrderedStore.Visitor {
    private final HeadRecords head;
    private final HardState hardState;
    private final OrderedStore store;
    private final ScannedEntries entries;
    /** Keys of entries that do not belong to the log. */
    private final List<byte[]> strayKeys = new ArrayList<>();

    private StoredTerms terms = new StoredTerms();
    private LogPosition base;
    private long chain;
    /** Whether the hash up to the base is unknown and has to be taken from the first entry. */
    private boolean chainUnknown;

    /** Whether the first entry is known to follow the base. */
    private boolean anchored;

    private boolean cut;
    private long lastMet;
    /** The first problem found; null if there is none. */
    private String trouble;

    private long troubleIndex;

    private LogScan(OrderedStore store, HeadRecords head, HardState hardState, long loadedBytesMax) {
        this.store = store;
        entries = new ScannedEntries(loadedBytesMax);
        this.head = head;
        this.hardState = hardState;
        BatchHeader newest = head.newest();
        boolean agree = newest != null && newest.base().entry().equals(head.base());
        anchored = agree || head.start() == null;
        chainUnknown = !anchored;
        base = agree ? newest.base() : LogPosition.beginning(head.base());
        chain = base.chain();
        terms.beginAfter(head.base());
    }

    /**
     * Scans everything in a store.
     *
     * @param hardState the hard state to check the log against
     * @param loadedBytesMax the memory for payloads; those of older entries are verified and dropped
     * @throws AmnesiaException if more than entries is lost, or the store was never initialized
     * @throws StoreException if the store cannot be read or is of an unknown version
     */
    public static LogScan of(OrderedStore store, HardState hardState, DurabilityMarks marks, long loadedBytesMax) {
        HeadRecords head = new HeadRecords();
        store.scan(KeyLayout.BEFORE_ALL, KeyLayout.BEFORE_ENTRIES, head);
        head.requireComplete();
        LogScan scan = new LogScan(store, head, hardState, loadedBytesMax);
        scan.requireKnown(head.covered().term(), "the snapshot's last entry");
        // Skips compacted entries that have not been deleted yet.
        store.scan(KeyLayout.entryKey(head.base().index() + 1), KeyLayout.AFTER_ALL, scan);
        scan.finish(marks);
        return scan;
    }

    /** Whether there is nothing at all in the store. */
    public static boolean isEmpty(OrderedStore store) {
        boolean[] met = new boolean[1];
        store.scan(KeyLayout.BEFORE_ALL, KeyLayout.AFTER_ALL, (key, value) -> met[0] = true);
        return !met[0];
    }

    @Override
    public void pair(byte[] key, byte[] value) {
        if (!KeyLayout.isEntryKey(key)) {
            throw CorruptionErrors.of(key, "is none that this release writes");
        }
        long index = KeyLayout.indexOf(key);
        lastMet = index;
        LogEntry entry = soundOrNull(key, value);
        if (entry != null) {
            requireKnown(entry.term(), "entry " + index);
        }
        place(key, value, entry);
    }

    /** @param entry null if the record is damaged */
    private void place(byte[] key, byte[] value, LogEntry entry) {
        long index = KeyLayout.indexOf(key);
        long expected = terms.lastIndex() + 1;
        if (cut || index < expected) {
            strayKeys.add(key);
            return;
        }
        String wrong = whatIsWrong(index, value, entry);
        if (wrong == null) {
            if (chainUnknown) {
                chain = EntryRecord.beforeOf(value);
                base = new LogPosition(base.entry(), chain);
                chainUnknown = false;
            }
            terms.append(entry.term());
            entries.add(entry);
            anchored |= index == head.covered().index();
            chain = EntryRecord.chainOf(value);
            return;
        }
        recordDamage(expected, wrong);
        if (expected <= head.covered().index()) {
            beginAfterSnapshot();
            place(key, value, entry);
        } else {
            cut = true;
            strayKeys.add(key);
        }
    }

    private String whatIsWrong(long index, byte[] value, LogEntry entry) {
        long expected = terms.lastIndex() + 1;
        if (index > expected) {
            return "log entry " + expected + " is missing, though entry " + index + " is stored";
        }
        if (entry == null) {
            return "log entry " + index + " is damaged";
        }
        if (!chainUnknown && EntryRecord.beforeOf(value) != chain) {
            return "log entry " + index + " does not follow the entry before it: one of them is from before a"
                    + " truncation";
        }
        EntryId covered = head.covered();
        boolean agrees =
                entry.term() >= terms.termAt(index - 1) && (index != covered.index() || entry.term() == covered.term());
        return agrees ? null : "log entry " + index + " has term " + entry.term() + ", which contradicts the log";
    }

    private void beginAfterSnapshot() {
        for (long index = terms.base().index() + 1; index <= terms.lastIndex(); index++) {
            strayKeys.add(KeyLayout.entryKey(index));
            entries.removeLast();
        }
        terms = new StoredTerms();
        terms.beginAfter(head.covered());
        base = LogPosition.beginning(head.covered());
        chain = base.chain();
        chainUnknown = true;
        anchored = false;
    }

    private void finish(DurabilityMarks marks) {
        if (terms.lastIndex() < head.covered().index()) {
            recordDamageAtEnd("the log ends at entry " + terms.lastIndex() + ", though its snapshot covers entry "
                    + head.covered().index());
            beginAfterSnapshot();
        }
        BatchHeader newest = head.newest();
        if (head.headerTrouble() != null) {
            recordDamageAtEnd(head.headerTrouble());
        }
        if (newest != null) {
            holdAgainst(newest);
        }
        holdAgainst(marks, newest);
        boolean ends = newest != null && newest.last().equals(last());
        if (!anchored && !ends && !entries.isEmpty()) {
            // The entries follow each other, but nothing proves that the first one follows this base: it may have
            // followed another entry.
            recordDamage(
                    terms.base().index() + 1, "nothing confirms that the entries after " + terms.base() + " follow it");
            cutAfter(terms.base().index());
        }
    }

    private void holdAgainst(BatchHeader newest) {
        LogPosition last = newest.last();
        if (!newest.base().entry().equals(head.base()) || newest.startChecksum() != head.startChecksum()) {
            recordDamage(head.base().index() + 1, "the log begins otherwise than its newest batch says");
        }
        long end = last.entry().index();
        if (terms.lastIndex() < end) {
            recordDamageAtEnd("log entry " + (terms.lastIndex() + 1) + " is missing, though the log went on to " + end);
        } else if (terms.lastIndex() > end) {
            recordDamage(end + 1, "log entry " + (end + 1) + " is stored, though the log ended before it");
            cutAfter(end);
        } else if (chain != last.chain() && !(chainUnknown && entries.isEmpty())) {
            recordDamage(end, "log entry " + end + " is not the one that was last");
        }
    }

    /**
     * Removes the entries after {@code end}: they were truncated and have reappeared, or cannot be trusted. Those that
     * the snapshot covers stay, since it vouches for them and the log must reach it.
     */
    private void cutAfter(long end) {
        long kept = Math.max(end, head.covered().index());
        while (terms.lastIndex() > kept) {
            strayKeys.add(KeyLayout.entryKey(terms.lastIndex()));
            entries.removeLast();
            terms.keepTo(terms.lastIndex() - 1);
        }
        chain = base.chain();
        if (!entries.isEmpty()) {
            // Not from the newest header, which may be older than the entries and describe others at their indexes.
            byte[] key = KeyLayout.entryKey(terms.lastIndex());
            byte[] value = store.get(key);
            chain = EntryRecord.chainOf(value);
            // The last entry must be loaded, because the replica continues from its cluster time.
            entries.removeLast();
            entries.add(EntryRecord.decode(key, value));
        }
    }

    private void holdAgainst(DurabilityMarks marks, BatchHeader newest) {
        DurabilityMark mark = marks.newest();
        long found = newest == null ? 0 : newest.sequence();
        if (mark == null) {
            recordDamageAtEnd("no mark of the last batch can be read: there may have been one after batch " + found);
            return;
        }
        lastMet = Math.max(lastMet, mark.lastIndex());
        if (mark.sequence() > found) {
            recordDamageAtEnd("batch " + mark.sequence() + " was acknowledged, the last that is there is " + found);
        } else if (mark.sequence() == found && mark.headerHash() != newest.hash()) {
            recordDamageAtEnd("batch " + found + " is not the one that was acknowledged");
        } else if (marks.newestPossible() > found) {
            recordDamageAtEnd("a mark of the last batch is damaged: there may have been one after batch " + found);
        }
    }

    private void recordDamageAtEnd(String what) {
        recordDamage(terms.lastIndex() + 1, what);
    }

    private void recordDamage(long index, String what) {
        if (trouble == null) {
            trouble = what;
            troubleIndex = index;
        }
    }

    private void requireKnown(long term, String what) {
        if (term > hardState.term()) {
            throw new AmnesiaException(
                    "the hard state has term " + hardState.term() + ", older than " + what + " of term " + term);
        }
    }

    public static LogEntry soundOrNull(byte[] key, byte[] value) {
        if (RecordChecksum.isOfOtherVersion(key, value, EntryRecord.VERSION)) {
            throw CorruptionErrors.ofUnknownVersion(key, value[0], EntryRecord.VERSION);
        }
        try {
            return EntryRecord.decode(key, value);
        } catch (StoreException e) {
            return null;
        }
    }

    /** The damage that was found; null if there is none. */
    public Verdict.Damaged damage() {
        if (trouble == null) {
            return null;
        }
        long last = Math.max(lastMet, terms.lastIndex());
        last = head.newest() == null
                ? last
                : Math.max(last, head.newest().last().entry().index());
        return new Verdict.Damaged(troubleIndex, last, trouble);
    }

    public Configuration configuration() {
        return head.configuration();
    }

    /** The records that are not entries. */
    public HeadRecords head() {
        return head;
    }

    /** What a replica can start from. */
    public Restored restored(HardState saved) {
        return new Restored(configuration(), saved, start(), entries.loaded(), entries.unloaded());
    }

    /** Where the part of the log that can be kept begins; null if the log was never compacted. */
    public LogStart start() {
        return terms.base().equals(head.base())
                ? head.start()
                : new LogStart(head.start().snapshot(), head.covered());
    }

    /** The terms of the entries; the caller takes ownership. */
    StoredTerms terms() {
        return terms;
    }

    public LogPosition base() {
        return base;
    }

    public LogPosition last() {
        return new LogPosition(new EntryId(terms.termAt(terms.lastIndex()), terms.lastIndex()), chain);
    }

    /** The total payload size of the entries that can be kept, in bytes. */
    public long payloadBytes() {
        return entries.payloadBytes();
    }

    /** Keys of entries that do not belong to the log. */
    List<byte[]> strayKeys() {
        return strayKeys;
    }
}
