/**
 * Replicas in production. {@link dev.seaworthy.node.RaftNode} gives one replica its disk and network, and turns its
 * outcomes into futures. {@link dev.seaworthy.node.RaftHost} does the same for thousands of groups. Both run on
 * {@link dev.seaworthy.node.runtime} and {@link dev.seaworthy.node.transport}.
 *
 * <p>This package makes no protocol decisions. Those are made by {@link dev.seaworthy.engine.host.Replica} and
 * {@link dev.seaworthy.engine.group.GroupHost}, the same code that the simulator runs.
 * {@link dev.seaworthy.node.PendingRequests} bounds the requests that wait for them, and gives each exactly one
 * outcome.
 *
 * <p>Start reading at {@link dev.seaworthy.node.RaftNode}.
 */
package dev.seaworthy.node;
