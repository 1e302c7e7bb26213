/**
 * Simulates three to five hosts with many Raft groups on shared disks and links. Each host runs the real
 * {@link dev.seaworthy.engine.group.GroupHost} on the real {@link dev.seaworthy.storage.group.GroupStorage}. Start with
 * {@link dev.seaworthy.sim.group.HostCluster}. Clients and the operator are in {@link dev.seaworthy.sim.group.driver}.
 *
 * <p>Every group, the catalog included, has its own {@link dev.seaworthy.sim.oracle.Oracles}, which read its keys on
 * the shared disks ({@code GroupGhost}, {@code ReplicaMonitor}), and its own history ({@code GroupHistory}). These
 * properties concern the hosts:
 *
 * <ul>
 *   <li>Catalog: it differs from a reference, or executes a command that was refused or not submitted so often
 *       ({@code CatalogOracle})
 *   <li>Reply: an answer of a host is not true ({@link dev.seaworthy.sim.group.served}, which has the clients)
 *   <li>Move: a group commits a configuration with a retired replica, or one that nobody requested ({@code GroupGhost})
 *   <li>LifeCycle: a replica is removed while it is needed, is created twice without recovering, or runs after its host
 *       has reported its group deleted ({@code LifeCycleOracle})
 *   <li>Verdict: damage is concealed, or is reported for a replica that has none ({@code LifeCycleOracle})
 *   <li>Halt: a replica or a host halts without an injected cause ({@code HostProcess})
 *   <li>Failover: a settled majority elects too late ({@code FailoverOracle})
 *   <li>Quiescence, Isolation: a settled group sends frames while it is idle, or suffers from another group
 *       ({@code TimingOracle})
 *   <li>SnapshotRate: a host exceeds its rate limit ({@code SnapshotRateOracle})
 *   <li>Liveness: after the heal, a group does not serve, a move does not end, a replica lags, leaders are uneven, or
 *       data of a removed replica remains ({@code ConvergenceOracle})
 *   <li>Outcome: a command takes effect although it was reported as not executed, or a call has two replies
 *   <li>Availability, Health, Memory, Disk, Operator: a guarantee of availability is broken, or responses exceed their
 *       budget
 *   <li>Backup: the backup of a group on disk does not restore its database, or a damaged one is accepted
 *       ({@code GroupBackupOracle})
 *   <li>Events, Leadership: a subscriber gets other events than were published, or misses some without need; a
 *       leadership is reported too early, or its loss too late
 *   <li>RemovedHost: a removed host that starts again runs old replicas or causes an election, or a member halts as
 *       removed ({@code RemovedHostOracle})
 *   <li>Disaster: a backup lacks a committed entry, a recovery lacks one that a survivor has applied, an index is used
 *       twice, a limit is not enforced, or the operator's procedure never succeeds ({@code DisasterOracle})
 * </ul>
 */
@ApiStatus.Internal
package dev.seaworthy.sim.group;

import org.jetbrains.annotations.ApiStatus;
