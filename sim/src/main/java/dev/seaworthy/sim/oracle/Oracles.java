package dev.seaworthy.sim.oracle;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.oracle.ghost.DurableView;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.QuorumConfiguration;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.List;

/**
 * The entry point to all safety oracles of one run. The simulation reports every event to it, in the order in which
 * they happen; after the first violation it ignores them.
 *
 * <p>The caller must report an effect before carrying it out, and the entries of an {@link Effect.AppendLog} or
 * {@link Effect.AppendOwn} before the effects that follow it; a {@link Effect.ChangeRole} before the entries that the
 * new leader appends; and the loss of a disk or its data before it happens.
 *
 * <p>Machines are numbered from 1, including those in no configuration. Not thread safe.
 */
public final class Oracles {
    final IdentityOracle identities;
    final VoteOracle votes;
    final ElectionOracle elections;
    final LogOracle log;
    final ClusterTimeOracle time;
    final CommitOracle commits;
    final DataLossTracker losses;
    final RecoveryOracle recoveries;
    final QuorumOracle quorums;
    final PersistBeforeSendOracle promises;
    final ApplyOracle applications;
    final SnapshotOracle snapshots;
    final ReadOracle reads;
    final SessionOracle sessions;
    final MembershipOracle memberships;
    final PromotionOracle promotions;
    final TransferOracle transfers;
    final VoteDenialOracle denials;

    private final GhostState ghost;
    private final EffectMonitor effects;

    /**
     * Creates the oracles of a cluster whose machines have not started yet.
     *
     * @param initial the configuration with which the first members begin
     * @param electionTimeoutMaxNanos the longest election timeout of the replicas
     */
    public Oracles(DurableView disks, Configuration initial, long electionTimeoutMaxNanos, ViolationSink sink) {
        ghost = new GhostState(disks, initial, sink);
        identities = new IdentityOracle(ghost);
        votes = new VoteOracle(ghost);
        elections = new ElectionOracle(ghost, votes);
        log = new LogOracle(ghost, elections);
        time = new ClusterTimeOracle(ghost);
        commits = new CommitOracle(ghost, elections);
        losses = new DataLossTracker(ghost);
        recoveries = new RecoveryOracle(ghost, elections, commits, losses);
        quorums = new QuorumOracle(ghost, elections, commits, losses, recoveries);
        promises = new PersistBeforeSendOracle(ghost, elections, log, commits);
        applications = new ApplyOracle(ghost, commits);
        snapshots = new SnapshotOracle(ghost, commits, applications);
        reads = new ReadOracle(ghost, elections, commits, applications);
        sessions = new SessionOracle(ghost);
        memberships = new MembershipOracle(ghost, elections, commits);
        promotions = new PromotionOracle(ghost, commits, losses, electionTimeoutMaxNanos);
        transfers = new TransferOracle(ghost, elections, losses, recoveries);
        denials = new VoteDenialOracle(ghost);
        effects = new EffectMonitor(ghost, this);
    }

    /**
     * The machine's process starts, for the first time or again, with what it found on its disk. Called before the
     * replica is created.
     */
    public void onStarted(int node, Restored restored) {
        if (!ghost.reported()) {
            identities.started(node);
            ghost.hardState(node, restored.hardState());
            elections.started(node, restored.hardState().term());
            log.started(node, restored);
            votes.durable(node, restored.hardState());
            promises.started(node);
            commits.started(node, restored.start());
            snapshots.started(node, restored.start());
            applications.started(node);
            recoveries.started(node, restored.hardState());
            quorums.started(node);
            memberships.crashed(node);
            transfers.onTransferEnded(node);
        }
    }

    /** A restore has committed these entries, and the only voter is about to start with the state that they give. */
    public void onInherited(int node, List<LogEntry> log, StateDigest state) {
        int id = EntryTree.NONE;
        for (LogEntry entry : log) {
            id = ghost.tree().add(entry, id);
            commits.commit(node, (int) entry.index(), id);
        }
        ghost.tree().configure(id, committedConfiguration());
        applications.compare(node, ghost.tree().entry(id), null, state.high(), state.low());
    }

    /**
     * A recovery has replaced the log of a stopped node by a snapshot with other members, and this state. Its former
     * log is committed from now on. What only the lost members had is forgotten, and they must no longer be reported.
     *
     * @param last the end of the former log
     */
    public void onRecovered(int node, EntryId last, SnapshotMeta snapshot, StateDigest state) {
        EntryTree tree = ghost.tree();
        EntryId start = snapshot.last();
        LogEntry entry = new LogEntry(start.index(), start.term(), EntryKind.NOOP, snapshot.timeNanos(), new byte[0]);
        tree.forgetFrom(start.term());
        elections.forgetFrom(start.term());
        int id = tree.add(entry, tree.find(last.index(), last.term()));
        long replacedIndex = commits.replaceBy(node, id);
        applications.forgetFrom(replacedIndex);
        snapshots.forgetFrom(replacedIndex);
        applications.compare(node, entry, null, state.high(), state.low());
        // Until the next leader commits, only this node has the log.
        tree.configure(id, Configuration.ofVoters(List.of(ghost.disks().member(node))));
        quorums.recovered(tree.electorate(id));
        tree.configure(id, snapshot.configuration());
    }

    /** The machine's process has ended. */
    public void onCrashed(int node) {
        if (!ghost.reported()) {
            elections.crashed(node);
            memberships.crashed(node);
            transfers.onTransferEnded(node);
        }
    }

    /**
     * The machine, which is down, is about to lose its disk permanently and to get an empty one.
     *
     * @param fresh the member that the machine is from then on
     */
    public void onWiped(int node, Member fresh) {
        if (!ghost.reported()) {
            losses.wiped(node);
            identities.wiped(node, fresh);
            votes.wiped(node);
            quorums.wiped(node);
            recoveries.wiped(node);
            snapshots.wiped(node);
        }
    }

    /**
     * The disk of the machine, which is down, is about to lose its entries from this index (inclusive) on, some of
     * which it may have acknowledged. The next start must detect that.
     */
    public void onLost(int node, long fromIndex) {
        if (!ghost.reported()) {
            losses.lost(node, fromIndex);
            recoveries.lost(node);
        }
    }

    /**
     * The disk of the machine, which is down, is about to be damaged in a way that may cost it any of its entries and
     * its snapshot. The caller checks that the next start detects a loss.
     */
    public void onDamaged(int node) {
        if (!ghost.reported()) {
            losses.damaged(node);
        }
    }

    /**
     * Whether nothing depends on the machine's votes and entries: it has lost none, the members have never changed, and
     * all others hold its whole log, and are in the term of a leader.
     */
    public boolean toleratesRollback(int node) {
        long last = ghost.logs().last(node);
        long term = ghost.hardState(node).term();
        return leader() != 0
                && !isRecovering(node)
                && elections.term(leader()) == term
                && ghost.electorate(leader()).index() <= 1
                && last <= committedIndex()
                && committedConfiguration().members().stream()
                        .mapToInt(it -> (int) it.nodeId())
                        .allMatch(it -> ghost.disks().hardState(it).term() == term
                                && ghost.holds(it, last, ghost.lastEntry(node).term()));
    }

    /** The whole disk of the machine, which is down, is about to go back to an earlier state. */
    public void onRollback(int node) {
        onDamaged(node);
        votes.rolledBack(node);
        recoveries.rolledBack(node);
    }

    /** A replica saves this state on a disk whose rollback was proved. It may be younger than that rollback. */
    public void onSavedAfterRollback(int node, HardState state) {
        if (state.incarnation() > ghost.hardState(node).incarnation()) {
            recoveries.mayRecover(node);
        }
    }

    /** Whether the machine may yet learn that its disk was rolled back, and then stop voting. */
    public boolean wasRolledBack(int node) {
        return recoveries.wasRolledBack(node);
    }

    /** The node's core emitted an effect, which is about to be carried out. */
    public void onEffect(int node, Effect effect) {
        if (!ghost.reported()) {
            effects.inspect(node, effect);
        }
    }

    /** An entry was added to the node's in-memory log. */
    public void onAppended(int node, LogEntry entry) {
        if (!ghost.reported()) {
            if (entry.index() <= ghost.logs().last(node)) {
                truncated(node, entry.index());
            }
            boolean leads = elections.leadingTerm(node) != 0;
            QuorumConfiguration before = ghost.electorate(node);
            log.appended(node, entry);
            memberships.appended(node, entry);
            if (leads && !ghost.reported()) {
                QuorumConfiguration after = ghost.electorate(node);
                if (entry.kind() == EntryKind.CONFIGURATION) {
                    memberships.changed(node, before, after);
                }
                memberships.tookIn(node, entry);
                transfers.appended(node, entry, before);
            }
        }
    }

    /** The node, which leads, appended an entry when its own clock showed {@code localNanos}. */
    public void onLed(int node, LogEntry entry, long localNanos) {
        if (!ghost.reported()) {
            time.onLeaderAppend(node, entry, localNanos);
            promotions.onLeaderAppend(node, entry, localNanos);
        }
    }

    /** The leader of a term committed up to an index when its own clock showed {@code localNanos}. */
    public void onLeaderCommit(long term, long index, long localNanos) {
        promotions.onLeaderCommit(term, index, localNanos);
    }

    /** The node sends a message. */
    public void onSent(int node, Message message) {
        if (!ghost.reported()) {
            identities.onSend(node, message);
            new MessageMonitor(ghost, this, node).handle(message);
        }
    }

    /** A message arrived at the node, which is about to handle it. */
    public void onReceived(int node, Message message) {
        if (!ghost.reported()) {
            recoveries.received(node, message);
            denials.received(node, message);
        }
    }

    /**
     * The node applied a committed entry.
     *
     * @param result the state machine's answer; null if the entry is not a command
     * @param digestHigh upper half of the digest of the state after it
     * @param digestLow lower half of that digest
     * @return whether it is the first application of this index on any node
     */
    public boolean onApplied(int node, LogEntry entry, byte[] result, long digestHigh, long digestLow) {
        return !ghost.reported() && applications.applied(node, entry, result, digestHigh, digestLow);
    }

    /**
     * The entry at this index, applied for the first time, executed this command of a session. Not called for entries
     * that repeat a command.
     */
    public void onExecuted(long index, long clientId, long sequence) {
        if (!ghost.reported()) {
            sessions.executed(index, clientId, sequence);
        }
    }

    /** Reports the size of the node's session table. Called after an entry was applied or a snapshot restored. */
    public void onSessions(int node, int count, long resultBytes, SessionLimits limits) {
        if (!ghost.reported()) {
            sessions.onTableSize(node, count, resultBytes, limits);
        }
    }

    /** A write of the node became durable. */
    public void onDurable(int node) {
        if (!ghost.reported()) {
            votes.durable(node, ghost.disks().hardState(node));
            quorums.durable(node);
            snapshots.durable(node);
        }
    }

    /** A snapshot that the node took itself is durable. */
    public void onSnapshotSaved(int node, SnapshotMeta snapshot) {
        if (!ghost.reported()) {
            snapshots.saved(node, snapshot);
        }
    }

    /**
     * The node has received all of a snapshot.
     *
     * @param sound whether its bytes are correct and durable
     */
    public void onSnapshotReceived(int node, SnapshotMeta snapshot, boolean sound) {
        if (!ghost.reported()) {
            snapshots.received(node, snapshot, sound);
        }
    }

    /**
     * The node's state machine was restored from a snapshot, at a start or by an install. Called before anything else
     * is applied.
     *
     * @param digestHigh upper half of the digest of the restored state
     * @param digestLow lower half of that digest
     */
    public void onRestored(int node, SnapshotMeta snapshot, long digestHigh, long digestLow) {
        if (!ghost.reported()) {
            applications.restored(node, snapshot, digestHigh, digestLow);
        }
    }

    /**
     * A client requests a linearizable read, for the first time or again. Clients and their operations are numbered
     * upwards from 0.
     */
    public void readInvoked(int client, long operation) {
        reads.invoked(client, operation);
    }

    /** The node answers a linearizable read from a state that has applied the log up to {@code appliedIndex}. */
    public void readServed(int node, int client, long operation, long appliedIndex) {
        readServed(node, client, operation, appliedIndex, false);
    }

    /** The same, where a database may have answered, which can be behind its replica or ahead of it. */
    public void readServed(int node, int client, long operation, long appliedIndex, boolean byDatabase) {
        if (!ghost.reported()) {
            reads.served(node, client, operation, appliedIndex, byDatabase);
        }
    }

    /** The database of the node answers a local read. */
    public void localReadServedByDatabase(int node, long minIndex, long appliedIndex) {
        if (!ghost.reported()) {
            reads.servedLocally(node, minIndex, appliedIndex, true);
        }
    }

    /**
     * The node answers a local read, which requires only that {@code minIndex} is applied.
     *
     * @param appliedIndex the index of the last entry that its state machine has applied
     * @param digestHigh upper half of the digest of the state machine when it answered
     * @param digestLow lower half of that digest
     */
    public void localReadServed(int node, long minIndex, long appliedIndex, long digestHigh, long digestLow) {
        if (!ghost.reported()) {
            reads.servedLocally(node, minIndex, appliedIndex, false);
            applications.shown(node, appliedIndex, digestHigh, digestLow);
        }
    }

    /** A client is notified that the entry of this index and term is committed. */
    public void acknowledged(long index, long term) {
        if (!ghost.reported()) {
            quorums.acknowledged(index, term);
        }
    }

    /** The node's replica is asked for a membership change. */
    public void membershipAsked(int node, MembershipChange change) {
        if (!ghost.reported()) {
            memberships.asked(node, change);
        }
    }

    /** The node's replica reports the outcome of a membership change. */
    public void membershipAnswered(int node, MembershipChange change, ProposalOutcome outcome) {
        if (!ghost.reported()) {
            memberships.answered(node, change, outcome);
        }
    }

    /** The highest index any replica has committed. */
    public long committedIndex() {
        return commits.last();
    }

    /** The entry at an index from 1 to {@link #committedIndex}. */
    public LogEntry committedEntry(long index) {
        return ghost.tree().entry(commits.at(index));
    }

    /** The newest committed configuration; the initial one if there is none yet. */
    public Configuration committedConfiguration() {
        return committedElectorate().configuration();
    }

    /** The configuration in force at a committed index. */
    public Configuration configurationAt(long index) {
        return ghost.tree().electorate(commits.at(index)).configuration();
    }

    /** The index of the entry that holds the newest committed configuration; 0 if none does. */
    public long committedConfigurationIndex() {
        return committedElectorate().index();
    }

    /** Whether the machine, with its current disk, is in any part of the newest committed configuration. */
    public boolean isMember(int node) {
        return committedConfiguration().contains(ghost.disks().member(node));
    }

    /** Whether the machine has not yet recovered what its disk lost. */
    public boolean isRecovering(int node) {
        return recoveries.isRecovering(node);
    }

    /** How many entries the node's in-memory log has. */
    public long logEntries(int node) {
        return ghost.logs().last(node) - ghost.logs().base(node);
    }

    public GhostState ghost() {
        return ghost;
    }

    /** How many elections were won. */
    public long elections() {
        return elections.elections();
    }

    /** The highest term that has had a leader. */
    public long newestLedTerm() {
        return elections.newestLedTerm();
    }

    /** The running leader of the newest term; 0 if there is none. */
    public int leader() {
        return elections.leader();
    }

    /** The node's in-memory log is about to lose its entries from this index (inclusive) on. */
    void truncated(int node, long fromIndex) {
        commits.truncated(node, fromIndex);
        promises.truncated(node, fromIndex);
        quorums.truncated(node, fromIndex);
    }

    private QuorumConfiguration committedElectorate() {
        return ghost.tree().electorate(commits.at(commits.last()));
    }
}
