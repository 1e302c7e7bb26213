package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seaworthy.etcd.SeaworthyRenewResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RenewalsTest {
    @Test
    void aGroupThatIsNeverAnsweredDoesNotHoldUpTheNext() throws Exception {
        SeaworthyRenewResponse renewed =
                SeaworthyRenewResponse.newBuilder().addTTLs(7).build();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try {
            Renewals renewals = new Renewals(
                    request -> request.getIDs(0) == 1
                            ? new CompletableFuture<>()
                            : CompletableFuture.completedFuture(renewed),
                    timer);
            CompletableFuture<Long> stuck = renewals.renew(1);
            assertEquals(7, renewals.renew(2).get(20, TimeUnit.SECONDS));
            assertFalse(stuck.isDone());
        } finally {
            timer.shutdownNow();
        }
    }
}
