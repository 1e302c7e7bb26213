package dev.seaworthy.storage.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SchedulerThreadsTest {
    private static final int ROUNDS = 100;

    private final Semaphore reached = new Semaphore(0);
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final SchedulerThreads threads = new SchedulerThreads(now -> {}, this::flush, failures::add);

    // Guarded by the lock of the threads.
    private boolean requested;
    private boolean due;

    /** Only the timer flushes twice without a request in between. */
    private long flush(long nowNanos) {
        if (due) {
            reached.release();
        }
        due = requested;
        requested = false;
        return due ? nowNanos : Long.MAX_VALUE;
    }

    @BeforeEach
    void start() {
        threads.start();
    }

    @AfterEach
    void close() {
        threads.beginClosing(() -> {});
        assertTrue(threads.awaitClosed(TimeUnit.SECONDS.toNanos(30)));
    }

    @Test
    void sleepingTimerIsWokenByARequestWithADeadline() throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            threads.request(() -> requested = true);
            assertTrue(reached.tryAcquire(20, TimeUnit.SECONDS));
        }
    }

    @Test
    void exceptionUnderTheLockIsReported() {
        IllegalStateException thrown = new IllegalStateException("broken");

        threads.request(() -> {
            throw thrown;
        });

        assertEquals(List.of(thrown), failures);
    }
}
