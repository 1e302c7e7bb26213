package dev.seaworthy.engine.core;

/**
 * What a replica is configured to support, as a set of 16 bits that travels with every message. Read leases are used
 * only if every voter has announced them.
 *
 * <p>On a {@code RaftNode}, all bits outside {@link #ALL} belong to the application. The constants for those bits give
 * their meaning on servers and hosts only.
 */
public final class Capabilities {
    /** No bit. It stands for a member from which no message has arrived. */
    public static final int NONE = 0;

    /** Keeps the promise that leases rely on, even across a restart. */
    public static final int LEASE = 1 << 4;

    /** The bits of the engine. Release 0.6.0 expects all but {@link #LEASE} of every replica. */
    public static final int ALL = 0b1111 | LEASE;

    /** The bits that release 0.6.0 expects of every member with a store. */
    public static final int SERVER = 1 << 5 | 1 << 6 | 1 << 8 | 1 << 9 | 1 << 14;

    /** The bits that release 0.6.0 expects of each replica on a server or a host. */
    public static final int SERVED_REPLICA = 1 << 12 | 1 << 15;

    /** The bits that release 0.6.0 expects in the bundles of a host. */
    public static final int HOST = 1 << 13 | 1 << 14;

    /** The member runs a state machine beside its store. */
    public static final int STATE_MACHINE = 1 << 7;

    /** The application has timers, events and versions. */
    public static final int APPLICATION_VERSIONS = 1 << 10;

    /** The application is a durable state machine, and exchanges checkpoints. */
    public static final int CHECKPOINTS = 1 << 11;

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
