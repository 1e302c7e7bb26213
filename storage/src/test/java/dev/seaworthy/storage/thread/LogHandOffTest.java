package dev.seaworthy.storage.thread;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.storage.DurableLogStore;
import dev.seaworthy.storage.StoreException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Explores the interleavings of a replica with the log's writer and timer, with Lincheck. */
@Tag("e2e")
@Tag("release")
class LogHandOffTest {
    private static final int INTERLEAVINGS = Integer.getInteger("seaworthy.interleavings", 100);

    private static StorageBatch batch(long index) {
        LogEntry entry = new LogEntry(index, 1, EntryKind.COMMAND, new byte[1]);
        return new StorageBatch(index, index == 1 ? new HardState(1, null, 0, false) : null, 0, null, List.of(entry));
    }

    @Test
    @Timeout(600)
    void writerWakesUpForEveryRequestAndReportsInOrder() {
        new ModelCheckingOptions()
                .iterations(1)
                .actorsBefore(0)
                .threads(1)
                .actorsPerThread(1)
                .actorsAfter(0)
                .invocationsPerIteration(INTERLEAVINGS)
                .minimizeFailedScenario(false)
                // The first run instruments classes, which exceeds the default on a busy machine.
                .invocationTimeout$lincheck(300_000)
                // Lincheck cannot analyze the VarHandles with which the store encodes records.
                .addGuarantee(forClasses(DurableLogStore.class.getName(), BatchMerge.class.getName())
                        .allMethods()
                        .ignore())
                // It runs under the lock.
                .addGuarantee(forClasses(MemberLog.class.getName())
                        .methods("advance", "submit", "read", "health")
                        .treatAsAtomic())
                .sequentialSpecification(Expected.class)
                .check(Replica.class);
    }

    /** The only acceptable result. */
    public static final class Expected {
        public List<String> writeReadAndFail() {
            return List.of("Persisted", "EntriesRead", "Failed");
        }
    }

    /** Uses a log as a replica does. */
    public static final class Replica {
        private MemberLog log;

        @Operation
        public List<String> writeReadAndFail() throws InterruptedException {
            GatedStore keys = new GatedStore();
            CountedSlots slots = new CountedSlots();
            DurableLogStore.init(keys, slots, Configuration.NONE);
            DurableLogStore store = DurableLogStore.open(keys, slots);
            BlockingQueue<String> reports = new LinkedBlockingQueue<>();
            SchedulerThreads threads =
                    new SchedulerThreads(now -> log.advance(now), now -> log.flush(), failure -> reports.add("thrown"));
            log = new MemberLog(
                    new MemberLog.Disk(
                            store,
                            new ReplicaStorage.TimedLog(store, SyncObserver.NONE),
                            threads,
                            SpaceGauge.UNLIMITED),
                    StorageLimits.DEFAULT,
                    result -> {
                        if (result instanceof StorageResult.Failed) {
                            threads.stop();
                        }
                        reports.add(result.getClass().getSimpleName());
                    });
            threads.start();
            threads.request(() -> log.submit(batch(1)));
            threads.request(() -> log.read(1, 1));
            // A lost wake-up hangs here.
            String written = reports.take();
            String read = reports.take();
            // A failure ends the threads. close() would, too, but its timed joins take real time under Lincheck.
            keys.failWith(new StoreException("broken"));
            threads.request(() -> log.submit(batch(2)));
            return List.of(written, read, reports.take());
        }
    }
}
