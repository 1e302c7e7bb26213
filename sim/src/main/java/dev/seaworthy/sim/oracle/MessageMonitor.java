package dev.seaworthy.sim.oracle;

import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.oracle.ghost.GhostState;

/** Passes the messages that nodes send, and what they promise, to the oracles. */
record MessageMonitor(GhostState ghost, Oracles oracles, int node) implements Message.Handler {
    @Override
    public void onPreVote(Message.PreVote message) {
        oracles.recoveries.onCampaign(node, message.term() + 1);
    }

    @Override
    public void onPreVoteReply(Message.PreVoteReply message) {
        if (message.granted()) {
            oracles.recoveries.onGrant(node, message.to(), "a pre-vote");
        }
    }

    @Override
    public void onRequestVote(Message.RequestVote message) {
        oracles.recoveries.onCampaign(node, message.term());
        oracles.promises.voteSent(node, message.term(), ghost.roster().memberOn(node));
        oracles.votes.voted(node, message.term(), ghost.roster().memberOn(node));
    }

    @Override
    public void onRequestVoteReply(Message.RequestVoteReply message) {
        if (message.granted()) {
            oracles.recoveries.onVote(node, message.to());
            oracles.promises.voteSent(node, message.term(), message.to());
            oracles.votes.voted(node, message.term(), message.to());
        }
    }

    @Override
    public void onAppendEntries(Message.AppendEntries message) {
        // The entries are checked when they are appended.
    }

    @Override
    public void onAppendEntriesReply(Message.AppendEntriesReply message) {
        oracles.recoveries.onLogReport(node, message.incarnation());
        if (message.success()) {
            oracles.promises.acknowledged(node, message);
        }
    }

    @Override
    public void onInstallSnapshot(Message.InstallSnapshot message) {
        if (message.offset() == 0) {
            oracles.snapshots.check(node, message.snapshot(), "sends");
        }
    }

    @Override
    public void onInstallSnapshotReply(Message.InstallSnapshotReply message) {
        oracles.recoveries.onLogReport(node, message.incarnation());
        if (message.installed()) {
            oracles.promises.installed(node, message);
        }
    }

    @Override
    public void onTimeoutNow(Message.TimeoutNow message) {}

    @Override
    public void onReadIndex(Message.ReadIndex message) {}

    @Override
    public void onReadIndexReply(Message.ReadIndexReply message) {
        // Reads are checked when they are answered.
    }
}
