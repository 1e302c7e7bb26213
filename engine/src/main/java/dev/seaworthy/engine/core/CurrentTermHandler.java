package dev.seaworthy.engine.core;

/** Passes each message of the current term to its rule family. */
record CurrentTermHandler(Elections elections, Replication replication, Commitment commitment, Snapshots snapshots) {
    void handle(Message next) {
        switch (next) {
            case Message.PreVote message -> elections.onPreVote(message);
            case Message.PreVoteReply message -> elections.onPreVoteReply(message);
            case Message.RequestVote message -> elections.onRequestVote(message);
            case Message.RequestVoteReply message -> elections.onRequestVoteReply(message);
            case Message.AppendEntries message -> replication.onAppendEntries(message);
            case Message.AppendEntriesReply message -> replication.onAppendEntriesReply(message);
            case Message.InstallSnapshot message -> snapshots.onInstallSnapshot(message);
            case Message.InstallSnapshotReply message -> replication.onInstallSnapshotReply(message);
            case Message.TimeoutNow message -> elections.onTimeoutNow(message);
            case Message.ReadIndex message -> commitment.onReadIndex(message);
            case Message.ReadIndexReply message -> commitment.onReadIndexReply(message);
        }
    }
}
