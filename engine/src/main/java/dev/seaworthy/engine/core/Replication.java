package dev.seaworthy.engine.core;

import dev.seaworthy.engine.core.probe.ReplicaProbe;

/**
 * AppendEntries on both sides (§5.3): the leader replicates its log, and followers replace what conflicts with it.
 *
 * <p>A follower whose disk has lost acknowledged entries answers as a new incarnation. The leader then disregards
 * everything that the follower acknowledged before, and notifies it that it has recovered once it again holds
 * everything that the leader's log held at that time.
 */
final class Replication {
    private final CoreState state;
    private final Transitions transitions;
    private final Commitment commitment;
    private final Snapshots snapshots;
    private final Transfers transfers;

    Replication(
            CoreState state, Transitions transitions, Commitment commitment, Snapshots snapshots, Transfers transfers) {
        this.state = state;
        this.transitions = transitions;
        this.commitment = commitment;
        this.snapshots = snapshots;
        this.transfers = transfers;
    }

    /**
     * §8: appends the new leader's first entry, without which it could not commit entries of earlier terms (§5.4.2).
     * The first entry of a new cluster holds the initial configuration, so that members that join later find it in the
     * log.
     */
    void openTerm() {
        if (state.configurations.activeIndex() == 0) {
            appendConfiguration((Leader) state.role, state.configuration());
        } else {
            appendOwn(EntryKind.NOOP, null, 0);
        }
    }

    /** §6: appends a configuration, which is in force from then on. Returns its index. */
    long appendConfiguration(Leader leader, Configuration configuration) {
        long index = appendOwn(EntryKind.CONFIGURATION, configuration, configuration.encodedBytes());
        activateConfiguration(index, configuration);
        for (Member member : configuration.members()) {
            if (!member.equals(state.self()) && leader.progressOf(member) == null) {
                leader.peers().add(new Progress(member, state.log.lastIndex() + 1, state.nowNanos));
            }
        }
        return index;
    }

    /** Appends a client's command with a payload of {@code bytes} bytes, or refuses it. */
    Admission propose(int bytes) {
        if (!(state.role instanceof Leader leader)) {
            return new Admission(0, Reason.NOT_LEADER);
        }
        if (state.entryRefusal() != null) {
            return new Admission(0, state.entryRefusal());
        }
        if (leader.transfer() != null) {
            return new Admission(0, Reason.TRANSFERRING);
        }
        if (bytes > state.limits().entryBytesMax()) {
            state.probes.hit(ReplicaProbe.ENTRY_TOO_LARGE);
            return new Admission(0, Reason.PAYLOAD_TOO_LARGE);
        }
        long uncommitted = state.log.bytesBetween(state.commitIndex, state.log.lastIndex());
        if (uncommitted > 0 && uncommitted + bytes > state.limits().uncommittedBytesMax()) {
            state.probes.hit(ReplicaProbe.UNCOMMITTED_BYTES_EXCEEDED);
            return new Admission(0, Reason.TOO_MANY_UNCOMMITTED_BYTES);
        }
        long ioSeq = append(bytes);
        long index = state.log.lastIndex();
        state.effects.add(new Effect.AppendLog(index, index, state.term(), ioSeq));
        return new Admission(index, null);
    }

    /**
     * Sends each member the entries that it lacks, as far as flow control allows, and sends something to every member
     * if a heartbeat or a round of reads is due.
     */
    void flush(Leader leader) {
        boolean heartbeat = state.nowNanos >= leader.heartbeatDeadlineNanos;
        if (heartbeat) {
            leader.heartbeatDeadlineNanos = state.nowNanos + state.limits().heartbeatNanos();
            if (state.options.leaseClock() != null || isSomeoneToLearnOfRecovery(leader)) {
                leader.reads().numberRound();
            }
        }
        boolean toAll = heartbeat || leader.reads().isRoundDue();
        if (toAll) {
            leader.reads().roundLeaves(state.nowNanos);
        }
        boolean commitDue = state.nowNanos >= leader.commitDeadlineNanos;
        boolean needsNotification = false;
        for (int i = 0; i < leader.peers().size(); i++) {
            Progress peer = leader.peers().get(i);
            if (heartbeat) {
                peer.retry();
                snapshots.renewIfSilent(peer);
            }
            flushTo(leader, peer, toAll, commitDue);
            needsNotification |= peer.commitIndexSent() < state.commitIndex;
        }
        if (commitDue || !needsNotification) {
            leader.commitDeadlineNanos = Long.MAX_VALUE;
        }
        if (heartbeat && state.isConfigurationCommitted()) {
            // Removed members have been sent the commit of their removal, at least once.
            leader.peers().removeIf(peer -> !state.configuration().contains(peer.member()));
        }
        commitment.confirmReads(leader);
    }

    /** See {@link SnapshotEvents#onSnapshotNeeded}. */
    long withholdEntries(Member learner) {
        if (!(state.role instanceof Leader leader)
                || !state.configuration().learners().contains(learner)
                // A leader that is being demoted is a learner, too. Its successor will correct it.
                || learner.equals(state.self())
                || state.entryRefusal() != null
                || leader.transfer() != null) {
            return 0;
        }
        long index = appendOwn(EntryKind.NOOP, null, 0);
        leader.progressOf(learner).awaitSnapshot(index);
        return index;
    }

    private static boolean isSomeoneToLearnOfRecovery(Leader leader) {
        boolean someone = false;
        for (int i = 0; i < leader.peers().size(); i++) {
            someone |= leader.peers().get(i).isToLearnOfRecovery();
        }
        return someone;
    }

    /** Sends every member the new commitIndex immediately. */
    void sendCommit(Leader leader) {
        for (int i = 0; i < leader.peers().size(); i++) {
            sendHeartbeat(leader, leader.peers().get(i));
        }
    }

    private void flushTo(Leader leader, Progress peer, boolean toAll, boolean commitDue) {
        if (peer.awaitsSnapshot()
                ? state.snapshot != null && state.snapshot.last().index() >= peer.nextIndex()
                : peer.nextIndex() <= state.log.base().index() && !peer.isInstalling()) {
            snapshots.begin(peer);
        }
        if (peer.maySendChunk()) {
            snapshots.sendChunk(peer);
        }
        boolean reachable =
                peer.nextIndex() > state.log.base().index() && !peer.isInstalling() && !peer.awaitsSnapshot();
        boolean sent = false;
        while (reachable && peer.nextIndex() <= state.log.lastIndex() && peer.maySend(state.limits())) {
            sendFrom(leader, peer, lastToSend(peer.nextIndex()));
            sent = true;
        }
        if (toAll && !sent && reachable) {
            sendFrom(leader, peer, peer.nextIndex() - 1);
        } else if (toAll) {
            sendHeartbeat(leader, peer);
        } else if (commitDue && reachable && peer.commitIndexSent() < state.commitIndex) {
            sendFrom(leader, peer, peer.nextIndex() - 1);
        }
    }

    void onAppendEntries(Message.AppendEntries message) {
        if (transitions.isSecondLeader(message.from())) {
            SplitBrainDetector.secondLeader(state, message);
            return;
        }
        transitions.leaderContact(message.from());
        state.askedReads.onLeaderHeard(state.nowNanos);
        if (state.hardState.recovering() && message.recovered() == state.hardState.incarnation()) {
            state.probes.hit(ReplicaProbe.LOST_ENTRIES_RECOVERED);
            transitions.finishRecovery();
        }
        EntryId prev = message.prev();
        if (!isSound(message)) {
            state.ignore(message, Reason.IMPOSSIBLE_INDEX);
            return;
        }
        if (SplitBrainDetector.isContradicted(state, prev)) {
            SplitBrainDetector.otherEntry(state, message, prev.index());
            return;
        }
        if (!state.log.contains(prev)) {
            refuse(message);
            return;
        }
        Entries entries = message.entries();
        if (contradictsBase(prev.index(), entries)) {
            SplitBrainDetector.otherEntry(state, message, state.log.base().index());
            return;
        }
        int news = firstNewOffset(prev.index(), entries);
        if (news < entries.count()) {
            long from = prev.index() + 1 + news;
            if (from <= state.commitIndex) {
                SplitBrainDetector.otherEntry(state, message, from);
                return;
            }
            if (state.entryRefusal() != null) {
                // Treated like a lost message: the leader sends the entries again, and replies to its heartbeats show
                // that this node is alive.
                state.ignore(message, state.entryRefusal());
                return;
            }
            if (from <= state.log.lastIndex()) {
                state.probes.hit(ReplicaProbe.LOG_TRUNCATED);
                truncateFrom(from, message.term());
            }
            appendNewEntries(from, entries, news, message.term());
        }
        long lastNew = prev.index() + entries.count();
        // Figure 2, AppendEntries 5: commits only entries that this message has proved equal, not whatever else the log
        // holds.
        commitment.followTo(Math.min(message.leaderCommit(), lastNew));
        acknowledge(message, lastNew);
    }

    void onAppendEntriesReply(Message.AppendEntriesReply message) {
        Leader leader = state.role instanceof Leader own ? own : null;
        Progress peer = sender(message, leader, message.incarnation());
        if (peer == null) {
            return;
        }
        if (message.index() > state.log.lastIndex()
                || message.readSequence() > leader.reads().lastSequence()) {
            state.ignore(message, Reason.IMPOSSIBLE_INDEX);
            return;
        }
        peer.checkForRollback(message);
        peer.onReply(state.nowNanos, message.readSequence(), leader.reads().leftNanos(message.readSequence()));
        if (message.success()) {
            peer.onMatched(message.index());
            onProgress(leader, peer);
        } else if (message.index() <= peer.matchIndex()
                || peer.isInstalling()
                || peer.awaitsSnapshot()
                || peer.isProbing() && message.index() != peer.nextIndex() - 1) {
            state.ignore(message, Reason.STALE_REPLY);
        } else {
            // §5.3, refined: the follower's hint and the leader's own log together skip whole terms instead of single
            // entries.
            long common = state.log.lastNotAfter(
                    Math.min(message.hint().index(), message.index() - 1),
                    message.hint().term());
            peer.backUpTo(common + 1);
        }
        commitment.confirmReads(leader);
    }

    void onInstallSnapshotReply(Message.InstallSnapshotReply message) {
        Leader leader = state.role instanceof Leader own ? own : null;
        Progress peer = sender(message, leader, message.incarnation());
        if (peer != null) {
            peer.onReply(state.nowNanos, 0, Long.MIN_VALUE);
            snapshots.onInstallSnapshotReply(message, peer);
            onProgress(leader, peer);
        }
    }

    /** The progress of a reply's sender, updated to its current incarnation; null if the reply has been ignored. */
    private Progress sender(Message message, Leader leader, long incarnation) {
        Progress peer = leader == null ? null : leader.progressOf(message.from());
        if (peer == null) {
            state.ignore(message, leader == null ? Reason.UNEXPECTED_IN_ROLE : Reason.UNKNOWN_SENDER);
            return null;
        }
        if (peer.isOfEarlierIncarnation(incarnation)) {
            state.probes.hit(ReplicaProbe.REPLY_FROM_BEFORE_LOSS);
            state.ignore(message, Reason.EARLIER_INCARNATION);
            return null;
        }
        peer.measureLatency(state.nowNanos, state.limits());
        peer.speaksAs(incarnation, state.log.lastIndex());
        return peer;
    }

    private void onProgress(Leader leader, Progress peer) {
        peer.recordRecoveryNotice(leader.reads().lastSequence());
        peer.measureCatchUp(
                state.log.lastIndex(), state.nowNanos, state.limits().electionTimeoutMinNanos());
        if (state.isSlow(leader.commitLatency.lastNanos())) {
            peer.measureCommitLag(state.commitIndex, state.nowNanos);
        }
        transfers.onProgress(leader, peer);
    }

    /**
     * Refuses a message of a deposed leader, so that it learns of the newer term. The reply repeats nothing from the
     * message: its sender may lead the newer term by the time the reply arrives, and would take the numbers of its
     * earlier term for those of the new one.
     */
    void refuseStale(Message.AppendEntries message) {
        state.send(new Message.AppendEntriesReply(
                state.self(), message.from(), state.term(), false, 0, EntryId.ZERO, 0, state.hardState.incarnation()));
    }

    private void refuse(Message.AppendEntries message) {
        EntryId prev = message.prev();
        long common = state.log.lastNotAfter(prev.index(), prev.term());
        EntryId hint = common < state.log.base().index() ? EntryId.ZERO : new EntryId(state.log.termAt(common), common);
        state.send(new Message.AppendEntriesReply(
                state.self(),
                message.from(),
                state.term(),
                false,
                prev.index(),
                hint,
                message.readSequence(),
                state.hardState.incarnation()));
    }

    private void acknowledge(Message.AppendEntries message, long lastNew) {
        Durability durability = state.durability;
        // A heartbeat is answered immediately, and acknowledges only what is already durable: a slow disk must not look
        // like a dead node.
        boolean heartbeat = message.entries().count() == 0;
        long index = heartbeat ? Math.min(lastNew, durability.durableIndex()) : lastNew;
        state.sendWhenDurable(
                new Message.AppendEntriesReply(
                        state.self(),
                        message.from(),
                        state.term(),
                        true,
                        index,
                        EntryId.ZERO,
                        message.readSequence(),
                        state.hardState.incarnation()),
                index);
    }

    private long appendOwn(EntryKind kind, Configuration configuration, int bytes) {
        long ioSeq = append(bytes);
        long index = state.log.lastIndex();
        state.effects.add(new Effect.AppendOwn(index, kind, configuration, ioSeq));
        return index;
    }

    /** Appends an entry in this leader's term. Returns the write that makes it durable. */
    private long append(int bytes) {
        state.log.append(state.term(), bytes);
        ((Leader) state.role).commitLatency.onStarted(state.log.lastIndex(), state.nowNanos);
        return state.durability.issueAppend(state.log.lastIndex(), state.nowNanos);
    }

    private void activateConfiguration(long index, Configuration configuration) {
        state.configurations.append(index, configuration);
        state.effects.add(new Effect.ActivateConfiguration(index, configuration));
    }

    /** Whether the terms of the entries never decrease and never exceed the leader's. */
    private boolean isSound(Message.AppendEntries message) {
        long term = message.prev().term();
        for (int i = 0; i < message.entries().count(); i++) {
            if (message.entries().term(i) < term) {
                return false;
            }
            term = message.entries().term(i);
        }
        return term <= message.term();
    }

    /** Whether the message has another entry in the base's place. Entries below the base cannot be compared. */
    private boolean contradictsBase(long prevIndex, Entries entries) {
        EntryId base = state.log.base();
        long offset = base.index() - prevIndex - 1;
        return offset >= 0 && offset < entries.count() && entries.term((int) offset) != base.term();
    }

    /**
     * The offset of the first entry that the log lacks or that conflicts with it; the number of entries if there is
     * none. §5.3: the entries before it are left alone.
     */
    private int firstNewOffset(long prevIndex, Entries entries) {
        int offset =
                (int) Math.max(0, Math.min(entries.count(), state.log.base().index() - prevIndex));
        while (offset < entries.count()
                && prevIndex + 1 + offset <= state.log.lastIndex()
                && state.log.termAt(prevIndex + 1 + offset) == entries.term(offset)) {
            offset++;
        }
        return offset;
    }

    private void truncateFrom(long index, long leaderTerm) {
        state.log.truncateFrom(index);
        long ioSeq = state.durability.issueTruncate(index, state.nowNanos);
        state.effects.add(new Effect.TruncateLog(index, leaderTerm, ioSeq));
        if (state.configurations.truncateFrom(index)) {
            state.effects.add(
                    new Effect.ActivateConfiguration(state.configurations.activeIndex(), state.configuration()));
        }
    }

    private void appendNewEntries(long from, Entries entries, int news, long leaderTerm) {
        assert from == state.log.lastIndex() + 1 : "entry " + from + " follows " + state.log.lastIndex();
        for (int offset = news; offset < entries.count(); offset++) {
            state.log.append(entries.term(offset), entries.bytes(offset));
            if (entries.kind(offset) == EntryKind.CONFIGURATION) {
                activateConfiguration(state.log.lastIndex(), entries.configuration(offset));
            }
        }
        long last = state.log.lastIndex();
        long ioSeq = state.durability.issueAppend(last, state.nowNanos);
        state.effects.add(new Effect.AppendLog(from, last, leaderTerm, ioSeq));
    }

    private long lastToSend(long first) {
        Limits limits = state.limits();
        long last = first;
        long end = Math.min(state.log.lastIndex(), first + limits.appendEntriesMax() - 1);
        while (last < end && state.log.bytesBetween(first - 1, last + 1) <= limits.appendBytesMax()) {
            last++;
        }
        return last;
    }

    /**
     * Sends an empty message that follows the last entry on which the logs are known to agree. Messages with entries
     * are answered only once the entries are durable; a heartbeat sent beside them keeps a slow disk from looking like
     * a dead node and from delaying reads.
     */
    private void sendHeartbeat(Leader leader, Progress peer) {
        long agreed = peer.matchIndex() < state.log.base().index() ? 0 : peer.matchIndex();
        send(leader, peer, agreed, agreed);
    }

    private void sendFrom(Leader leader, Progress peer, long last) {
        long prevIndex = peer.nextIndex() - 1;
        send(leader, peer, prevIndex, last);
        peer.onSent(last, last > prevIndex ? state.log.bytesBetween(prevIndex, last) : 0);
    }

    private void send(Leader leader, Progress peer, long prevIndex, long last) {
        EntryId prev = prevIndex == 0 ? EntryId.ZERO : new EntryId(state.log.termAt(prevIndex), prevIndex);
        // Thesis §6.4: the message carries the newest read at the time it is sent, so that a read is confirmed only by
        // replies to messages sent after it was accepted.
        Message.AppendEntries header = new Message.AppendEntries(
                state.self(),
                peer.member(),
                state.term(),
                prev,
                state.commitIndex,
                leader.reads().lastSequence(),
                peer.recovered(),
                Entries.NONE);
        peer.commitIndexSent(state.commitIndex);
        state.effects.add(new Effect.SendEntries(header, last));
    }
}
