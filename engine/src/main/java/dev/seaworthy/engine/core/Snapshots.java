package dev.seaworthy.engine.core;

import dev.seaworthy.engine.core.probe.ReplicaProbe;

/**
 * Snapshots (§7, thesis chapter 5): log compaction, and how a leader brings a member up to date whose next entry has
 * been compacted.
 *
 * <p>A snapshot is kept as long as the durable beginning of the log depends on it, or it is being sent to a member.
 */
final class Snapshots {
    /** A transfer continues where it was after an interruption of up to so many election timeouts. */
    private static final int SILENT_TIMEOUTS_MAX = 10;

    private final CoreState state;
    private final Transitions transitions;
    private final Commitment commitment;

    Snapshots(CoreState state, Transitions transitions, Commitment commitment) {
        this.state = state;
        this.transitions = transitions;
        this.commitment = commitment;
    }

    /** Compacts the log after the host has taken a snapshot and made it durable. */
    void onSaved(SnapshotMeta saved, long obsoleteIndex) {
        long index = saved.last().index();
        if (index > state.commitIndex) {
            state.halt(
                    HaltCode.CONTRACT_BROKEN,
                    "a snapshot of entry " + saved.last() + " was taken, but only " + state.commitIndex
                            + " is committed");
        } else if (index <= state.log.base().index()
                || state.snapshot != null && index <= state.snapshot.last().index()) {
            // A newer snapshot has been installed in the meantime.
            state.probes.hit(ReplicaProbe.OWN_SNAPSHOT_SUPERSEDED);
            drop(saved);
        } else if (state.log.termAt(index) != saved.last().term()) {
            state.halt(
                    HaltCode.CONTRACT_BROKEN,
                    "a snapshot is said to end with " + saved.last() + ", but that entry is of term "
                            + state.log.termAt(index));
        } else {
            compactTo(saved, obsoleteIndex);
        }
    }

    /** Starts sending a snapshot to a member that needs compacted entries, unless the member has never answered. */
    void begin(Progress peer) {
        if (state.hasHeardFrom(peer.member())) {
            peer.beginSnapshot(state.snapshot);
        }
    }

    /** Offers the newest snapshot instead, so that a member that is down does not keep an old one on this disk. */
    void renewIfSilent(Progress peer) {
        if (peer.isInstalling()
                && state.nowNanos - peer.contactNanos()
                        > SILENT_TIMEOUTS_MAX * state.limits().electionTimeoutMaxNanos()
                && !peer.snapshot().equals(state.snapshot)) {
            begin(peer);
        }
    }

    /** Sends the next chunk; after the last one, an empty chunk that asks whether the snapshot has been installed. */
    void sendChunk(Progress peer) {
        SnapshotMeta snapshot = peer.snapshot();
        long offset = peer.snapshotOffset();
        int bytes = (int) Math.min(state.limits().chunkBytesMax(), snapshot.bytes() - offset);
        Message.InstallSnapshot header =
                new Message.InstallSnapshot(state.self(), peer.member(), state.term(), snapshot, offset, Chunk.NONE);
        state.effects.add(new Effect.SendChunk(header, bytes));
        peer.sentChunk();
    }

    /** Handles a chunk of the leader's snapshot. */
    void onInstallSnapshot(Message.InstallSnapshot message) {
        if (transitions.isSecondLeader(message.from())) {
            SplitBrainDetector.secondLeader(state, message);
            return;
        }
        SnapshotMeta snapshot = message.snapshot();
        if (message.offset() + message.chunk().bytes() > snapshot.bytes()
                || snapshot.last().term() > message.term()) {
            state.ignore(message, Reason.IMPOSSIBLE_INDEX);
            return;
        }
        transitions.leaderContact(message.from());
        if (SplitBrainDetector.isContradicted(state, snapshot)) {
            SplitBrainDetector.otherSnapshot(state, message);
            return;
        }
        if (isHeld(snapshot)) {
            state.probes.hit(ReplicaProbe.OFFERED_SNAPSHOT_ALREADY_HELD);
            commitment.followTo(snapshot.last().index());
            replyInstalled(message.from(), snapshot);
            return;
        }
        if (state.disk.refusal() != null) {
            state.ignore(message, state.disk.refusal());
            return;
        }
        if (state.incoming == null || !state.incoming.snapshot().equals(snapshot)) {
            replaceIncoming(snapshot);
        }
        if (!state.incoming.snapshot().equals(snapshot)) {
            state.probes.hit(ReplicaProbe.SNAPSHOT_OFFERED_DURING_SYNC);
            reply(message.from(), snapshot, 0);
            return;
        }
        receive(message);
        reply(message.from(), snapshot, state.incoming.offset());
    }

    /** Installs a received snapshot that the host has verified and synced, or drops it if it is unsound. */
    void onReceived(SnapshotMeta received, boolean sound) {
        if (state.incoming == null || !state.incoming.snapshot().equals(received)) {
            state.halt(HaltCode.CONTRACT_BROKEN, "a snapshot of entry " + received.last() + " was never received");
            return;
        }
        state.incoming = null;
        if (!sound || state.role instanceof Leader || isHeld(received)) {
            // An unsound snapshot is sent again. If the snapshot is already held, AppendEntries was faster.
            state.probes.hit(ReplicaProbe.RECEIVED_SNAPSHOT_DROPPED);
            drop(received);
            return;
        }
        install(received);
        if (state.role.leader() != null) {
            replyInstalled(state.role.leader(), received);
        }
    }

    void onInstallSnapshotReply(Message.InstallSnapshotReply message, Progress peer) {
        if (!peer.isInstalling() || !peer.snapshot().last().equals(message.last())) {
            state.ignore(message, Reason.STALE_REPLY);
        } else if (message.offset() < 0 || message.offset() > peer.snapshot().bytes()) {
            state.ignore(message, Reason.IMPOSSIBLE_INDEX);
        } else if (message.installed()) {
            peer.onMatched(message.last().index());
        } else {
            peer.onSnapshotProgress(message.offset());
        }
    }

    /** Refuses a message of a deposed leader, so that it learns of the newer term. */
    void refuseStale(Message.InstallSnapshot message) {
        state.send(new Message.InstallSnapshotReply(
                state.self(), message.from(), state.term(), EntryId.ZERO, 0, false, state.hardState.incarnation()));
    }

    /** Drops the snapshots that are no longer needed. */
    void dropUnused() {
        IncomingSnapshot incoming = state.incoming;
        if (incoming != null && !incoming.finishing() && isHeld(incoming.snapshot())) {
            // AppendEntries was faster: the remaining chunks will not be sent.
            state.probes.hit(ReplicaProbe.PARTIAL_SNAPSHOT_SUPERSEDED);
            state.incoming = null;
            drop(incoming.snapshot());
        } else if (incoming != null && !incoming.finishing() && state.disk == DiskCondition.FULL) {
            // No more chunks are accepted, so those that have arrived would keep the disk full.
            state.incoming = null;
            drop(incoming.snapshot());
        }
        for (int i = 0; i < state.heldSnapshots.size(); i++) {
            RetainedSnapshot held = state.heldSnapshots.get(i);
            if (state.durability.isPersisted(held.afterIo()) && !isBeingSent(held.snapshot())) {
                state.heldSnapshots.remove(i--);
                drop(held.snapshot());
            }
        }
    }

    /**
     * Drops a snapshot unless it is still needed. Equal states produce equal snapshots, so a received snapshot that is
     * of no use may be the very one that this replica has taken itself and depends on.
     */
    private void drop(SnapshotMeta snapshot) {
        boolean needed = snapshot.equals(state.snapshot) || isBeingSent(snapshot);
        for (int i = 0; i < state.heldSnapshots.size(); i++) {
            needed |= state.heldSnapshots.get(i).snapshot().equals(snapshot);
        }
        if (!needed) {
            state.effects.add(new Effect.DropSnapshot(snapshot));
        }
    }

    private void compactTo(SnapshotMeta saved, long obsoleteIndex) {
        long last = saved.last().index();
        long keepFrom = Math.max(state.log.base().index(), last - state.limits().trailingEntries());
        keepFrom = Math.max(keepFrom, Math.min(obsoleteIndex, last));
        long bytesMax = state.options.internalLimits().trailingBytesMax();
        while (state.log.bytesBetween(keepFrom, last) > bytesMax) {
            state.probes.hit(ReplicaProbe.TRAILING_ENTRIES_TOO_LARGE);
            keepFrom++;
        }
        if (keepFrom > state.log.base().index()) {
            state.log.compactTo(keepFrom);
            state.configurations.compactTo(keepFrom);
        }
        long ioSeq = state.durability.issueCompact(state.nowNanos);
        standOn(saved, ioSeq);
        state.effects.add(new Effect.CompactLog(saved, state.log.base(), ioSeq));
    }

    private void install(SnapshotMeta received) {
        // §7: the log either conflicts with the snapshot or ends before it, so none of its entries can be kept.
        state.log.reset(received.last());
        state.configurations.reset(received.configurationIndex(), received.configuration());
        state.commitIndex = received.last().index();
        long ioSeq = state.durability.issueInstall(received.last().index(), state.nowNanos);
        standOn(received, ioSeq);
        state.effects.add(new Effect.InstallSnapshot(received, ioSeq));
        state.effects.add(new Effect.ActivateConfiguration(state.configurations.activeIndex(), state.configuration()));
    }

    private void standOn(SnapshotMeta next, long ioSeq) {
        if (state.snapshot != null) {
            state.heldSnapshots.add(new RetainedSnapshot(state.snapshot, ioSeq));
        }
        state.snapshot = next;
    }

    /** §7: a log with the snapshot's last entry, committed or not, holds everything that the snapshot covers. */
    private boolean isHeld(SnapshotMeta snapshot) {
        return snapshot.last().index() <= state.commitIndex || state.log.contains(snapshot.last());
    }

    private void replaceIncoming(SnapshotMeta snapshot) {
        if (state.incoming != null) {
            if (state.incoming.finishing()) {
                return;
            }
            state.probes.hit(ReplicaProbe.PARTIAL_SNAPSHOT_REPLACED);
            drop(state.incoming.snapshot());
        }
        state.incoming = new IncomingSnapshot(snapshot, 0, false);
    }

    private void receive(Message.InstallSnapshot message) {
        IncomingSnapshot incoming = state.incoming;
        int bytes = message.chunk().bytes();
        if (incoming.finishing() || message.offset() != incoming.offset() || bytes == 0 && !incoming.isComplete()) {
            return;
        }
        state.effects.add(new Effect.ReceiveChunk(incoming.snapshot(), incoming.offset()));
        incoming = new IncomingSnapshot(incoming.snapshot(), incoming.offset() + bytes, false);
        if (incoming.isComplete()) {
            incoming = new IncomingSnapshot(incoming.snapshot(), incoming.offset(), true);
            state.effects.add(new Effect.FinishSnapshot(incoming.snapshot()));
        }
        state.incoming = incoming;
    }

    private void reply(Member leader, SnapshotMeta snapshot, long offset) {
        state.send(new Message.InstallSnapshotReply(
                state.self(), leader, state.term(), snapshot.last(), offset, false, state.hardState.incarnation()));
    }

    private void replyInstalled(Member leader, SnapshotMeta snapshot) {
        state.sendWhenDurable(
                new Message.InstallSnapshotReply(
                        state.self(),
                        leader,
                        state.term(),
                        snapshot.last(),
                        snapshot.bytes(),
                        true,
                        state.hardState.incarnation()),
                snapshot.last().index());
    }

    private boolean isBeingSent(SnapshotMeta snapshot) {
        if (state.role instanceof Leader leader) {
            for (Progress peer : leader.peers()) {
                if (snapshot.equals(peer.snapshot())) {
                    return true;
                }
            }
        }
        return false;
    }
}
