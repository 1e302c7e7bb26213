/**
 * A member in production: version 3 of etcd's protocol in front of a {@link dev.seaworthy.server.ServerCore}, which
 * runs on a {@link dev.seaworthy.node.RaftNode}. The core makes the decisions; this module has the threads, sockets and
 * messages.
 *
 * <p>Clients can send any request to any member, with gRPC or as JSON over HTTP at the same port.
 *
 * <p>Outcomes are exact. A write that was certainly not executed fails with a code that invites a retry (UNAVAILABLE,
 * RESOURCE_EXHAUSTED), and with the trailer of {@link dev.seaworthy.client.ExecutionTracker}. A write whose outcome is
 * unknown fails with UNKNOWN, never with UNAVAILABLE or DEADLINE_EXCEEDED, which client libraries retry by themselves.
 * The exceptions are a renewal and the grant of a lease without a given id: repeating them does no harm, so they fail
 * with UNAVAILABLE, without the trailer.
 *
 * <p>Start reading at {@link dev.seaworthy.service.KvServer}, then {@link dev.seaworthy.service.call.UnaryCalls}.
 * {@link dev.seaworthy.service.GroupServer} is the server for many groups, with a protocol of its own.
 */
package dev.seaworthy.service;
