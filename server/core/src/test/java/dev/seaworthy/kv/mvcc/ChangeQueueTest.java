package dev.seaworthy.kv.mvcc;

import static org.junit.jupiter.api.Assertions.assertSame;

import dev.seaworthy.kv.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ChangeQueueTest {
    /** Revisions end inside chunks and span several, and any number of changes has been dropped. */
    @Property(tries = 300)
    void findsTheChangeThatWroteEachPair(@ForAll long seed) {
        Random random = new Random(seed);
        List<Change> changes = new ArrayList<>();
        for (long revision = 2; revision < 40; revision++) {
            int keys = random.nextInt(3) == 0 ? 1 + random.nextInt(20) : 1;
            for (byte key = 0; key < keys; key++) {
                changes.add(StoredPair.of(new KeyValue(new byte[] {key}, new byte[0], revision, revision, 1)));
            }
        }
        int dropped = random.nextInt(changes.size());
        ChangeQueue queue =
                ChangeQueue.empty(1 + random.nextInt(8)).withAll(changes).from(dropped);
        for (Change change : changes.subList(dropped, changes.size())) {
            assertSame(change, queue.thatWrote(change.after()));
        }
    }
}
