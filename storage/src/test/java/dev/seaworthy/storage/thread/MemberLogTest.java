package dev.seaworthy.storage.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DurableLogStore;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The jobs of the log run only when the test says so. */
class MemberLogTest {
    private static final StorageLimits LIMITS = StorageLimits.DEFAULT;

    private final ArrayDeque<Runnable> jobs = new ArrayDeque<>();
    private final RecordedCompletions reports = new RecordedCompletions();
    private MemberLog log;

    @BeforeEach
    void open() {
        GatedStore keys = new GatedStore();
        CountedSlots slots = new CountedSlots();
        DurableLogStore.init(keys, slots, Configuration.NONE);
        DurableLogStore store = DurableLogStore.open(keys, slots);
        StorageWorkers workers = (lane, work, done) -> jobs.add(() -> {
            work.run();
            done.run();
        });
        log = new MemberLog(
                new MemberLog.Disk(
                        store, new ReplicaStorage.TimedLog(store, SyncObserver.NONE), workers, SpaceGauge.UNLIMITED),
                LIMITS,
                reports::add);
    }

    private long submit(long ioSeq) {
        log.submit(new StorageBatch(ioSeq, new HardState(ioSeq, null, 0, false), 0, null, List.of()));
        return log.flush();
    }

    @Test
    void diskIsCheckedMoreOftenWhileARequestWaits() {
        assertEquals(1_000_000_000L, log.flush());
        assertEquals(LIMITS.pollNanos(), submit(1));
    }

    @Test
    void hungDiskWithAFullQueueIsBusyForTheReplicaAndStalledForHealthChecks() throws InterruptedException {
        submit(1);
        log.queue().addPendingBytes(1L << 30);
        submit(2);
        log.advance(LIMITS.stalledNanos() + 1);
        log.flush();
        assertEquals(DiskCondition.STALLED, log.health());

        jobs.remove().run();
        log.flush();

        assertEquals(DiskCondition.BUSY, log.health());
        reports.expect("BUSY", "persisted 1");
        reports.expectNothing();
    }
}
