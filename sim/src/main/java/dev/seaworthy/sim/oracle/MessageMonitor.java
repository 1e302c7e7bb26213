package dev.seaworthy.sim.oracle;

import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.oracle.ghost.GhostState;

/** Passes the messages that nodes send, and what they promise, to the oracles. */
record MessageMonitor(GhostState ghost, Oracles oracles, int node) {
    void handle(Message next) {
        switch (next) {
            case Message.PreVote message -> oracles.recoveries.onCampaign(node, message.term() + 1);
            case Message.PreVoteReply message -> onPreVoteReply(message);
            case Message.RequestVote message -> onRequestVote(message);
            case Message.RequestVoteReply message -> onRequestVoteReply(message);
            case Message.AppendEntries _ -> {
                // The entries are checked when they are appended.
            }
            case Message.AppendEntriesReply message -> onAppendEntriesReply(message);
            case Message.InstallSnapshot message -> onInstallSnapshot(message);
            case Message.InstallSnapshotReply message -> onInstallSnapshotReply(message);
            case Message.TimeoutNow _, Message.ReadIndex _ -> {}
            case Message.ReadIndexReply _ -> {
                // Reads are checked when they are answered.
            }
        }
    }

    private void onPreVoteReply(Message.PreVoteReply message) {
        if (message.granted()) {
            oracles.recoveries.onGrant(node, message.to(), "a pre-vote");
        }
    }

    private void onRequestVote(Message.RequestVote message) {
        oracles.recoveries.onCampaign(node, message.term());
        oracles.promises.voteSent(node, message.term(), ghost.roster().memberOn(node));
        oracles.votes.voted(node, message.term(), ghost.roster().memberOn(node));
    }

    private void onRequestVoteReply(Message.RequestVoteReply message) {
        if (message.granted()) {
            oracles.recoveries.onVote(node, message.to());
            oracles.promises.voteSent(node, message.term(), message.to());
            oracles.votes.voted(node, message.term(), message.to());
        }
    }

    private void onAppendEntriesReply(Message.AppendEntriesReply message) {
        oracles.recoveries.onLogReport(node, message.incarnation());
        if (message.success()) {
            oracles.promises.acknowledged(node, message);
        }
    }

    private void onInstallSnapshot(Message.InstallSnapshot message) {
        if (message.offset() == 0) {
            oracles.snapshots.check(node, message.snapshot(), "sends");
        }
    }

    private void onInstallSnapshotReply(Message.InstallSnapshotReply message) {
        oracles.recoveries.onLogReport(node, message.incarnation());
        if (message.installed()) {
            oracles.promises.installed(node, message);
        }
    }
}
