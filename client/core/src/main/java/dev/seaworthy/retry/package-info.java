/**
 * What a client decides: which member to ask, when to ask again, and what it may conclude. There is no clock, thread or
 * network here, so that the same code runs in {@code seaworthy-client} and in simulations.
 *
 * <p>Start reading at {@link dev.seaworthy.retry.ClientCore}. Its {@code RetryScheduler} sends the attempts of all
 * requests. Each kind of request is an {@code Operation}: a single call, a command in a session, a watch, a lease or a
 * lock. {@link dev.seaworthy.retry.TokenCache} decides when to log in, and {@link dev.seaworthy.retry.FailureKind}
 * which failures are retried.
 */
@ApiStatus.Internal
package dev.seaworthy.retry;

import org.jetbrains.annotations.ApiStatus;
