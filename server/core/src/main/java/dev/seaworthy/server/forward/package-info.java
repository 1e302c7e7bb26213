/**
 * Forwards writes from followers to the leader over the peer transport, exactly once, although frames are lost,
 * duplicated and reordered.
 *
 * <p>A follower numbers its tasks per process and term. Only the leader of that term executes them, and only in that
 * term. It remembers the outcome of each number, rejections too, until the follower's <em>floor</em>, its lowest number
 * without an outcome, has passed it. Numbers below the floor are ignored. Memory suffices, because no term is led by
 * two processes.
 *
 * <pre>
 *   follower                          leader
 *     Submit(n, task) ──────────────►   executes n, unless it knows n
 *     Poll(n, bytes received) ──────►   after a silence, and for each further chunk of a result
 *            ◄──────────────────────  Missing(n): the task has not arrived, send it again
 *            ◄──────────────────────  Chunk(n, …) or Failure(n, …)
 * </pre>
 *
 * <p>If the leader dies, the follower's log decides. Once it has applied an entry of a later term, it has seen all that
 * the old term will ever commit. If no command since the submission had the same bytes, the write was certainly not
 * executed, and goes to the new leader. Otherwise its outcome is unknown.
 *
 * <p>The body of a {@link dev.seaworthy.engine.wire.ServiceFrame} is described at
 * {@link dev.seaworthy.server.forward.ForwardCodec}.
 */
@ApiStatus.Internal
package dev.seaworthy.server.forward;

import org.jetbrains.annotations.ApiStatus;
