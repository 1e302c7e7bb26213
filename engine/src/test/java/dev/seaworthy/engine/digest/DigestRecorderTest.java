package dev.seaworthy.engine.digest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class DigestRecorderTest {
    private static final long INTERVAL_NANOS = 100;

    @Test
    void windowsEndAtMultiplesOfTheirSizeAndWithEachInterval() {
        List<DigestWindow> windows = record(1, 2100, index -> index <= 1500 ? 0 : INTERVAL_NANOS);

        assertEquals(
                List.of(1024L, 1500L, 2048L, 2100L),
                windows.stream().map(DigestWindow::lastIndex).toList());
    }

    @Test
    void replicaThatStartsFromASnapshotHasTheSameWindowsAfterTheFirst() {
        List<DigestWindow> whole = record(1, 250, index -> index);
        List<DigestWindow> restored = record(42, 250, index -> index);

        assertEquals(42, restored.get(0).firstIndex());
        assertEquals(whole.subList(1, 3), restored.subList(1, 3));
    }

    @Test
    void onlyRecentWindowsAreKept() {
        assertEquals(
                DigestRecorder.RETAINED_INTERVALS + 2,
                record(1, 50, index -> index * INTERVAL_NANOS).size());
    }

    private static List<DigestWindow> record(long first, long last, LongUnaryOperator time) {
        DigestRecorder recorder = new DigestRecorder(DigestSource.NONE, INTERVAL_NANOS, () -> true);
        for (long index = first; index <= last; index++) {
            byte[] bytes = {(byte) index};
            recorder.beforeApply(new LogEntry(index, 1, EntryKind.COMMAND, time.applyAsLong(index), bytes));
            recorder.afterApply(index, bytes);
        }
        return recorder.windowsAfter(0, last);
    }
}
