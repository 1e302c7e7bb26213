/**
 * The simulated network: it decides whether, when and how often a message arrives.
 *
 * <p>Start with {@link dev.seaworthy.sim.network.SimNetwork}, which is called once per message.
 * {@link dev.seaworthy.sim.network.Partition} determines which links a partition cuts, and
 * {@link dev.seaworthy.sim.network.NetworkFaultBurst} is a period in which more messages are lost, duplicated or
 * delayed.
 *
 * <p>Endpoints are numbered: the nodes from 1, then the clients, then the operator. A cut affects only messages sent
 * while it lasts; messages already in flight still arrive, however stale. A fate depends only on the identity and the
 * size of a message.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.network;

import org.jetbrains.annotations.ApiStatus;
