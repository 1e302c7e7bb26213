/**
 * The clients of a served run. They begin operations at drawn times, without waiting for earlier ones.
 *
 * <p>An operation is a short procedure of one of the workloads: keys, leases and locks, users, members, watches. It
 * makes its calls through a client library, which decides where to send them and when to retry. {@code CoreClient} runs
 * this project's {@link dev.seaworthy.retry.ClientCore}; {@code EtcdClient} follows the rules of etcd's Go client.
 * Below both, a {@code Channel} has the connections and the token. Start reading at
 * {@link dev.seaworthy.sim.server.client.ServedClients}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.server.client;

import org.jetbrains.annotations.ApiStatus;
