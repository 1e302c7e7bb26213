package dev.seaworthy.sim.report;

import dev.seaworthy.sim.scenario.FaultKind;
import java.util.TreeMap;

/** Short explanations of the properties and faults, for readers who do not know their names. Stateless. */
final class Glossary {
    private static final TreeMap<String, String> ALL = ofPairs(
            "AsSpecified",
            "every answer matches what the specification gives at that point of the log",
            "ProcessIndependence",
            "a state machine does the same in every JVM",
            "Admission",
            "a server holds no more calls than its limits allow, and counts none that has ended",
            "Authorization",
            "a call runs as the user who sent it, needs that user's permissions, and is not rejected with them",
            "Availability",
            "while a majority serves, no call times out or fails for a transient cause",
            "Backup",
            "a backup is summarized, restored and converted without a change to its data",
            "CallOutcome",
            "every call ends exactly once and by its deadline",
            "Campaign",
            "a replica campaigns only after its timeout and with a quorum's pre-votes, or on its leader's order",
            "Capability",
            "a member that runs an older release is sent only what it understands",
            "CheckersAgree",
            "both ways of checking the clients' history reach the same verdict",
            "ClientConduct",
            "a client renews a lease at another member in time, and ends leases and watches if another cluster answers",
            "ClusterTime",
            "time along the log never goes back, and goes on while a node leads",
            "CommitIsMonotonic",
            "a node's commit index never decreases, and committed entries are never removed",
            "Crash",
            "no input and no fault makes a replica throw an exception: it answers, refuses or halts",
            "Disaster",
            "a restored or recovered cluster has the state of its source, serves, and is separate from the old one",
            "Disk",
            "a replica's disk has no errors except those that a fault causes",
            "DurableOnQuorum",
            "committed and acknowledged entries are on the disks of a quorum",
            "ElectedByQuorum",
            "a leader has the votes of a quorum of its own configuration",
            "ElectionSafety",
            "a term has at most one leader",
            "Events",
            "a subscriber gets exactly the published events, and fails only if they are no longer retained",
            "ExactlyOnce",
            "a client's command changes the state at most once",
            "FailureCause",
            "the cause of a failed call is true, and etcd's clients recover from it",
            "Fencing",
            "holders of a lock write one after the other, each with a greater fencing revision",
            "Flow",
            "a leader sends what a member lacks, once and within the limits, and leads only while a quorum answers",
            "Fork",
            "a copy of a core equals the core",
            "Halt",
            "no replica finds one of its own invariants violated",
            "HeldLease",
            "a lease of the store lasts for as long as its holder relies on it, and ends soon after that",
            "Identity",
            "no member sends messages under another member's name",
            "Idle",
            "a server holds memory only for calls that need it, and none at rest",
            "Memory",
            "caches and responses stay within their limits",
            "Operator",
            "a rolling restart keeps a quorum, and full disks can be freed",
            "Proposal",
            "a leader enforces the quota, and uses no feature that a member lacks",
            "Shutdown",
            "a server that shuts down begins no work that it may not finish",
            "KeepAlive",
            "a lease is reported as renewed only if a renewal was committed after the call arrived",
            "LeaderAppendOnly",
            "a leader never removes or replaces entries of its own log",
            "LeaderCompleteness",
            "a leader has every entry that was committed in an earlier term",
            "Leadership",
            "leadership callbacks alternate, and a term is gained once, by a leader that has caught up",
            "Lease",
            "no read is answered in a term that had already ended when the client asked",
            "Linearizability",
            "every operation appears to take effect at one moment between its invocation and its response",
            "LeaderLoss",
            "without a leader, the calls that require one end in time, and the others wait for the election",
            "Liveness",
            "after the heal, the cluster elects a leader, answers every operation and brings all"
                    + " replicas to the same state in time",
            "LockQueue",
            "the holder of a lock is the head of its queue, and no entry of a queue outlives its call",
            "LogMatching",
            "entries with the same index and term are identical, and so are all entries before them",
            "MemberRequests",
            "changes and lists of members agree with the log, and members announce themselves and are promoted",
            "Membership",
            "configurations follow each other by the membership rules, only requested ones appear, and"
                    + " new voters have caught up",
            "MinIndex",
            "a local read sees a state at least as new as the index it asked for",
            "OneVotePerTerm",
            "a member votes for at most one candidate per term, even across restarts",
            "Outcome",
            "every request to a running replica has exactly one outcome, and a linearizable read has it in time",
            "PeerContract",
            "a replica sends only messages that a correct replica can send",
            "PersistBeforeSend",
            "no message promises anything that is not on the sender's disk",
            "Progress",
            "while no fault is active, members catch up, entries are committed and requests end",
            "Quota",
            "a full store takes no more data, and one with space does not reject it; likewise for large scans",
            "ReadConfirmed",
            "a leader confirms a read only by a quorum that has answered since it arrived, or by a lease",
            "ReadIndex",
            "a linearizable read sees everything that was committed before the client asked",
            "Retention",
            "automatic compaction keeps the history inside the retention, unless an adaptive one needs the space",
            "ReadYourWrites",
            "a member's serializable reads reflect the writes that it has acknowledged, and all from before its start",
            "Recovery",
            "a replica that lost entries neither votes nor campaigns until it has them back, and"
                    + " a replica that lost nothing starts normally",
            "Reply",
            "every request is answered, and a follower acknowledges and commits only what the message proves",
            "RollCall",
            "a leader changes the voters only after a majority of the new ones has answered since the request",
            "SessionsBounded",
            "sessions and stored answers stay within their limits",
            "ReadOnlyQuery",
            "a query leaves the state as it is",
            "AtomicCommit",
            "a database commits the changes of a batch and its record together or not at all",
            "Checkpoint",
            "a checkpoint holds exactly the state at its beginning, also when it is installed",
            "DurableState",
            "a database keeps all that it has synced, and the log keeps the rest",
            "SharedArrays",
            "a state machine that shares arrays with its replica does not change the bytes of its commands",
            "Snapshot",
            "a snapshot has the content it claims, is durable before a log relies on it, and"
                    + " never replaces a newer state",
            "SnapshotDemand",
            "a member takes a snapshot after the first lease or user, and when authentication is switched",
            "SnapshotSchedule",
            "a replica takes a snapshot when its options say that one is due, and no earlier",
            "SnapshotIsReplay",
            "a restored state is the one that the log entries produce",
            "StateMachineAnswers",
            "the state machine answers every command and query and throws no exception",
            "StateMachineSafety",
            "all replicas apply the same entries, give the same answers to them and reach the same states",
            "TermIsMonotonic",
            "the term and incarnation on a disk never decrease",
            "Timers",
            "a timer fires once, in order, never early, and soon while a majority serves",
            "Transfer",
            "leadership is transferred only to a node that can lead",
            "Undecided",
            "the checker reaches a verdict on the clients' history within its budget",
            "ValidAnswer",
            "every answer is valid for its request",
            "Versions",
            "a cluster upgrades once all members can, and rejects exactly the commands above its version",
            "VoteDenied",
            "a vote is denied only for a reason that the protocol allows",
            "VoteGranted",
            "a vote goes only to a candidate that asked for it, is not behind, and does not threaten a live leader",
            "Watches",
            "a watcher gets every event of its keys once and in order, and those of a revision together",
            "Catalog",
            "the catalog of groups executes each request once, as its reference does",
            "Failover",
            "a group whose leader is lost or stops gets another one in time",
            "Isolation",
            "a healthy group keeps its leader and serves, whatever other groups do",
            "LifeCycle",
            "a replica exists exactly while the catalog has placed it",
            "Link",
            "no chunk is sent while a copy of it is on its way",
            "Move",
            "a group commits only configurations that the catalog has given it",
            "Quiescence",
            "an idle group sends nothing",
            "RemovedHost",
            "a removed host stops, and disturbs no group",
            "SnapshotRate",
            "a host sends snapshots no faster than its limit",
            "Verdict",
            "a replica reports damage exactly if it has suffered some",
            "WireFormat",
            "undamaged frames are accepted, and damaged ones are refused");

    private Glossary() {}

    /** What the property requires, without a final period; empty if the property is unknown. */
    static String of(String property) {
        return ALL.getOrDefault(property, "");
    }

    /** What the fault does, without a final period. */
    static String of(FaultKind kind) {
        return switch (kind) {
            case CRASH -> "the machine loses power, and with it unsynced writes";
            case SLOW_DATABASE -> "every call of the database takes long";
            case STALL_DATABASE -> "no call of the database returns";
            case ROLLBACK -> "the whole disk goes back to an earlier copy";
            case DIVERGE -> "a state machine computes other digests than the rest";
            case LOSE_FILES -> "one kind of files is lost, or replaced by an older copy";
            case LOW_SPACE -> "data fills the disk up to its reserve";
            case KILL -> "the process dies; all its writes survive";
            case PAUSE -> "the process stops while its messages queue up";
            case PARTITION -> "links between machines are cut";
            case LOSS -> "many messages are lost";
            case DUPLICATION -> "many messages arrive twice";
            case DELAY -> "messages take long and overtake each other";
            case SLOW_DISK -> "syncs take long";
            case STALL_DISK -> "no sync completes until the end";
            case WIPE -> "the disk is lost and replaced by an empty one";
            case LOSE_SUFFIX -> "the process dies, and the disk loses the end of the log";
            case UPGRADE -> "the process restarts with the newest release";
            case BIT_ROT -> "the process dies, and a bit on its disk changes";
            case HOLE -> "the process dies, and the disk loses a write in the middle of the log";
            case READ_ERROR -> "a read from the disk fails";
            case WRITE_ERROR -> "a write or sync fails";
            case FULL_DISK -> "the disk has no space for entries";
            case SNAPSHOT_ERROR -> "a write, sync, rename or deletion of a snapshot file fails";
            case FILE_SHORTAGE -> "the process has no file descriptor for a new snapshot";
            case MALFORMED_COMMANDS -> "corrupted commands are proposed";
            case CLOG -> "links hold messages back and deliver them all at the end";
            case BANDWIDTH -> "links carry few bytes per second";
            case BIT_FLIP -> "bits of messages change on the way";
            case RESET -> "connections break, and the messages on them are lost";
            case STALE -> "messages arrive a second time, much later";
            case ECHO -> "rare messages arrive much later, mostly for a second time";
            case IDLE -> "clients ask nothing";
            case READ_ONLY -> "clients only read";
            case LULL -> "all faults end, and none begins";
            case CLOCK_JUMP -> "a clock jumps forward";
            case REBOOT -> "the machine loses power, and its clock starts anew";
            case SUSPEND -> "the machine and its clock stop and resume later";
        };
    }

    private static TreeMap<String, String> ofPairs(String... namesAndMeanings) {
        TreeMap<String, String> meanings = new TreeMap<>();
        for (int i = 0; i < namesAndMeanings.length; i += 2) {
            meanings.put(namesAndMeanings[i], namesAndMeanings[i + 1]);
        }
        return meanings;
    }
}
