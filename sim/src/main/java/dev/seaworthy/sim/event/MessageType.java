package dev.seaworthy.sim.event;

/** The type of a message between members. */
public enum MessageType {
    PRE_VOTE("PreVote"),
    PRE_VOTE_REPLY("PreVoteReply"),
    REQUEST_VOTE("RequestVote"),
    REQUEST_VOTE_REPLY("RequestVoteReply"),
    APPEND_ENTRIES("AppendEntries"),
    APPEND_ENTRIES_REPLY("AppendEntriesReply"),
    INSTALL_SNAPSHOT("InstallSnapshot"),
    INSTALL_SNAPSHOT_REPLY("InstallSnapshotReply"),
    TIMEOUT_NOW("TimeoutNow"),
    READ_INDEX("ReadIndex"),
    READ_INDEX_REPLY("ReadIndexReply"),
    /** A call that one server relays to another, or its answer. */
    FORWARDING("Forwarding"),
    /** A message between the extensions of two replicas. */
    EXTENSION("Application");

    private final String label;

    MessageType(String label) {
        this.label = label;
    }

    /** The name in timelines; for Raft's messages, that of the paper. */
    public String label() {
        return label;
    }
}
