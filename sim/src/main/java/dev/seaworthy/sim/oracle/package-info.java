/**
 * What must hold in every run, whatever faults strike: the properties of the paper's figure 3, and those of durability,
 * reads, sessions and liveness.
 *
 * <p>An oracle observes from outside. It is notified of everything a replica does, and maintains <em>ghost state</em>:
 * what an observer who sees all nodes at once would know. It never relies on the internal state of the code under test,
 * and it reads the disks themselves, not what the code reports about them.
 *
 * <p>{@link dev.seaworthy.sim.oracle.Oracles} is the entry point: the simulation reports each event to it, and it
 * reports the first violation to a {@link dev.seaworthy.sim.oracle.ghost.ViolationSink}. Behind it there is one class
 * per family of properties. The properties, and what it means to break them:
 *
 * <ul>
 *   <li>ElectionSafety: a term has two leaders, or one that was elected twice ({@code ElectionOracle})
 *   <li>ElectedByQuorum: a leader has no quorum of votes in its own configuration ({@code ElectionOracle})
 *   <li>LeaderAppendOnly: a leader removes or replaces an entry of its own log ({@code LogOracle})
 *   <li>LogMatching: two entries of equal index and term differ in predecessor, kind, time or payload
 *       ({@code LogOracle})
 *   <li>ClusterTime: time runs backwards along a log ({@code LogOracle}), or hardly goes on while a node leads
 *       ({@code ClusterTimeOracle})
 *   <li>LeaderCompleteness: a leader lacks an entry committed in an earlier term ({@code CommitOracle})
 *   <li>CommitIsMonotonic: a commitIndex decreases ({@code CommitOracle})
 *   <li>StateMachineSafety: two replicas commit, apply or answer differently at one index ({@code CommitOracle,
 *       ApplyOracle})
 *   <li>SnapshotIsReplay: a state restored from a snapshot, or shown to a client, is not the one that the entries yield
 *       ({@code ApplyOracle})
 *   <li>Snapshot: a snapshot does not match the entry, time and configuration it claims; a log starts from it before it
 *       is durable or after it was deleted; or it replaces newer state ({@code SnapshotOracle})
 *   <li>PersistBeforeSend: a message promises what the sender's disk does not hold ({@code PersistBeforeSendOracle})
 *   <li>OneVotePerTerm: a member votes for two candidates in one term ({@code VoteOracle})
 *   <li>TermIsMonotonic: the term or incarnation on a disk decreases ({@code VoteOracle})
 *   <li>VoteDenied: a vote is denied without a valid reason ({@code VoteDenialOracle})
 *   <li>Identity: a node sends messages as another member, or misjudges which members the cluster began with
 *       ({@code IdentityOracle})
 *   <li>DurableOnQuorum: a committed or acknowledged entry is not on the disks of a quorum ({@code QuorumOracle})
 *   <li>Recovery: a replica votes or campaigns before it has recovered what its disk lost, or ends its recovery too
 *       early ({@code RecoveryOracle})
 *   <li>Membership: a configuration follows another one against the rules, or was not requested
 *       ({@code MembershipOracle}), or makes a member a voter that has not caught up ({@code PromotionOracle})
 *   <li>Transfer: leadership is handed over to a member that cannot lead, or the leader accepts entries that its
 *       successor would lack ({@code TransferOracle})
 *   <li>ReadIndex: a linearizable read misses entries that were committed before it was invoked ({@code ReadOracle})
 *   <li>Lease: a linearizable read is answered in a term that was over before it was invoked ({@code ReadOracle})
 *   <li>MinIndex: a local read sees an older state than it asked for ({@code ReadOracle})
 *   <li>ExactlyOnce: a client's command changes the state twice ({@code SessionOracle})
 *   <li>SessionsBounded: more sessions or answers are kept than allowed ({@code SessionOracle})
 *   <li>HeldLease: a lease of the key-value store ends while its holder may rely on it, or never expires
 *       ({@code HeldLeaseOracle})
 *   <li>Fencing: two holders of a lock write with the same fencing revision, or an earlier one after a later one
 *       ({@code FencingOracle})
 *   <li>Watches: a watcher misses an event, gets it twice or in part, or gets a progress notification too early (in
 *       {@code server.oracle}, with the other properties of served runs)
 *   <li>PeerContract: a replica sends a message that no correct replica sends ({@code EffectMonitor})
 *   <li>Fork: a copy of a core differs from the core ({@code ForkOracle})
 *   <li>Halt: a replica finds one of its own invariants broken ({@code EffectMonitor})
 *   <li>Outcome: a request to a running replica has two outcomes, or a linearizable read has none in time
 *       ({@code OutcomeOracle})
 *   <li>Disk: a replica's disk has an error that no fault caused, such as a file that the replica itself deleted
 *       ({@code DiskFaultInjector}, outside this package)
 *   <li>Liveness: a healed cluster does not come to rest in time ({@code LivenessOracle})
 *   <li>Progress: a member stands still or owes an outcome while a majority is healthy
 *       ({@code service.ObligationOracle})
 * </ul>
 *
 * <p>Those properties are about harm. {@link dev.seaworthy.sim.oracle.conformance.ProtocolConformanceOracles} is the
 * entry point to the ones about its causes, which one process breaks on its own:
 *
 * <ul>
 *   <li>VoteGranted: a vote goes to a candidate that has not asked, is behind, or threatens a live leader
 *       ({@code VoteGrantOracle})
 *   <li>Campaign: a replica campaigns too early, or with neither pre-votes nor an order ({@code CampaignOracle})
 *   <li>Reply: a request has no answer, or one that it does not justify ({@code ReplyOracle})
 *   <li>ReadConfirmed: a leader confirms a read with neither a quorum nor a lease ({@code ReadConfirmationOracle})
 *   <li>RollCall: a leader changes the voters before a majority of the new ones has answered
 *       ({@code NewVoterQuorumOracle})
 *   <li>SnapshotSchedule: a snapshot is taken earlier or later than the options say ({@code SnapshotScheduleOracle})
 *   <li>Flow: a leader sends too much or too little, or misjudges whether it has a quorum ({@code FlowOracle}); it
 *       reads the same entries more often than it has peers ({@code LogReadOracle}); it commits an entry of an earlier
 *       term by counting ({@code ProtocolConformanceOracles})
 * </ul>
 *
 * <p>Injected faults can wipe a disk, or remove acknowledged entries from it. {@code Losses} keeps track of this, so
 * that replicas are excused for exactly these losses.
 *
 * <p>Every event costs amortized constant time and normally allocates nothing: nodes and log indexes address arrays, an
 * entry is a number in the {@code EntryTree}, and a set of members is the bits of a long. Only rare events cost more: a
 * start, an election, a configuration change, a loss. Nodes are numbered from 1, as in the scenario.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.oracle;

import org.jetbrains.annotations.ApiStatus;
