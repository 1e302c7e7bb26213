package dev.seaworthy.sim.scenario;

import static dev.seaworthy.sim.scenario.ActionKind.*;
import static dev.seaworthy.sim.scenario.FaultAction.*;
import static dev.seaworthy.sim.scenario.FaultKind.*;
import static dev.seaworthy.sim.scenario.FaultKind.FILE_SHORTAGE;
import static dev.seaworthy.sim.scenario.FaultKind.SNAPSHOT_ERROR;
import static dev.seaworthy.sim.scenario.Manner.PATIENT;
import static dev.seaworthy.sim.scenario.Moment.*;
import static dev.seaworthy.sim.scenario.PartitionShape.*;
import static dev.seaworthy.sim.scenario.RandomDuration.*;
import static dev.seaworthy.sim.scenario.Step.*;
import static dev.seaworthy.sim.scenario.TemplateRequirement.*;
import static dev.seaworthy.sim.scenario.TemplateRequirement.SLOW_READS;
import static dev.seaworthy.sim.scenario.TemplateRequirement.UNQUEUED_LOG;
import static dev.seaworthy.sim.scenario.TriggerEvent.*;
import static dev.seaworthy.sim.scenario.TriggerEvent.CHUNK_STORED;
import static dev.seaworthy.sim.scenario.TriggerEvent.SNAPSHOT_DELETED;
import static dev.seaworthy.sim.scenario.TriggerEvent.SNAPSHOT_WRITTEN;

import java.util.List;

/**
 * A group of faults and actions placed at the moments of the protocol at which a certain bug in an implementation would
 * show. Their number, the occurrence of the moment, the delay after it and the duration are random.
 *
 * <p>This is a table: each template lists what it needs from the rest of its scenario, if anything, and its steps. A
 * choice that is listed twice is twice as likely. The order of the templates, of their steps and of the choices is part
 * of what a seed means.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists cannot be modified, and steps have no state.
enum Template {
    // Elections, replication, commitment, reads and snapshots.

    /** Voters crash right after voting and return while the election is still on. Do they vote again? */
    LOST_VOTE(
            FaultSteps.ELECTIONS,
            on(
                    times(2, 4),
                    soonAfter(10, VOTE_CAST, VOTE_SENT, VOTE_SENT),
                    fault(
                            (dice, plan) -> dice.logUniform(200_000, plan.electionTimeoutMinNanos() / 4),
                            CRASH,
                            CRASH,
                            KILL))),
    /**
     * Leader after leader fails soon after its election and returns, as in figure 8 of the paper (§5.4.2). Each leads
     * long enough to replicate a few entries, but not all of them.
     */
    LEADER_CHAIN(
            List.of(SMALL_MESSAGES),
            on(
                    times(3, 6),
                    each(BECAME_LEADER, (dice, plan) -> dice.logUniform(100_000, plan.electionTimeoutMinNanos() / 2)),
                    either(50, halfTimeouts(4), CRASH, ISOLATE, ISOLATE_FROM_PEERS, ISOLATE_FROM_PEERS))),
    /**
     * An entry reaches a minority. A leader without it is elected but cannot send. The first leader returns, replicates
     * the entry and fails once a majority stores it. Was the entry committed (§5.4.2, figure 8)?
     */
    OLD_ENTRY(
            List.of(SMALL_MESSAGES),
            repeat(times(1, 3), FaultSteps::split),
            repeat(times(1, 4), FaultSteps::muteCandidate),
            repeat(times(2, 4), FaultSteps::crashLaterLeader)),
    /**
     * A leader is cut off from its peers but not from its clients, appends entries that it cannot replicate, and
     * returns with them (§5.3).
     */
    UNREPLICATED_TAIL(
            repeat(times(1, 3), FaultSteps.TAIL),
            sometimes(40, on(soonAfter(3, STEPPED_DOWN), fault(SHORT_WHILE, CRASH, PAUSE)))),
    /** A leader crashes right after it commits, before its followers know. */
    LOST_COMMIT(on(times(1, 4), soonAfter(60, LEADER_COMMITTED), fault(A_WHILE, CRASH))),
    /**
     * Followers crash while they write entries or right after they acknowledge them. Were the acknowledged entries
     * durable?
     */
    LOST_ACKNOWLEDGEMENT(
            on(
                    times(2, 4),
                    soonAfter(120, FOLLOWER_APPENDED, APPEND_ACKED, APPEND_ACKED),
                    fault(A_WHILE, CRASH, CRASH, KILL)),
            on(soonAfter(40, LEADER_COMMITTED), either(60, fault(A_WHILE, CRASH), fault(A_WHILE, PAUSE)))),
    /** A follower fails or is cut off while it replaces entries that conflict with its leader's. */
    LOST_TRUNCATION(
            repeat(times(2, 3), FaultSteps.TAIL),
            on(times(1, 3), each(TRUNCATED, SOON), either(60, fault(SHORT_WHILE, CRASH), cutOff(A_WHILE)))),
    /** A leader accepts a read and is deposed before it answers, while its clients still reach it (thesis §6.4). */
    STALE_READ(on(
            times(2, 4),
            soonAfter(60, READ_STARTED),
            either(30, timeouts(4), PAUSE, ISOLATE_FROM_PEERS, ISOLATE_FROM_PEERS, DEAF))),
    /** Election messages arrive twice and late, in other terms than they were sent in. */
    REPEATED_VOTES(
            FaultSteps.ELECTIONS,
            repeat(times(0, 2), FaultSteps::duplicateInMinority),
            on(
                    times(1, 3),
                    soonAfter(4, BECAME_CANDIDATE),
                    fault(timeouts(3), DUPLICATION),
                    sometimes(50, fault(timeouts(3), DELAY)))),
    /** Replicas crash around a snapshot of their own and start from it or from the one before. */
    LOST_SNAPSHOT(
            List.of(FREQUENT_SNAPSHOTS),
            on(
                    times(2, 4),
                    soonAfter(12, SNAPSHOT_CAPTURED, SNAPSHOT_SAVED, COMPACTED),
                    fault(A_WHILE, CRASH, CRASH, KILL))),
    /** All replicas crash at the same moment, so that only durable state is left. */
    BLACKOUT(on(
            times(1, 2),
            soonAfter(60, LEADER_COMMITTED, APPEND_ACKED).or(4, BECAME_LEADER, VOTE_SENT),
            FaultSteps::crashAll)),

    // Membership changes and leadership transfers.

    /**
     * A leader appends a change and is cut off. Its successor is asked for another change as soon as it is elected, and
     * then the first leader returns: two majorities without a common voter (the single-server change bug of 2015,
     * thesis §4.1).
     */
    RIVAL_CHANGES(List.of(SPARES, EVEN_VOTERS, SMALL_MESSAGES), repeat(times(2, 4), ChangeSteps::changeAndCut)),
    /** An operator requests change after change without waiting, while leaders are cut off from their peers. */
    CHANGE_UPON_CHANGE(
            List.of(SPARES),
            repeat(times(1, 3), ChangeSteps::changeRepeatedly),
            on(times(1, 4), soonAfter(8, CONFIGURATION_APPENDED), cut(AN_ELECTION, ISOLATE_FROM_PEERS, SPLIT, MUTE))),
    /** Several voters are swapped at once, and the leader and the links fail while the configuration is joint. */
    TWO_MAJORITIES(
            List.of(SPARES),
            repeat(times(2, 4), ChangeSteps::swapSeveral),
            on(
                    times(2, 4),
                    anyOf(4, SOON, JOINT_ENTERED, JOINT_ENTERED, JOINT_LEFT, CONFIGURATION_ACTIVE),
                    either(60, cut(AN_ELECTION, SPLIT, SPLIT, ISOLATE_FROM_PEERS, BRIDGE), fault(A_WHILE, CRASH)))),
    /** The leader is removed or demoted under load, and it or its followers fail while it still leads. */
    LEADER_LEAVES(
            List.of(SPARES),
            repeat(times(2, 4), act(PATIENT, REMOVE, REMOVE, DEMOTE), act(PATIENT, PROMOTE)),
            on(
                    times(1, 4),
                    soonAfter(10, CONFIGURATION_APPENDED, CONFIGURATION_COMMITTED),
                    either(50, fault(A_WHILE, CRASH), cutOff(AN_ELECTION)))),
    /** A learner is promoted but does not learn of it, and a voter that the others need is permanently lost. */
    UNKNOWING_VOTER(
            List.of(SPARES, THREE_VOTERS),
            ChangeSteps::promote,
            on(
                    times(1, 3),
                    anyOf(4, (dice, plan) -> dice.logUniform(1, 100_000), CONFIGURATION_APPENDED),
                    ChangeSteps::cutOffAny),
            on(times(1, 2), anyOf(6, SOON, CONFIGURATION_COMMITTED), fault((dice, plan) -> plan.healNanos(), WIPE))),
    /** Leadership is transferred under load, and messages of the transfer are late or cut off. */
    HANDOVER(List.of(LEASES, MANY_READS), ChangeSteps::handOver, sometimes(50, FaultSteps::echoThroughout)),
    /**
     * Leadership has been transferred, and replies that followers sent to the old leader reach it late, but before it
     * learns of the new term. Does it count them as confirming reads that arrived in between (thesis §6.4)?
     */
    OLD_ANSWERS(List.of(MANY_READS), repeat(times(3, 6), ChangeSteps::handOverWithSlowReplies)),
    /** Heartbeat replies are slow, and then the leader is cut off from its peers but not from its clients. */
    OLD_LEASE(List.of(LEASES, MANY_READS, DRIFTING_CLOCKS), repeat(times(2, 5), ChangeSteps::outliveLease)),
    /** The operator moves the leadership and replaces members, while new leaders are cut off. */
    DISTURBED_MAINTENANCE(
            List.of(FREQUENT_SNAPSHOTS),
            repeat(times(2, 4), act(PATIENT, TRANSFER, ADD_LEARNER, SWAP)),
            on(times(1, 3), soonAfter(4, BECAME_LEADER), cutOff(AN_ELECTION))),

    // Lost disks, lost log suffixes, stalled disks, and the snapshots that bring replicas back.

    /**
     * A follower acknowledges an entry and loses its disk. The leader fails, and a replica that lacks the entry asks
     * that follower for its vote.
     */
    WIPED_WITNESS(
            List.of(THREE_VOTERS),
            (dice, plan, nth) -> FaultSteps.loseWitnesses(dice, plan, WIPE),
            sometimes(60, act(PATIENT, REPLACE))),
    /**
     * Like {@link #WIPED_WITNESS}, but only the end of the log is lost: the replica returns as the same member and has
     * to recover.
     */
    FORGETFUL_WITNESS(List.of(THREE_VOTERS), (dice, plan, nth) -> FaultSteps.loseWitnesses(dice, plan, LOSE_SUFFIX)),
    /** A recovering replica, or its leader, fails. */
    INTERRUPTED_RECOVERY(
            repeat(times(1, 3), FaultSteps::loseSuffix),
            on(
                    times(1, 3),
                    anyOf(3, (dice, plan) -> dice.logUniform(100_000, plan.electionNanos()), RECOVERY_BEGAN),
                    fault(A_WHILE, CRASH, KILL, LOSE_SUFFIX)),
            on(times(0, 2), first(SOON, RECOVERY_BEGAN, RECOVERY_ENDED), cutOff(AN_ELECTION)),
            on(soonAfter(80, LEADER_COMMITTED), fault(A_WHILE, CRASH))),
    /** A follower lags so far behind that it is sent a snapshot, whose chunks arrive late and twice. */
    LATE_SNAPSHOT(
            List.of(FREQUENT_SNAPSHOTS, SHORT_LOGS, SMALL_CHUNKS),
            repeat(times(2, 4), FaultSteps::leaveBehind),
            on(times(1, 3), soonAfter(30, CHUNK_SENT), FaultSteps::repeatLate)),
    /** Followers lag a little, again and again, and the leader compacts its log while it reads entries for them. */
    COMPACTED_WHILE_READ(
            List.of(FREQUENT_SNAPSHOTS, SLOW_READS, UNQUEUED_LOG),
            on(times(4, 8), anyOf(200, NONE, FOLLOWER_APPENDED), cut(timeouts(2), ISOLATE))),
    /** The sender or the receiver of a snapshot fails between chunks, during installation, or right after it. */
    BROKEN_SNAPSHOT(
            List.of(FREQUENT_SNAPSHOTS, SHORT_LOGS, SMALL_CHUNKS),
            repeat(times(2, 4), FaultSteps::leaveBehind),
            on(
                    times(2, 4),
                    soonAfter(30, CHUNK_SENT).or(4, SNAPSHOT_INSTALLED, SNAPSHOT_INSTALLED),
                    fault(A_WHILE, CRASH, CRASH, KILL))),
    /**
     * A leader with a long tail of unreplicated entries is cut off from its peers, which compact their logs past the
     * point at which the logs diverge.
     */
    TAIL_BEHIND_SNAPSHOT(
            List.of(FREQUENT_SNAPSHOTS, SHORT_LOGS),
            on(times(2, 5), soonAfter(60, LEADER_APPENDED), cut(elections(2, 8), ISOLATE_FROM_PEERS))),
    /**
     * Disks are slow or acknowledge nothing while leaders change, so that overwritten entries are acknowledged late.
     */
    LATE_DISK(
            repeat(times(2, 4), FaultSteps::slowDisk),
            on(times(2, 5), each(BECAME_LEADER, upToElections(2)), cut(AN_ELECTION, SPLIT, ISOLATE_FROM_PEERS))),
    /** Sessions expire while their clients still use them, and replicas restart from snapshots of the sessions. */
    SHORT_MEMORY(
            List.of(SHORT_SESSIONS, FREQUENT_SNAPSHOTS, DRIFTING_CLOCKS),
            on(
                    times(2, 5),
                    soonAfter(80, LEADER_COMMITTED).or(10, SNAPSHOT_SAVED, COMPACTED),
                    fault(A_WHILE, CRASH, KILL, PAUSE))),

    // Disks that corrupt data, fail or fill up.

    /**
     * A follower acknowledges an entry, and then its disk corrupts it. The leader fails, and a replica that lacks the
     * entry asks that follower for its vote.
     */
    ROTTEN_WITNESS(
            List.of(THREE_VOTERS),
            (dice, plan, nth) -> FaultSteps.loseWitnesses(dice, plan, dice.chance(70) ? BIT_ROT : HOLE),
            on(soonAfter(8, VOTE_SENT), fault(SHORT_WHILE, BIT_ROT))),
    /** Power fails between writes, and the disk has kept a later write but not an earlier one. */
    HOLED_LOG(
            List.of(SMALL_MESSAGES),
            repeat(
                    times(2, 4),
                    on(
                            soonAfter(100, FOLLOWER_APPENDED, FOLLOWER_APPENDED, LEADER_APPENDED)
                                    .or(6, TRUNCATED, COMPACTED),
                            fault(A_WHILE, HOLE, HOLE, CRASH)),
                    sometimes(50, on(soonAfter(60, LEADER_APPENDED), fault(AN_ELECTION, SLOW_DISK))))),
    /**
     * A follower replaces entries that conflict with its leader's while its disk hangs. The power failure loses the
     * first of the pending batches but not the next, which leaves a replaced entry in front of the replacements of the
     * others.
     */
    HOLED_TRUNCATION(
            List.of(SMALL_MESSAGES, UNQUEUED_LOG),
            repeat(times(2, 4), FaultSteps.TAIL),
            repeat(
                    times(1, 3),
                    on(each(TRUNCATED, NONE), fault(AN_ELECTION, STALL_DISK)),
                    on(
                            each(TRUNCATED, (dice, plan) -> dice.logUniform(200_000, plan.electionTimeoutMinNanos())),
                            fault(SHORT_WHILE, HOLE)))),
    /**
     * Writes and syncs fail when votes are cast, when entries are appended, and when logs are truncated or compacted.
     */
    FAILING_DISK(
            on(
                    times(2, 5),
                    soonAfter(6, VOTE_CAST, BECAME_CANDIDATE)
                            .or(100, LEADER_APPENDED, FOLLOWER_APPENDED)
                            .or(6, TRUNCATED, COMPACTED),
                    fault(A_WHILE, WRITE_ERROR)),
            on(soonAfter(80, LEADER_COMMITTED), fault(AN_ELECTION, READ_ERROR)),
            on(soonAfter(8, CHUNK_SENT), fault(AN_ELECTION, READ_ERROR)),
            FaultSteps::crashVoter),
    /** The leader's disk fills up, and then perhaps its successor's, or one for which merged batches wait. */
    NO_SPACE_LEFT(
            on(times(1, 3), each(BECAME_LEADER, upToElections(3)), fault(timeouts(8), FULL_DISK)),
            on(soonAfter(100, FOLLOWER_APPENDED), fault(AN_ELECTION, FULL_DISK)),
            on(soonAfter(80, LEADER_COMMITTED), fault(A_WHILE, CRASH, KILL)),
            FaultSteps::fillBehindStall),

    /** Snapshot files cannot be written, or the power fails, while they are saved, received and deleted. */
    FAILING_SNAPSHOT_FILES(
            List.of(FREQUENT_SNAPSHOTS, SHORT_LOGS, SMALL_CHUNKS),
            repeat(times(2, 4), FaultSteps::leaveBehind),
            on(
                    times(2, 5),
                    soonAfter(12, CHUNK_SENT, CHUNK_STORED)
                            .or(30, SNAPSHOT_CAPTURED, SNAPSHOT_WRITTEN, SNAPSHOT_DELETED),
                    fault(A_WHILE, FULL_DISK, FILE_SHORTAGE, SNAPSHOT_ERROR, CRASH)),
            FaultSteps::lackDescriptors),

    // Networks, clocks and syncs that fail a replica when it relies on them.

    /** Messages sent in one term arrive again in another, possibly after the receiver has restarted. */
    LATE_ECHO(
            on(
                    times(1, 3),
                    soonAfter(4, BECAME_CANDIDATE, BECAME_LEADER).or(60, LEADER_APPENDED),
                    fault(AN_ELECTION, STALE)),
            on(times(1, 4), each(BECAME_LEADER, upToElections(2)), fault(A_WHILE, CRASH, KILL, REBOOT))),
    /** Messages from and to a leader pile up and arrive all at once when another replica leads. */
    CLOGGED_LEADER(
            List.of(SMALL_MESSAGES),
            on(
                    times(2, 4),
                    soonAfter(4, BECAME_LEADER).or(60, LEADER_APPENDED, READ_STARTED),
                    fault(AN_ELECTION, CLOG, CLOG, BANDWIDTH))),
    /** Connections break and frames are corrupted while entries, votes and snapshots are in flight. */
    BROKEN_CONNECTIONS(
            List.of(FREQUENT_SNAPSHOTS, SMALL_CHUNKS),
            on(
                    times(3, 8),
                    soonAfter(8, VOTE_SENT, CHUNK_SENT).or(100, LEADER_APPENDED, APPEND_ACKED),
                    fault(A_WHILE, RESET, RESET, BIT_FLIP))),
    /** Clocks jump, restart or stop while a replica waits for an election, a read or a disk. */
    ODD_CLOCKS(on(
            times(3, 7),
            soonAfter(5, VOTE_SENT, BECAME_LEADER).or(80, READ_STARTED, LEADER_COMMITTED),
            fault(A_WHILE, CLOCK_JUMP, CLOCK_JUMP, REBOOT, SUSPEND))),
    /** Replicas fail between the start of a sync and the processing of its completion. */
    INTERRUPTED_SYNC(on(
            times(3, 6),
            soonAfter(300, SYNC_STARTED, SYNC_STARTED, SYNC_DONE),
            fault(A_WHILE, CRASH, CRASH, KILL, REBOOT))),
    /** A leader that has just obtained its lease is cut off or paused, and then returns to its readers. */
    LAST_LEASE(
            List.of(LEASES, MANY_READS),
            on(
                    times(2, 5),
                    soonAfter(6, LEASE_RENEWED),
                    either(40, fault(AN_ELECTION, PAUSE), cut(AN_ELECTION, ISOLATE_FROM_PEERS)),
                    FaultSteps::rebootVoter));

    private final List<TemplateRequirement> requirements;
    private final List<Step> steps;

    Template(Step... steps) {
        this(List.of(), steps);
    }

    Template(List<TemplateRequirement> requirements, Step... steps) {
        this.requirements = requirements;
        this.steps = List.of(steps);
    }

    /** What the template needs from the rest of its scenario. */
    List<TemplateRequirement> requirements() {
        return requirements;
    }

    /** Adds the template's faults and actions to the plan. */
    void add(Dice dice, FaultPlan plan) {
        for (Step step : steps) {
            step.add(dice, plan, 1);
        }
    }
}
