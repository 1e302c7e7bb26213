/**
 * The server core: every decision that a member makes about its clients' calls, as a deterministic state machine that
 * production and the simulator both run. It has no thread, clock, socket or protobuf.
 *
 * <pre>
 *   Call ──► CallGate ──► handler ──► Writer ──► CommandExecution ──► Replica        on the leader
 *            admission,   kv, lease,     └─────► Forwarding ──► the leader's core    on a follower
 *            barrier,     lock, auth, …
 *            user            └──────► ReplicaRead, QueryExecutor
 * </pre>
 *
 * <ul>
 *   <li>Every call ends exactly once, and by its deadline.
 *   <li>A rejected call has no effect. A write is retried only if it was certainly not executed.
 *   <li>Everything that waits is bounded by {@link dev.seaworthy.server.port.ServerLimits}, or by the number of
 *       streams.
 * </ul>
 *
 * <p>Start reading at {@link dev.seaworthy.server.ServerCore}, then {@code CallGate} and {@code Router}. Only
 * {@code ServerCore}, {@code api}, {@code port} and {@code watch} are for other modules. The package {@code group} is
 * the counterpart for a host of many groups.
 */
@ApiStatus.Internal
package dev.seaworthy.server;

import org.jetbrains.annotations.ApiStatus;
