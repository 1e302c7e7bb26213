package dev.seaworthy.engine.core;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The consensus logic of one replica, without clocks, threads, I/O or payload bytes.
 *
 * <p>The only inputs are the {@code on…} events. Each carries the time, in nanoseconds of the replica's own monotonic
 * clock, which must not decrease. After each event, the host carries out the {@link #effects()} in order. After an
 * {@link Effect.Halt}, the core refuses all further events.
 *
 * <p>The host calls {@link #onFlush} when it has no more events to handle for the moment. Only then are entries and
 * heartbeats sent, so that many proposals share one message.
 *
 * <p>Not thread-safe.
 */
public final class RaftCore {
    final CoreState state;
    private final Transitions transitions;
    final Elections elections;
    final Replication replication;
    private final Commitment commitment;
    private final Membership membership;
    final Snapshots snapshots;
    final LeadershipPolicy policy;
    private final CurrentTermHandler currentTerm;
    private final StaleTermHandler earlierTerm;

    /** Creates a core that continues from its durable state. It does nothing before {@link #onStart}. */
    public RaftCore(CoreOptions options, CoreStart start) {
        this(CoreState.restored(options, start));
    }

    private RaftCore(CoreState state) {
        this.state = state;
        transitions = new Transitions(state);
        commitment = new Commitment(state);
        Transfers transfers = new Transfers(state);
        policy = new LeadershipPolicy(state, transitions, transfers);
        snapshots = new Snapshots(state, transitions, commitment);
        replication = new Replication(state, transitions, commitment, snapshots, transfers);
        elections = new Elections(state, transitions, replication, policy);
        membership = new Membership(state, replication, policy);
        currentTerm = new CurrentTermHandler(elections, replication, commitment, snapshots);
        earlierTerm = new StaleTermHandler(state, elections, replication, snapshots);
    }

    /** Reports each probe that this core hits from now on. A fork does not inherit this. */
    public void reportProbesTo(Probes probes) {
        state.probes = probes;
    }

    /** Starts the replica as a follower. Must be called once, before any other event, but not after {@link #decode}. */
    public void onStart(long nowNanos) {
        state.nowNanos = nowNanos;
        transitions.start();
        finish();
    }

    /**
     * A message has arrived.
     *
     * @param capabilities the {@link Capabilities} of its sender
     */
    public void onMessage(long nowNanos, Message message, int capabilities) {
        if (refusesEvents(nowNanos)) {
            state.ignore(message, Reason.HALTED);
            return;
        }
        if (!message.to().equals(state.self()) || message.from().equals(state.self())) {
            state.ignore(message, Reason.NOT_ADDRESSED);
            return;
        }
        state.learnCapabilities(message.from(), capabilities);
        // Thesis §4.2.3: checked before the term is adopted; otherwise, a node that was partitioned could depose a
        // working leader.
        if (elections.asksForVote(message) && message.term() >= state.term() && elections.leaderIsAlive()) {
            state.ignore(message, Reason.LEADER_ALIVE);
            return;
        }
        // Figure 2, all servers: the rule of terms applies first, whatever the role.
        if (message.term() > state.term()) {
            transitions.adoptTerm(message.term());
        }
        if (message.term() < state.term()) {
            earlierTerm.handle(message);
        } else {
            currentTerm.handle(message);
        }
        finish();
    }

    /** Handles expired deadlines. Call it when {@link #nextDeadlineNanos()} is reached; other calls are harmless. */
    public void onTimer(long nowNanos) {
        if (refusesEvents(nowNanos)) {
            return;
        }
        state.askedReads.expire(nowNanos, state.effects);
        elections.onTimer();
        finish();
    }

    /**
     * A client proposes a command with a payload of {@code bytes} bytes. If accepted, it has an index in the current
     * term and an {@link Effect.AppendLog} follows; if refused, it has no effect.
     */
    public Admission onPropose(long nowNanos, int bytes) {
        if (refusesEvents(nowNanos)) {
            return new Admission(0, Reason.HALTED);
        }
        Admission admission = replication.propose(bytes);
        // A proposal makes nothing durable, so commitIndex cannot advance.
        Invariants.check(state);
        return admission;
    }

    /**
     * Probes all members for liveness. A member that answers a message sent from now on was alive after this call.
     *
     * @return a number for {@link #onChangeMembership}; 0 if this replica does not lead
     */
    public long onRollCall(long nowNanos) {
        if (refusesEvents(nowNanos) || !(state.role instanceof Leader leader)) {
            return 0;
        }
        return leader.reads().numberRoundNow();
    }

    /**
     * An operator requests a membership change. If accepted, its first step has been appended, at the index given by
     * the admission's number. The change is complete once a configuration equal to the target is committed.
     *
     * @param rollCall the number of the last {@link #onRollCall}. New voters count only if they have answered it:
     *     {@link Reason#VOTERS_MISSING} may mean that their answers have yet to arrive. With 0, it is enough that they
     *     have answered within the longest election timeout
     */
    public Admission onChangeMembership(long nowNanos, MembershipChange change, long rollCall) {
        if (refusesEvents(nowNanos)) {
            return new Admission(0, Reason.HALTED);
        }
        Admission admission = membership.change(change, rollCall);
        finish();
        return admission;
    }

    /**
     * An operator requests a leadership transfer. If accepted, it ends with an {@link Effect.EndTransfer}.
     *
     * @param nodeId the node that is to lead; {@link HardState#NOBODY} for the best-placed voter
     * @return an admission whose number is the chosen node
     */
    public Admission onTransfer(long nowNanos, long nodeId) {
        if (refusesEvents(nowNanos)) {
            return new Admission(0, Reason.HALTED);
        }
        Admission admission = policy.onRequest(nodeId);
        finish();
        return admission;
    }

    /**
     * A quorum has found the leader of this term much slower than itself. Ends the term, so that another is elected.
     */
    public void onSlowLeader(long nowNanos) {
        if (!refusesEvents(nowNanos)) {
            policy.onSlowLeader();
            finish();
        }
    }

    /** Another replica has proved that the disk lacks what this incarnation, or a later one, had made durable. */
    public void onRollback(long nowNanos, long incarnation) {
        if (!refusesEvents(nowNanos)) {
            transitions.beginRecovery(Math.max(incarnation, state.hardState.incarnation()));
        }
    }

    /** Saves whether the state machine has {@linkplain HardState#diverged diverged}. */
    public void onDivergence(long nowNanos, boolean diverged) {
        if (!refusesEvents(nowNanos)) {
            transitions.recordHalt(diverged ? HaltCode.DIVERGED : null);
        }
    }

    /** The host has taken a snapshot of the state machine after an applied entry, and made it durable. */
    public void onSnapshotSaved(long nowNanos, SnapshotMeta snapshot) {
        if (refusesEvents(nowNanos)) {
            return;
        }
        snapshots.onSaved(snapshot, 0);
        finish();
    }

    /**
     * The host has carried out an {@link Effect.FinishSnapshot}.
     *
     * @param sound whether the received bytes are those of the snapshot, and durable
     */
    public void onSnapshotReceived(long nowNanos, SnapshotMeta snapshot, boolean sound) {
        if (refusesEvents(nowNanos)) {
            return;
        }
        snapshots.onReceived(snapshot, sound);
        finish();
    }

    /**
     * A client requests a linearizable read; a follower or learner asks its leader in turn. If accepted, the read ends
     * with an {@link Effect.ReadReady} or {@link Effect.ReadFailed} that carries its number. Reads end in the order of
     * acceptance. A host saves work by using one read for all requests that arrived together.
     */
    public Admission onRead(long nowNanos) {
        if (refusesEvents(nowNanos)) {
            return new Admission(0, Reason.HALTED);
        }
        Admission admission = commitment.read();
        finish();
        return admission;
    }

    /** Every write up to {@code ioSeq} (inclusive) is durable. */
    public void onPersisted(long nowNanos, long ioSeq) {
        if (refusesEvents(nowNanos)) {
            return;
        }
        if (ioSeq > state.durability.issued()) {
            state.halt(
                    HaltCode.CONTRACT_BROKEN,
                    "write " + ioSeq + " was reported durable, but only " + state.durability.issued() + " were made");
            return;
        }
        boolean awaitedVote = elections.awaitsSlowVoteSync();
        state.durability.onPersisted(ioSeq, nowNanos);
        elections.onPersisted(awaitedVote);
        finish();
    }

    /** Halts the replica because something that it relies on has failed, such as a write or a sync. */
    public void onFailure(long nowNanos, HaltCode code, String evidence) {
        if (!refusesEvents(nowNanos)) {
            state.halt(code, evidence);
        }
    }

    /**
     * The store reports the condition of its disk. While the disk takes no entries, the replica refuses proposals and
     * ignores entries from its leader, but continues to vote and to answer. A leader whose disk is full hands over.
     */
    public void onDiskCondition(long nowNanos, DiskCondition condition) {
        if (refusesEvents(nowNanos)) {
            return;
        }
        state.disk = condition;
        if (state.role instanceof Leader leader) {
            policy.leaveUnlessFit(leader);
        }
        finish();
    }

    /**
     * Reports the full disks of a leader's followers, which would ignore a leadership transfer.
     *
     * @param usesHeadroom whether a full disk takes entries after all, because only what frees space is proposed
     */
    public void onFullDisks(long nowNanos, boolean usesHeadroom, List<Member> followers) {
        if (!refusesEvents(nowNanos)) {
            policy.onFullDisks(usesHeadroom, followers);
            finish();
        }
    }

    /**
     * Counts the heartbeats of other hosts as those of their members. A follower treats them as contact with its
     * leader, whose host must report when it no longer leads. A leader treats them as replies, and skips its next
     * heartbeat.
     *
     * @param contactNanos when a member's host was last heard from, on this replica's clock
     */
    public void onHostContact(long nowNanos, ToLongFunction<Member> contactNanos) {
        if (!refusesEvents(nowNanos)) {
            Quiescence.onHostContact(state, contactNanos);
        }
    }

    /**
     * Whether {@link #onHostContact} can replace this replica's timers: a follower knows its leader and awaits no read;
     * a leader has nothing pending and a reachable quorum, and every reachable member is up to date.
     *
     * @param rollCall a number from {@link #onRollCall} that these members must have answered, or 0
     */
    public boolean isIdle(Predicate<Member> reachable, long rollCall) {
        return !state.halted && Quiescence.isIdle(state, reachable, rollCall);
    }

    /** The host has no more events for the moment: sends what is due. */
    public void onFlush(long nowNanos) {
        if (refusesEvents(nowNanos)) {
            return;
        }
        if (state.role instanceof Leader leader) {
            leader.reads().expire(state);
            replication.flush(leader);
        } else {
            commitment.flushAskedReads();
        }
        snapshots.dropUnused();
        finish();
    }

    /**
     * When {@link #onTimer} and {@link #onFlush} must be called next, in nanoseconds; {@link Long#MAX_VALUE} for never.
     */
    public long nextDeadlineNanos() {
        if (state.halted) {
            return Long.MAX_VALUE;
        }
        if (state.role instanceof Leader leader) {
            long next = Math.min(leader.heartbeatDeadlineNanos, leader.commitDeadlineNanos);
            return leader.transfer() == null
                    ? next
                    : Math.min(next, leader.transfer().deadlineNanos());
        }
        long campaignNanos = Math.min(state.electionDeadlineNanos, state.backoff.retransmitNanos());
        return Math.min(campaignNanos, state.askedReads.deadlineNanos());
    }

    /** The effects of the events so far, for the host to drain. */
    public Effects effects() {
        return state.effects;
    }

    /** The identity of this replica. */
    public Member self() {
        return state.self();
    }

    /** The current term. */
    public long term() {
        return state.term();
    }

    /** Term, vote and incarnation. */
    public HardState hardState() {
        return state.hardState;
    }

    /** Whether the {@link #hardState} is known to be on the disk. */
    public boolean isHardStateDurable() {
        return state.durability.hardStateWait() == 0;
    }

    /** The current role. */
    public RoleName role() {
        return state.role.roleName();
    }

    /** The node that leads the current term; {@link HardState#NOBODY} if unknown. */
    public long leaderId() {
        return state.role.leaderId();
    }

    /** The member that leads the current term; null if unknown. */
    public Member leader() {
        return state.role.leader();
    }

    /** Whether this replica and another one are both known to announce all {@link Capabilities} in {@code wanted}. */
    public boolean bothHave(Member other, int wanted) {
        return state.bothHave(other, wanted);
    }

    /** Whether a message of another replica has arrived since this one has started. */
    public boolean hasHeardFrom(Member other) {
        return state.hasHeardFrom(other);
    }

    /** The last index known to be committed. */
    public long commitIndex() {
        return state.commitIndex;
    }

    /** The last entry of the log, durable or not. */
    public EntryId lastEntry() {
        return state.log.last();
    }

    /** The last compacted entry, right before the log's first; {@link EntryId#ZERO} if nothing has been compacted. */
    public EntryId baseEntry() {
        return state.log.base();
    }

    /** The newest snapshot, which covers the compacted part of the log; null if there is none. */
    public SnapshotMeta snapshot() {
        return state.snapshot;
    }

    /** The term of an entry from {@link #baseEntry} to the last, both inclusive. */
    public long termAt(long index) {
        return state.log.termAt(index);
    }

    /** The payload size in bytes of an entry after {@link #baseEntry}, up to the last (inclusive). */
    public int bytesAt(long index) {
        return (int) state.log.bytesBetween(index - 1, index);
    }

    /** The last index known to be durable on this replica's disk. */
    public long durableIndex() {
        return state.durability.durableIndex();
    }

    /** The configuration in force. */
    public Configuration configuration() {
        return state.configuration();
    }

    /** The index of the entry that holds the configuration in force; 0 for the initial one. */
    public long configurationIndex() {
        return state.configurations.activeIndex();
    }

    /**
     * The configuration that was in force when {@code index}, which must be at least the base's, was the last entry.
     */
    public Configuration configurationAt(long index) {
        return state.configurations.at(index);
    }

    /** The index of the entry that holds {@link #configurationAt}; 0 for the initial one. */
    public long configurationIndexAt(long index) {
        return state.configurations.indexAt(index);
    }

    /** Whether this replica leads and may answer reads immediately, by a lease; false if leases are disabled. */
    public boolean holdsLease() {
        return state.role instanceof Leader leader && commitment.holdsLease(leader);
    }

    /** How long a leader should wait for a quorum's replies, in nanoseconds: more in a slow cluster. */
    public long quorumTimeoutNanos() {
        return state.limits().electionTimeoutMaxNanos() + state.quorumAllowanceNanos();
    }

    /** How long a sync of another member may take, judged by this replica's last one, in nanoseconds; 0 if fast. */
    public long syncAllowanceNanos() {
        return state.syncAllowanceNanos();
    }

    /** How long a change to this configuration should wait for its roll call, in nanoseconds. */
    public long rollCallTimeoutNanos(Configuration target) {
        return Math.max(quorumTimeoutNanos(), membership.slowAnswersNanos(target));
    }

    /** The status of the replica as of the last event. */
    public Status status() {
        return Status.of(state);
    }

    /** Whether the core has halted; see {@link HaltCode} for the possible reasons. */
    public boolean isHalted() {
        return state.halted;
    }

    /**
     * The entire state in canonical form: equal states have equal bytes.
     *
     * @throws IllegalStateException if effects are pending
     */
    public byte[] encode() {
        return CoreCodec.encode(state);
    }

    /**
     * Restores a core from its encoded state. It behaves exactly as the encoded one would.
     *
     * @throws IllegalArgumentException if {@code bytes} is not an encoded state
     */
    public static RaftCore decode(CoreOptions options, byte[] bytes) {
        return new RaftCore(CoreCodec.decode(options, bytes));
    }

    /** An independent copy. */
    public RaftCore fork() {
        return decode(state.options, encode());
    }

    /** Adds the entire state to a digest. Equal states add the same. */
    public void digestTo(Digest digest) {
        digest.add(encode());
    }

    boolean refusesEvents(long nowNanos) {
        if (nowNanos < state.nowNanos) {
            state.halt(HaltCode.CONTRACT_BROKEN, "time went back from " + state.nowNanos + " to " + nowNanos + " ns");
        }
        state.nowNanos = nowNanos;
        return state.halted;
    }

    /** Advances commitIndex if the event has made that possible, and checks the invariants. */
    void finish() {
        if (state.role instanceof Leader leader && commitment.advance(leader)) {
            membership.onCommit(leader);
        }
        Invariants.check(state);
    }
}
