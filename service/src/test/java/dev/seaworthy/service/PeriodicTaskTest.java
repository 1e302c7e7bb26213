package dev.seaworthy.service;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class PeriodicTaskTest {
    @Test
    void taskRunsAgainAfterAnErrorWhichIsLogged() throws Exception {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        CountDownLatch runs = new CountDownLatch(2);
        try (Said log = new Said(PeriodicTask.class)) {
            PeriodicTask.schedule(timer, "lease expiry", Duration.ofMillis(1), () -> {
                runs.countDown();
                if (runs.getCount() == 1) {
                    throw new OutOfMemoryError("for a moment");
                }
            });
            runs.await();
            log.await("lease expiry failed");
        } finally {
            timer.shutdownNow();
        }
    }
}
