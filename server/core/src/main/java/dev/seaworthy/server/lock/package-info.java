/**
 * Locks and elections, which are queues of keys: each waiter has a key under the name, attached to its lease, and the
 * oldest key is first. All their state is in the store, so a client can go on at another member.
 */
@ApiStatus.Internal
package dev.seaworthy.server.lock;

import org.jetbrains.annotations.ApiStatus;
