package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.etcd.SeaworthyRenewResponse;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RenewalsTest {
    private static final CompletableFuture<SeaworthyRenewResponse> RENEWED = CompletableFuture.completedFuture(
            SeaworthyRenewResponse.newBuilder().addTTLs(7).build());
    private static final CompletableFuture<SeaworthyRenewResponse> UNKNOWN =
            CompletableFuture.failedFuture(EtcdErrors.OUTCOME_UNKNOWN.asRuntimeException());
    private static final CompletableFuture<SeaworthyRenewResponse> NO_ROOM =
            CompletableFuture.failedFuture(Certainty.notExecuted(EtcdErrors.TOO_MANY));

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void aGroupThatIsNeverAnsweredDoesNotHoldUpTheNext() throws Exception {
        Renewals renewals = answering(List.of(new CompletableFuture<>(), RENEWED));
        CompletableFuture<Long> stuck = renewals.renew(1);
        assertEquals(7, renewals.renew(2).get());
        assertFalse(stuck.isDone());
    }

    @Test
    void aRenewalWhoseLeaderDiesIsRepeated() throws Exception {
        assertEquals(7, answering(List.of(UNKNOWN, RENEWED)).renew(1).get());
    }

    @Test
    void aRenewalWhoseLeaderHangsForTheWholeTimeLimitIsRepeated() throws Exception {
        long timeoutNanos = TimeUnit.SECONDS.toNanos(1);
        CompletableFuture<SeaworthyRenewResponse> hangs = new CompletableFuture<>();
        Queue<CompletableFuture<SeaworthyRenewResponse>> left = new ConcurrentLinkedQueue<>(List.of(hangs, RENEWED));
        CompletableFuture<Long> renewal = new Renewals(request -> left.remove(), timer, timeoutNanos).renew(1);
        Throwable unknown = EtcdErrors.OUTCOME_UNKNOWN.asRuntimeException();
        timer.schedule(() -> hangs.completeExceptionally(unknown), timeoutNanos, TimeUnit.NANOSECONDS)
                .get();
        assertEquals(7, renewal.get());
    }

    @Test
    void aRenewalWaitsForRoom() throws Exception {
        assertEquals(7, answering(List.of(NO_ROOM, NO_ROOM, RENEWED)).renew(1).get());
    }

    @Test
    void aRepetitionThatFailsIsNeitherUnknownNorSaidToBeWithoutEffect() {
        assertMayBeRepeated(new Renewals(request -> UNKNOWN, timer, 0).renew(1));
        assertMayBeRepeated(new Renewals(request -> NO_ROOM, timer, 0).renew(1));
        CompletableFuture<SeaworthyRenewResponse> refused =
                CompletableFuture.failedFuture(Certainty.notExecuted(EtcdErrors.NO_LEADER));
        assertMayBeRepeated(answering(List.of(UNKNOWN, refused)).renew(1));
    }

    @Test
    void aBugIsNotTakenForATimeout() {
        RuntimeException bug = new IllegalStateException();
        CompletableFuture<SeaworthyRenewResponse> broken = CompletableFuture.failedFuture(bug);
        for (var answers : List.of(List.of(broken, RENEWED), List.of(UNKNOWN, broken, RENEWED))) {
            CompletableFuture<Long> renewal = answering(answers).renew(1);
            assertSame(bug, assertThrows(ExecutionException.class, renewal::get).getCause());
        }
    }

    private Renewals answering(List<CompletableFuture<SeaworthyRenewResponse>> answers) {
        Queue<CompletableFuture<SeaworthyRenewResponse>> left = new ConcurrentLinkedQueue<>(answers);
        return new Renewals(request -> left.remove(), timer, TimeUnit.HOURS.toNanos(1));
    }

    private static void assertMayBeRepeated(CompletableFuture<Long> renewal) {
        StatusRuntimeException failure = CallResults.visible(
                assertThrows(ExecutionException.class, renewal::get).getCause());
        assertEquals("UNAVAILABLE: etcdserver: request timed out", failure.getMessage());
        assertNull(failure.getTrailers());
    }
}
