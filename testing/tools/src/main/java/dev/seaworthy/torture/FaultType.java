package dev.seaworthy.torture;

import java.util.Locale;

/** What exactly goes wrong. */
public enum FaultType {
    /** One node is killed. */
    KILL(FaultKind.KILL, 300, 2_500),
    /** All nodes are killed, as nearly at once as can be. */
    KILL_ALL(FaultKind.KILL, 100, 800),
    /** One node is stopped. */
    PAUSE(FaultKind.PAUSE, 500, 3_500),
    /** One node can neither receive nor send messages. */
    ISOLATE(FaultKind.PARTITION, 800, 4_000),
    /** A node and some others hear each other, the rest each other, and neither the other side. */
    SPLIT(FaultKind.PARTITION, 800, 4_000),
    /** One node can send messages to all others, but receives none. */
    DEAF(FaultKind.PARTITION, 800, 3_000),
    /** One node receives messages from all others, but its own are not delivered. */
    MUTE(FaultKind.PARTITION, 800, 3_000),
    /** Whatever goes to one node, or comes from it, takes its time. */
    SLOW(FaultKind.PARTITION, 1_000, 4_000),
    /** The file system of one node has almost no free space. */
    FULL(FaultKind.DISK, 1_500, 4_000);

    private final FaultKind kind;
    private final int leastMillis;
    private final int mostMillis;

    FaultType(FaultKind kind, int leastMillis, int mostMillis) {
        this.kind = kind;
        this.leastMillis = leastMillis;
        this.mostMillis = mostMillis;
    }

    public FaultKind kind() {
        return kind;
    }

    public int leastMillis() {
        return leastMillis;
    }

    int mostMillis() {
        return mostMillis;
    }

    /** As people and files call it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
