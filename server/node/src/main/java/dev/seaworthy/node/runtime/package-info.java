/**
 * The one runtime of {@code RaftNode} and {@code RaftHost}: the thread that runs a deterministic target, the hand-offs
 * to and from that thread, and the order in which everything stops. The target is one replica or a host of many.
 * Internal: not part of the supported API.
 *
 * <ul>
 *   <li>{@link dev.seaworthy.node.runtime.MainLoop} runs the target on the network's thread and reads the monotonic
 *       clock.
 *   <li>{@link dev.seaworthy.node.runtime.Inbox} collects the inputs from all other threads.
 *   <li>{@link dev.seaworthy.node.runtime.CallbackExecutor} runs users' code, so that it never delays the target.
 * </ul>
 *
 * <p>Start reading at {@link dev.seaworthy.node.runtime.NodeRuntime}.
 */
@ApiStatus.Internal
package dev.seaworthy.node.runtime;

import org.jetbrains.annotations.ApiStatus;
