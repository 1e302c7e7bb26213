/**
 * Runs thousands of Raft groups on one thread, one transport and one log store. Deterministic, like the
 * {@link dev.seaworthy.engine.host.Replica} that each group has. Start with
 * {@link dev.seaworthy.engine.group.GroupHost}.
 *
 * <p><b>Heartbeats.</b> Everything that a host sends to another in one run travels in one
 * {@link dev.seaworthy.engine.group.Bundle}, which is also the host's heartbeat. A follower counts the bundles of its
 * leader's process as heartbeats of the group. In return, that process reports each leadership that it loses, until the
 * report is acknowledged. A leader whose followers are up to date therefore sends nothing: the group is <i>quiet</i>.
 * When a host falls silent or restarts, its followers' election timeouts run from its last bundle, so failover takes as
 * long as with a heartbeat per group. Only liveness depends on any of this.
 *
 * <p>A quiet leader wakes for a request, for any message but a reply, a disk notice or a latency probe, when it lacks a
 * reachable quorum, and when a member's host returns, restarts or has found it silent.
 *
 * <p><b>Identity.</b> The id of a replica is the version of the catalog that assigned it. It takes the place of the
 * disk id, so a later replica on the same host is another member.
 *
 * <p><b>Life cycle.</b> The {@linkplain dev.seaworthy.engine.catalog catalog} says which replicas should exist. Each
 * host creates and removes its own accordingly ({@code Reconciler}), and a group's leader changes its configuration
 * accordingly ({@code GroupMover}). Groups serve while the catalog has no leader.
 *
 * <p><b>Fairness.</b> Groups with work take turns of bounded length ({@code GroupScheduler}). Memory is divided by
 * {@link dev.seaworthy.engine.group.FairShare}, and the bandwidth for snapshots by {@code SnapshotThrottle}. A group
 * that fails halts alone.
 */
package dev.seaworthy.engine.group;
