package dev.seaworthy.storage.thread;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Explores the interleavings of a replica with the log's writer and watcher, with Lincheck. */
@Tag("e2e")
class LogHandOffTest {
    private static final int INTERLEAVINGS = Integer.getInteger("seaworthy.interleavings", 100);

    @Test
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
                .sequentialSpecification(Expected.class)
                .check(Replica.class);
    }

    /** The only acceptable result. */
    public static final class Expected {
        public List<String> runTwoJobsAndStop() {
            return List.of("first", "second");
        }
    }

    /** Uses a log as a replica does. */
    public static final class Replica {
        @Operation
        public List<String> runTwoJobsAndStop() throws InterruptedException {
            BlockingQueue<String> reports = new LinkedBlockingQueue<>();
            SchedulerThreads threads =
                    new SchedulerThreads(now -> {}, now -> Long.MAX_VALUE, failure -> reports.add("failed"));
            for (String job : List.of("first", "second")) {
                threads.request(() -> threads.submit(StorageWorkers.Lane.LOG, () -> {}, () -> reports.add(job)));
            }
            // A lost wake-up hangs here.
            List<String> reported = List.of(reports.take(), reports.take());
            // As a failure does. The timed joins of close() would take real time under Lincheck.
            threads.request(threads::stop);
            return reported;
        }
    }
}
