/**
 * The watch logic of a member, without streams and threads: it finds the watchers that a change affects, and delivers
 * the events to each of them once and in order.
 *
 * <p>A watcher that keeps pace gets events as they happen. One that starts in the past, or reads too slowly, reads from
 * the store's history instead, until it has caught up. Its memory is bounded in any case, and it never delays others.
 *
 * <p>Start reading at {@link dev.seaworthy.kv.watch.WatcherRegistry}.
 */
@ApiStatus.Internal
package dev.seaworthy.kv.watch;

import org.jetbrains.annotations.ApiStatus;
