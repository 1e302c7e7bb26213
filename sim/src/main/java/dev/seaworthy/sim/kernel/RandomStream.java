package dev.seaworthy.sim.kernel;

/** What a draw decides. Draws of different concerns are independent, even if the rest of their keys is equal. */
public enum RandomStream {
    /** How long a message is in flight. */
    NETWORK_DELAY(1),
    /** Whether a message is lost. */
    LOSS(2),
    /** Whether a message arrives twice. */
    DUPLICATION(3),
    /** How long a sync takes. */
    DISK(4),
    /** What a crash leaves on the disk. */
    CRASH(5),
    /** What clients do and when. */
    WORKLOAD(6),
    /** What a scenario consists of. */
    SCENARIO(7),
    /** Which side of a partition each node is on. */
    PARTITION(8),
    /** How a clock runs. */
    CLOCK(9),
    /** The seed of a replica's own generator, which draws its election timeouts. */
    CORE(10),
    /** How strong a storm of losses, duplicates, delays or slow syncs is. */
    STORM(11),
    /** What the operator of the cluster does and when. */
    OPERATOR(12),
    /** How long reading old entries and snapshots takes, and writing snapshots out. */
    DISK_WORK(13),
    /** What a damaged disk has lost. */
    DAMAGE(14),
    /** What a client asks of a user's state machine. */
    OPERATION(15),
    /** Which bits of a frame flip. */
    BIT_FLIP(16),
    /** Whether and when a stale copy of a message arrives. */
    STALE(17),
    /** How much a state machine gets done before the network has its turn. */
    PACE(18),
    /** What clients do with leases. */
    LEASE(19),
    /** What watchers watch, whom they ask, and how fast their streams are. */
    WATCH(20),
    /** What clients do with users, roles and permissions. */
    USER(21),
    /** Late copies of rare messages. */
    ECHO(22),
    /** Which earlier run a steered seed varies. */
    STEERING(23),
    /** What a server's runtime decides: secrets, and how long its other threads take. */
    SERVER(24),
    /** How a client's connection behaves: its flow control, and when its ends notice that it is broken. */
    CONNECTION(25),
    /** What an operation of a served run does. */
    CALL(26),
    /** The options of a segment store, and the faults of its files. */
    SEGMENTS(27),
    /** Which commands are corrupted, and how. */
    MALFORMED(28),
    /** The limits of an application, how long the jobs of its database take, and what a crash leaves of its files. */
    DATABASE(32),
    /** The limits of evaluated calls, and how long their jobs take. */
    EVALUATION(33);

    static final int CODE_MAX = 33;

    private final int code;

    RandomStream(int code) {
        this.code = code;
    }

    /** Part of the key of every draw. It never changes, so that a seed keeps producing the same run. */
    public int code() {
        return code;
    }
}
