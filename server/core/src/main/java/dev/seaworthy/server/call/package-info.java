/**
 * The life of a call in the core: its deadline, its admission, the budget for its response, and work that is done for
 * it on other threads.
 *
 * <p>A {@link dev.seaworthy.server.call.Scope} holds the requester of some work and its deadline. An
 * {@link dev.seaworthy.server.call.ActiveCall} adds a client, which gets exactly one outcome. Nothing here is
 * thread-safe.
 */
@ApiStatus.Internal
package dev.seaworthy.server.call;

import org.jetbrains.annotations.ApiStatus;
