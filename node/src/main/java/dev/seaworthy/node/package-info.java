/**
 * The production runtime of a replica: {@link dev.seaworthy.node.RaftNode} provides its threads, disk and network, and
 * turns its outcomes into futures. {@link dev.seaworthy.node.RaftHost} does the same for thousands of groups, with the
 * same loop and transport.
 *
 * <p>This package makes no protocol decisions. Those are made by {@link dev.seaworthy.engine.host.Replica}, the same
 * code that the simulator runs. The package provides what the simulated world provides there:
 *
 * <ul>
 *   <li>{@link dev.seaworthy.node.MainLoop} runs the replica on the network's thread and reads the monotonic clock.
 *   <li>{@link dev.seaworthy.node.Inbox} collects the inputs from all other threads.
 *   <li>{@link dev.seaworthy.node.PendingRequests} tracks pending requests; their number is bounded, and each receives
 *       exactly one outcome.
 *   <li>{@link dev.seaworthy.node.CallbackExecutor} runs users' code, so that it never delays the replica.
 *   <li>{@link dev.seaworthy.node.transport} carries frames over TCP.
 * </ul>
 *
 * <p>Start reading at {@link dev.seaworthy.node.RaftNode}.
 */
package dev.seaworthy.node;
