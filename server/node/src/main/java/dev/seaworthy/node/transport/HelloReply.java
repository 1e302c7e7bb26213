package dev.seaworthy.node.transport;

/** The listening side's answer to a hello. The codes are part of the protocol; 5 is no longer used. */
enum HelloReply {
    WELCOME(0, "welcome"),
    OTHER_VERSION(1, "it speaks another version of the protocol"),
    OTHER_CLUSTER(2, "it belongs to another cluster"),
    OTHER_NODE(3, "another node listens at this address"),
    OTHER_DISK(4, "the node has another disk than it is called by"),
    SELF(6, "the caller says it is the node it calls"),
    NOT_ITS_CERTIFICATE(7, "the caller's certificate does not name the node it says it is"),
    OTHER_FOUNDERS(
            8,
            "the two were formatted with different initial members, so they do not form one cluster. Decide whose data"
                    + " is right; format the other node again, in an empty directory and under a new disk id, and add"
                    + " it to the cluster as a new member"),
    OLDER_RELEASE(
            9,
            "one of the two has another kind of state machine, or"
                    + " runs a release that cannot apply what the cluster's log holds: upgrade it"),
    FORMING(10, "it has no data yet, and is waiting for a new cluster to form; its log says for whom"),
    NOT_ADDED(11, "no member has the caller's address"),
    HAS_RUN(12, "the member with the caller's address has run before"),
    UNDECIDED(
            13,
            "it cannot change the members now: it reaches no leader or, as a host of many groups, waits for"
                    + " 'seaworthy host add'"),
    RUNS_TWICE(
            14,
            "the caller's member is still connected from another address, so one of the two runs on a copy of the"
                    + " data directory. Stop the copy; to get a second cluster, restore a backup"),
    UNKNOWN(255, "for a reason that this release does not know");

    private final int code;
    private final String description;

    HelloReply(int code, String description) {
        this.code = code;
        this.description = description;
    }

    static HelloReply of(int code) {
        for (HelloReply verdict : values()) {
            if (verdict.code == code) {
                return verdict;
            }
        }
        return UNKNOWN;
    }

    int code() {
        return code;
    }

    String description() {
        return description;
    }
}
