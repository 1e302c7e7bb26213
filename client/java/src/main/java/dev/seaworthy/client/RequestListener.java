package dev.seaworthy.client;

import dev.seaworthy.retry.ClientEffect;
import io.grpc.StatusRuntimeException;
import org.jetbrains.annotations.ApiStatus;

/**
 * Receives the notifications for one request, on the thread of the {@link ClientLoop}. Public for the service, not for
 * applications.
 */
@ApiStatus.Internal
public interface RequestListener {
    /** Takes an effect of the core. The last one is a {@link ClientEffect.Complete}. Must not block. */
    void onNotification(ClientEffect.Notification news);

    /** An attempt at a call of the store begins at the member with this position. */
    default void onAttempt(int member) {}

    /** An attempt at a call of the store has failed. */
    default void onAttemptFailed(int member, StatusRuntimeException failure) {}
}
