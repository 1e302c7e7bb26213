package dev.seaworthy.engine.core;

/**
 * Handles messages of earlier terms (§5.1). Vote requests, AppendEntries and InstallSnapshot are refused, so that their
 * sender learns of the newer term; all others are ignored.
 */
record StaleTermHandler(CoreState state, Elections elections, Replication replication, Snapshots snapshots) {
    void handle(Message next) {
        switch (next) {
            case Message.PreVote request -> elections.refuseStale(request);
            case Message.RequestVote request -> elections.refuseStale(request);
            case Message.AppendEntries request -> replication.refuseStale(request);
            case Message.InstallSnapshot request -> snapshots.refuseStale(request);
            case Message.PreVoteReply _,
                    Message.RequestVoteReply _,
                    Message.AppendEntriesReply _,
                    Message.InstallSnapshotReply _,
                    Message.TimeoutNow _,
                    Message.ReadIndex _,
                    Message.ReadIndexReply _ -> state.ignore(next, Reason.STALE_TERM);
        }
    }
}
