package dev.seaworthy.engine.core;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The entire state of one replica's core, shared by the rule families. Its only behavior is emitting effects and
 * drawing random numbers.
 *
 * <p>Ownership: {@link Transitions} changes term, vote, role, the promise and the election deadline;
 * {@link Replication} changes the end of the log, the configurations and the heartbeat deadline; {@link Snapshots}
 * changes the beginning of the log and all snapshots, and when it installs one, the whole log, the configurations and
 * commitIndex; {@link Commitment} changes commitIndex; {@link Transfers} changes the transfer. {@link RaftCore} records
 * the disk condition as the store reports it.
 */
final class CoreState {
    private static final int STRANGERS_MAX = 64;

    /**
     * The longest sync that timeouts allow for, in longest election timeouts. Beyond it, {@link Backoff} takes over.
     */
    private static final int SYNC_ALLOWANCE_TIMEOUTS = 4;

    /** {@link #roundMaxNanos} in multiples of {@code diskStallNanos}. */
    private static final int ROUND_STALLS = 10;

    /** A transfer takes a round for the last entries, perhaps behind an earlier write, and one for the election. */
    private static final int QUORUM_ALLOWANCE_ROUNDS = 3;

    final CoreOptions options;
    final Effects effects = new Effects();

    /** Not part of the state: neither encoded nor digested. */
    Probes probes = Probes.NONE;

    HardState hardState = HardState.INITIAL;
    Role role = Follower.WITHOUT_LEADER;
    RaftLog log;
    ConfigurationHistory configurations;
    Durability durability;
    ForwardedReads askedReads;
    Backoff backoff;
    HandoverBackoff handovers;
    long commitIndex;
    /** The durable snapshot that covers the compacted part of the log; null if there is none. */
    SnapshotMeta snapshot;
    /** Replaced snapshots that cannot be dropped yet, oldest first. */
    final List<RetainedSnapshot> heldSnapshots = new ArrayList<>();
    /** The snapshot being received; null if there is none. */
    IncomingSnapshot incoming;

    /** Whether this learner blocks a candidate that counts it as a voter. Holds until there is a leader. */
    boolean blocksElection;

    long electionDeadlineNanos;
    /** Until this time, the replica does not help to replace the leader it last heard from (thesis §4.2.3). */
    long promisedUntilNanos = Long.MIN_VALUE;

    long nowNanos;
    long randomState;
    boolean halted;
    /** The disk condition that the store reported last. */
    DiskCondition disk = DiskCondition.OK;

    /** What the host reported last about the state machine. */
    Fitness machineFitness = Fitness.FIT;

    boolean usesHeadroom;

    /** The followers that have reported a full disk to this leader. */
    List<Member> fullFollowers = List.of();

    /** The {@link Capabilities} of the replicas that this process has heard from. */
    final TreeMap<Member, Integer> capabilities = new TreeMap<>();

    CoreState(CoreOptions options, RaftLog log, ConfigurationHistory configurations) {
        this.options = options;
        this.log = log;
        this.configurations = configurations;
        this.durability = new Durability(log.lastIndex());
        this.backoff = new Backoff(options.limits());
        this.handovers = new HandoverBackoff(options.limits());
        this.randomState = options.seed();
        this.askedReads = new ForwardedReads(nextRandom());
    }

    /** The state of a replica that continues from what its disk holds. */
    static CoreState restored(CoreOptions options, CoreStart start) {
        RaftLog log = new RaftLog(start.base());
        ConfigurationHistory configurations =
                new ConfigurationHistory(start.configurationIndex(), start.configuration());
        for (int i = 0; i < start.log().count(); i++) {
            log.append(start.log().term(i), start.log().bytes(i));
            if (start.log().kind(i) == EntryKind.CONFIGURATION && log.lastIndex() > configurations.activeIndex()) {
                configurations.append(log.lastIndex(), start.log().configuration(i));
            }
        }
        if (log.last().term() > start.hardState().term()) {
            throw new IllegalArgumentException(
                    "the log ends in term " + log.last().term() + ", but the hard state only knows term "
                            + start.hardState().term());
        }
        CoreState state = new CoreState(options, log, configurations);
        state.hardState = start.hardState();
        state.snapshot = start.snapshot();
        state.commitIndex = start.commitIndex();
        return state;
    }

    Member self() {
        return options.self();
    }

    Limits limits() {
        return options.limits();
    }

    long term() {
        return hardState.term();
    }

    Configuration configuration() {
        return configurations.active();
    }

    /** Whether the configuration in force is known to be committed. */
    boolean isConfigurationCommitted() {
        return configurations.activeIndex() <= commitIndex;
    }

    void learnCapabilities(Member other, int understood) {
        Integer known = capabilities.get(other);
        // Only a limited number of non-members is recorded, so that they cannot exhaust memory.
        if (known == null
                ? configuration().contains(other) || capabilities.size() < STRANGERS_MAX
                : known != understood) {
            capabilities.put(other, understood);
        }
    }

    /** Whether a message of the other replica has arrived since this one has started. */
    boolean hasHeardFrom(Member other) {
        return capabilities.containsKey(other);
    }

    /** Whether this replica and the other one are both known to use everything in {@code wanted}. */
    boolean bothHave(Member other, int wanted) {
        return Capabilities.have(options.capabilities() & capabilities.getOrDefault(other, Capabilities.NONE), wanted);
    }

    /** Why the disk takes no entries; null if it does. */
    Reason entryRefusal() {
        return usesHeadroom && disk == DiskCondition.FULL ? null : disk.refusal();
    }

    /** Whether the disk has acknowledged nothing for too long although writes are pending. */
    boolean isDiskStalled() {
        return durability.silenceNanos(nowNanos) > limits().diskStallNanos();
    }

    /** Whether a latency is long enough to matter for timeouts. */
    boolean isSlow(long nanos) {
        return nanos > limits().heartbeatNanos();
    }

    /**
     * How long to wait for a sync of another member, judged by this replica's last one. Bounded, because that sync may
     * have been a single stall.
     */
    long syncAllowanceNanos() {
        long nanos = durability.syncLatency.lastNanos();
        return isSlow(nanos) ? Math.min(nanos, SYNC_ALLOWANCE_TIMEOUTS * limits().electionTimeoutMaxNanos()) : 0;
    }

    /**
     * What a leader adds to the timeouts of transfers and roll calls: a multiple of the time that a recent commit took,
     * if that was slow.
     */
    long quorumAllowanceNanos() {
        long nanos = role instanceof Leader leader ? leader.commitLatency.lastNanos() : 0;
        return isSlow(nanos) ? QUORUM_ALLOWANCE_ROUNDS * Math.min(nanos, roundMaxNanos()) : 0;
    }

    /** The longest round of replies that timeouts allow for. */
    long roundMaxNanos() {
        return ROUND_STALLS * limits().diskStallNanos();
    }

    /**
     * §5.2: election timeouts are random so that elections seldom collide. A replica that is not a preferred leader
     * waits longer, and so does one whose disk takes no entries, because it could accept none as leader.
     */
    long drawElectionTimeoutNanos() {
        // Latency delays a leader's heartbeats but does not space them out, so its follower needs no backoff.
        long factor = role.leader() == null ? backoff.electionFactor() : 1;
        long shortest = limits().electionTimeoutMinNanos() * factor;
        long spread = limits().electionTimeoutMaxNanos() * factor - shortest;
        int waits = options.electionPriority() + (disk.refusal() == null ? 0 : 1);
        return shortest * (1 + waits) + Long.remainderUnsigned(nextRandom(), spread);
    }

    /** Sends a message in the current term, once that term and any vote cast in it are durable. */
    void send(Message message) {
        effects.add(new Effect.Send(message, durability.hardStateWait()));
    }

    /** Sends a message that also acknowledges the log up to {@code index} (inclusive), once that is durable too. */
    void sendWhenDurable(Message message, long index) {
        effects.add(new Effect.Send(message, Math.max(durability.logWait(index), durability.hardStateWait())));
    }

    void ignore(Message message, Reason reason) {
        effects.add(new Effect.Ignore(message, reason));
    }

    void halt(HaltCode code, String evidence) {
        if (!halted) {
            // The effects of this event are based on a state that cannot be trusted.
            effects.retract();
            haltAfterEffects(code, evidence);
        }
    }

    void haltAfterEffects(HaltCode code, String evidence) {
        halted = true;
        if (code.survivesRestart() && hardState.halt() != code) {
            new Transitions(this).recordHalt(code);
        }
        effects.add(new Effect.Halt(code, evidence));
    }

    private long nextRandom() {
        randomState += 0x9E3779B97F4A7C15L;
        return Digest.mix(randomState);
    }
}
