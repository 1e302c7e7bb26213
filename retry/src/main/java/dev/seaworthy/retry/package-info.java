/**
 * What a client decides: which member to ask, when to ask again, and what it may conclude. There is no clock, thread or
 * network here, so that the same code runs in {@code seaworthy-client} and in simulations.
 *
 * <p>Start reading at {@link dev.seaworthy.retry.ClientCore}.
 */
package dev.seaworthy.retry;
