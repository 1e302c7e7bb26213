/**
 * The key-value store's interface for clients: version 3 of etcd's protocol, in front of a
 * {@link dev.seaworthy.node.RaftNode} that drives a {@link dev.seaworthy.kv.KvStateMachine}.
 *
 * <p>Clients can send any request to any member. A member forwards writes to the leader. Reads are linearizable on
 * every member, or local if the client sets {@code serializable}.
 *
 * <p>Outcomes are exact. A mutation that was certainly not executed fails with a code that invites a retry
 * (UNAVAILABLE, RESOURCE_EXHAUSTED). A mutation whose outcome is unknown fails with UNKNOWN, never with UNAVAILABLE or
 * DEADLINE_EXCEEDED, which client libraries retry by themselves. For other members and for our own client, a trailer
 * provides the same information: see {@link dev.seaworthy.client.Certainty}. The exceptions are a renewal and the grant
 * of a lease without a given id: repeating them does no harm, so they fail with UNAVAILABLE, without the trailer.
 *
 * <p>Clients that speak HTTP/1.1 and JSON are served at the same port: see {@link dev.seaworthy.service.http}.
 *
 * <p>The membership can change while the cluster serves clients: see {@link dev.seaworthy.service.MembershipChanges}.
 * The complete state can be exported as a stream, from which new clusters can be started: see
 * {@link dev.seaworthy.service.backup.Backup}.
 *
 * <p>The memory that clients can occupy is bounded. Beyond the bounds for waiting requests
 * ({@link dev.seaworthy.node.Backlog}), connections and messages ({@link dev.seaworthy.service.net.GrpcEndpoints}),
 * they are refused immediately. Answers wait for their turn ({@link dev.seaworthy.service.AnswerMemory}), and reads are
 * answered beside the replica ({@link dev.seaworthy.service.Queries}).
 *
 * <p>Watches are served by every member from its own state, beside the replica
 * ({@link dev.seaworthy.service.Watching}). Locks and elections are lines of keys with leases
 * ({@link dev.seaworthy.service.WaitingLine}). Users and roles are part of the replicated state
 * ({@link dev.seaworthy.service.grpc.AuthService}).
 *
 * <p>A user's own state machine can be served beside the store: see
 * {@link dev.seaworthy.service.grpc.StateMachineService}. {@link dev.seaworthy.service.KvClient} is the store's client.
 *
 * <p>Start reading at {@link dev.seaworthy.service.KvServer}.
 */
package dev.seaworthy.service;
