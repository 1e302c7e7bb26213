/**
 * Empties the outboxes of a service. {@link dev.seaworthy.typed.outbox.Delivery} decides what to do next, in production
 * and in tests; the other classes carry that out with threads. Internal.
 */
@ApiStatus.Internal
package dev.seaworthy.typed.outbox;

import org.jetbrains.annotations.ApiStatus;
