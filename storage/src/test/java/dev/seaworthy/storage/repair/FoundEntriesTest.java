package dev.seaworthy.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.records.EntryRecord;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogChain;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoundEntriesTest {
    private static final EntryId SNAPSHOT = new EntryId(3, 50);
    private static final EntryId NO_LIMIT = new EntryId(Long.MAX_VALUE, Long.MAX_VALUE);

    /** An installed snapshot begins a new chain of hashes, and a file that was cut off still has the old one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterTermIsFoundWhicheverVersionOfItsPredecessorIsScannedFirst(boolean isCutFileFirst) {
        SortedMap<Long, byte[]> cut = records(new EntryId(3, 45), 60);
        SortedMap<Long, byte[]> live = records(SNAPSHOT, 70);
        FoundEntries found = new FoundEntries();

        found.add(isCutFileFirst ? cut : live, () -> isCutFileFirst ? cut : live);
        found.add(isCutFileFirst ? live : cut, () -> isCutFileFirst ? live : cut);

        assertEquals(
                new EntryId(5, 70), found.after(SNAPSHOT, new EntryId(5, 70)).last());
    }

    @Test
    void branchWithAnotherEntryAtTheIndexOfTheSnapshotIsVoid() {
        FoundEntries found = found(ofTerm(5, 1, 130, 0), ofTerm(6, 90, 120, 0));

        assertEquals(
                new EntryId(5, 130), found.after(new EntryId(5, 100), NO_LIMIT).last());
    }

    @Test
    void branchThatFollowsAnEarlierEntryAtTheIndexOfTheSnapshotIsVoid() {
        SortedMap<Long, byte[]> earlier = ofTerm(4, 90, 100, 0);
        FoundEntries found =
                found(earlier, ofTerm(5, 95, 130, 0), ofTerm(6, 101, 120, EntryRecord.chainOf(earlier.get(100L))));

        assertEquals(
                new EntryId(5, 130), found.after(new EntryId(5, 100), NO_LIMIT).last());
        assertEquals(
                new EntryId(6, 120), found.after(new EntryId(4, 100), NO_LIMIT).last());
    }

    @Test
    void replicasWithDifferentEntriesOfOneTermAreNotCombined() {
        FoundEntries found = found(records(SNAPSHOT, 60));

        StoreException refusal = assertThrows(StoreException.class, () -> found.addAll(found(ofTerm(3, 51, 55, 0))));

        assertTrue(refusal.getMessage().contains("entry 55 of term 3"), refusal.getMessage());
        assertThrows(StoreException.class, () -> found(ofTerm(3, 51, 55, 0)).addAll(found));
    }

    @SafeVarargs
    private static FoundEntries found(SortedMap<Long, byte[]>... files) {
        FoundEntries found = new FoundEntries();
        for (SortedMap<Long, byte[]> file : files) {
            found.add(file, () -> file);
        }
        return found;
    }

    private static SortedMap<Long, byte[]> ofTerm(long term, long first, long last, long hashBefore) {
        SortedMap<Long, byte[]> records = new TreeMap<>();
        for (long index = first; index <= last; index++) {
            long hash = index == first ? hashBefore : EntryRecord.chainOf(records.get(index - 1));
            LogEntry entry = new LogEntry(index, term, EntryKind.COMMAND, 0, new byte[2]);
            records.put(index, EntryRecord.encode(KeyLayout.entryKey(index), entry, hash));
        }
        return records;
    }

    /** Of term 3 up to entry 60, and then of term 5. */
    private static SortedMap<Long, byte[]> records(EntryId base, long last) {
        SortedMap<Long, byte[]> records = new TreeMap<>();
        long hash = LogChain.beginning(base);
        for (long index = base.index() + 1; index <= last; index++) {
            LogEntry entry = new LogEntry(index, index <= 60 ? 3 : 5, EntryKind.COMMAND, 0, new byte[1]);
            records.put(index, EntryRecord.encode(KeyLayout.entryKey(index), entry, hash));
            hash = EntryRecord.chainOf(records.get(index));
        }
        return records;
    }
}
