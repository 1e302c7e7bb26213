/**
 * The watch core: serves a member's watch streams from immutable views of its store.
 *
 * <p>It is a state machine of its own, so that production can run it on a separate thread, where a slow or lagging
 * watcher never delays the replica. It needs no leader. The server core admits the streams and decides when they end.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A watch gets every matching event once and in order, or is cancelled with the reason why it cannot.
 *   <li>The events of one revision are sent in one batch.
 *   <li>A progress notification for a revision follows all events up to that revision.
 *   <li>A stream without credit gets no further batch, and its next request is not read.
 * </ul>
 *
 * <p>Start reading at {@link dev.seaworthy.server.watch.WatchCore}.
 */
@ApiStatus.Internal
package dev.seaworthy.server.watch;

import org.jetbrains.annotations.ApiStatus;
