/**
 * Probes and metrics for operators and their tools, served over HTTP at the port for clients and, if configured, at a
 * separate one.
 *
 * <ul>
 *   <li>{@link dev.seaworthy.engine.health.Health} defines when a member is live, ready and healthy; pure functions.
 *   <li>{@link dev.seaworthy.service.ops.HealthProbes} collects the necessary information from a running member.
 *   <li>{@link dev.seaworthy.service.ops.Meters} records events as they happen, such as latencies and calls.
 *   <li>{@link dev.seaworthy.service.ops.NodeMetrics} converts a member's status to metrics; pure functions.
 *   <li>{@link dev.seaworthy.service.ops.OpsServer} is the HTTP server.
 * </ul>
 *
 * <p>A metric has etcd's name if it has the same meaning there. All other names begin with {@code seaworthy_}.
 */
@ApiStatus.Internal
package dev.seaworthy.service.ops;

import org.jetbrains.annotations.ApiStatus;
