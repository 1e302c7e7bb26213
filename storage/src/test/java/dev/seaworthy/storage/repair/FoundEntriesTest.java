package dev.seaworthy.storage.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.storage.EntryRecord;
import dev.seaworthy.storage.KeyLayout;
import dev.seaworthy.storage.records.LogChain;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FoundEntriesTest {
    private static final EntryId SNAPSHOT = new EntryId(3, 50);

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
