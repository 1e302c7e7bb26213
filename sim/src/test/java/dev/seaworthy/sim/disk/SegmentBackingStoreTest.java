package dev.seaworthy.sim.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.segment.SegmentStore;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The segment store on simulated files. */
class SegmentBackingStoreTest {
    private static final SegmentOptions SMALL = new SegmentOptions(4 << 10, 1, 0);

    @Tag("slow")
    @Test
    void aSeedIsTheSameRunOnSegments() {
        for (long seed = 1; seed <= Long.getLong("seaworthy.segments.seeds", Depth.of(3, 12)); seed++) {
            // Odd seeds may have packs, and then no backing store.
            Scenario scenario = new RaftSimulator().scenario(2 * seed, 0);
            assertEquals(
                    ScenarioRun.runOn(BackingStoreFactory.NONE, scenario, null),
                    ScenarioRun.runOn(BackingStoreFactory.segments(0), scenario, null));
        }
    }

    @Test
    void powerFailuresDuringWritesAndThenDuringOpeningsLoseNoEarlierBatch() {
        SimDisk disk = SimDisk.withImmediateSyncs();
        SimSegments files = new SimSegments();
        Random random = new Random(1);
        CrashRandom chance = (bound, what) -> random.nextLong(bound);
        int torn = 0;
        try (OrderedStore model = disk.open()) {
            SegmentStore store = SegmentStore.create(files, SMALL);
            for (long index = 5; index < 1_000; index++) {
                WriteBatch kept = batch(index, random);
                store.write(kept, true);
                model.write(kept, true);
                int before = files.calls();
                store.write(batch(index + 1, random), true);
                files.crash(random.nextInt(before, files.lastWrite() + 1), chance);
                while (random.nextBoolean()) {
                    SegmentStore.open(files, disk.slots(), SMALL).close();
                    files.crash(random.nextInt(files.calls() + 1), chance);
                }
                store = SegmentStore.open(files, disk.slots(), SMALL);
                torn += store.verdict() instanceof Verdict.Torn ? 1 : 0;
                assertEquals(digestOf(model), digestOf(store), "after entry " + index);
            }
        }
        assertTrue(torn > 100, torn + " torn");
    }

    private static WriteBatch batch(long index, Random random) {
        byte[] value = new byte[random.nextInt(6_000)];
        random.nextBytes(value);
        return new WriteBatch()
                .delete(KeyLayout.entryKey(index - 3))
                .put(KeyLayout.entryKey(index), value)
                .put(new byte[] {(byte) random.nextInt(9)}, Arrays.copyOf(value, 90));
    }

    private static String digestOf(OrderedStore store) {
        Digest digest = new Digest();
        store.scan(new byte[0], new byte[] {-1}, (key, value) -> digest.add(key).add(value));
        return digest.hex();
    }
}
