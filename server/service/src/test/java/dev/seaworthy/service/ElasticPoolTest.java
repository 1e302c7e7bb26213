package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.client.concurrent.ElasticPool;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ElasticPoolTest {
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    @Test
    void burstOfShortTasksStartsNoFurtherThreads() throws InterruptedException {
        ElasticPool pool = new ElasticPool("test", 2, 100, Duration.ofHours(1));
        CountDownLatch done = new CountDownLatch(10_000);
        for (int i = 0; i < 10_000; i++) {
            pool.execute(() -> {
                threads.add(Thread.currentThread());
                done.countDown();
            });
        }
        done.await();
        pool.shutdown();

        assertEquals(2, threads.size());
    }

    @Test
    void tasksBehindBlockedOnesRunEvenAfterTheShutdown() throws InterruptedException {
        ElasticPool pool = new ElasticPool("test", 1, 51, Duration.ofMillis(1));
        Semaphore gate = new Semaphore(0);
        CountDownLatch done = new CountDownLatch(50);
        for (int i = 0; i < 50; i++) {
            pool.execute(() -> {
                threads.add(Thread.currentThread());
                gate.acquireUninterruptibly();
                done.countDown();
            });
        }
        pool.execute(() -> gate.release(50));
        pool.shutdown();

        assertThrows(RejectedExecutionException.class, () -> pool.execute(() -> {}));
        done.await();
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
