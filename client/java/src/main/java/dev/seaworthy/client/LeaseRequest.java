package dev.seaworthy.client;

import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.RequestOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * A request of the core for a lease or a lock, from its submission to its end. Thread-safe.
 *
 * @param <T> what the application gets: a {@link Lease} or a {@link Lock}
 */
final class LeaseRequest<T> implements RequestListener {
    private final BiFunction<ClientEffect.Notification, LeaseRequest<T>, Optional<T>> toHandle;
    private final Duration releaseTimeout;
    private final CompletableFuture<T> acquired = new CompletableFuture<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    /** Guarded by this object's lock. */
    private ClientLoop.Request request;
    /** Null until the lease is released. Guarded by this object's lock. */
    private CompletableFuture<Void> revoked;
    /** Only the loop's thread uses it. */
    private boolean handedOver;

    /** @param toHandle returns the handle for the notification which says that it is held */
    LeaseRequest(
            BiFunction<ClientEffect.Notification, LeaseRequest<T>, Optional<T>> toHandle, Duration releaseTimeout) {
        this.toHandle = toHandle;
        this.releaseTimeout = releaseTimeout;
    }

    synchronized CompletableFuture<T> start(ClientLoop loop, ClientLoop.Submission submission, Duration timeout) {
        request = loop.submit(submission, timeout, this);
        // After cancel() or orTimeout(), the application could never close what it gets.
        CompletableFuture<T> _ = acquired.whenComplete((handle, failure) -> {
            if (failure != null) {
                CompletableFuture<Void> ignored = revoke();
            }
        });
        return acquired;
    }

    @Override
    public void onNotification(ClientEffect.Notification news) {
        if (news instanceof ClientEffect.Complete complete) {
            CompletableFuture<?> failed = handedOver ? end : acquired;
            SeaworthyException reason = new SeaworthyException((RequestOutcome.Failure) complete.outcome());
            ClientLoop.LISTENER_THREADS.execute(() -> failed.completeExceptionally(reason));
        } else {
            toHandle.apply(news, this).ifPresent(this::handOver);
        }
    }

    private void handOver(T handle) {
        handedOver = true;
        ClientLoop.LISTENER_THREADS.execute(() -> {
            if (!acquired.complete(handle)) {
                var _ = revoke();
            }
        });
    }

    CompletableFuture<Void> end() {
        return end;
    }

    /** Ends the lease, and waits for the outcome of its revocation. */
    void release() {
        end.complete(null);
        revoke().join();
    }

    private synchronized CompletableFuture<Void> revoke() {
        if (revoked == null) {
            revoked = request.release(releaseTimeout);
        }
        return revoked;
    }
}
