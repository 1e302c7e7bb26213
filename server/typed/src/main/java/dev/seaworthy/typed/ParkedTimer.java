package dev.seaworthy.typed;

import java.time.Instant;

/**
 * A timer whose call has failed, and so had no effect. It is kept until it is {@linkplain ServiceClient#retryTimer
 * retried}, or until the rules schedule or cancel a timer with its id. Immutable.
 *
 * @param method the name of the method that it has called
 * @param failure what has gone wrong, in words
 * @param failedAt the leader's wall clock at that call
 */
public record ParkedTimer(String id, String method, String failure, Instant failedAt) {}
