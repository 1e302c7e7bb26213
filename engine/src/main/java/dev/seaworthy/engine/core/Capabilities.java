package dev.seaworthy.engine.core;

/**
 * The features that a release supports beyond those of the first release, as a bit set that travels with every message.
 *
 * <p>A replica uses a newer feature with another replica only after that replica has announced it. Leases are used only
 * if every voter has announced them. Learners and joint configurations are used as long as no member is known to lack
 * support for them. A cluster in the middle of an upgrade therefore behaves like its oldest member, and a permanently
 * lost member does not block membership changes.
 *
 * <p>The 16 bits are frozen: newer features get a protocol level instead. On a {@code RaftNode}, all bits outside
 * {@link #ALL} belong to the application. Their constants here give their meaning on servers and hosts only.
 */
public final class Capabilities {
    /** What every release supports: elections, replication, and reads on the leader. */
    public static final int NONE = 0;
    /** Supports TimeoutNow, and exempts the election that it causes from leader stickiness. */
    public static final int TRANSFER = 1;
    /** Supports InstallSnapshot. */
    public static final int SNAPSHOT = 1 << 1;
    /** Answers ReadIndex when it is the leader. */
    public static final int READ_INDEX = 1 << 2;
    /** Supports learners and joint configurations. */
    public static final int MEMBERSHIP = 1 << 3;
    /** Keeps the promise that leases rely on, even across a restart. */
    public static final int LEASE = 1 << 4;

    /** Everything that this release supports. */
    public static final int ALL = TRANSFER | SNAPSHOT | READ_INDEX | MEMBERSHIP | LEASE;

    /** The host's key-value store has leases. The engine passes this on, and makes no use of it. */
    public static final int STORE_LEASES = 1 << 5;

    /** The host's key-value store has users and roles. The engine passes this on, and makes no use of it. */
    public static final int STORE_USERS = 1 << 6;

    /** The host runs a state machine beside its store. The engine passes this on, and makes no use of it. */
    public static final int STATE_MACHINE = 1 << 7;

    /** The host's key-value store applies large transactions. The engine passes this on, and makes no use of it. */
    public static final int STORE_LARGE_TRANSACTIONS = 1 << 8;

    /** The host executes writes that other members forward in frames. The engine makes no use of it. */
    public static final int FORWARDING = 1 << 9;

    /** The host's application has timers, events and versions. The core makes no use of it. */
    public static final int APPLICATION_VERSIONS = 1 << 10;

    /** The host's application is a durable state machine, and exchanges checkpoints. The core makes no use of it. */
    public static final int CHECKPOINTS = 1 << 11;

    /** The replica reports a full disk to its leader, and uses its remaining space when the leader asks for that. */
    public static final int FULL_DISK_NOTICES = 1 << 12;

    /** A host of many groups applies the catalog's command for a restore. Announced in its bundles. */
    public static final int GROUP_RESTORES = 1 << 13;

    /** The host authenticates the renewals that it relays to a leader's client port. The engine makes no use of it. */
    public static final int AUTHENTICATES_RENEWALS = 1 << 14;

    /**
     * A host of many groups applies the commands for addresses, zones and plans. That bit has this meaning in bundles.
     */
    public static final int HOST_TABLE = 1 << 14;

    /** The replica takes part in replacing a slow leader, and knows the messages about a preferred one. */
    public static final int LATENCY_PROBES = 1 << 15;

    private Capabilities() {}

    /** Whether {@code capabilities} includes all bits of {@code wanted}. */
    public static boolean have(int capabilities, int wanted) {
        return (capabilities & wanted) == wanted;
    }

    /** Whether two replicas may exchange frames: each has the capabilities that the other's state requires. */
    public static boolean areCompatible(int capabilities, int required, int peerCapabilities, int peerRequired) {
        return have(peerCapabilities, required) && have(capabilities, peerRequired);
    }
}
