package dev.seaworthy.sim.world;

/** The kinds of events of a run. */
public enum EventKind {
    FRAME(1, "frame"),
    TIMER(2, "timer"),
    DISK(3, "disk"),
    REQUEST(4, "request"),
    OPERATOR_REQUEST(5, "operator's request"),
    REPLY(6, "reply"),
    WAKE(7, "client wakes"),
    OPERATOR_REPLY(8, "operator's reply"),
    OPERATOR_WAKE(9, "operator wakes"),
    ACTION(10, "action"),
    FAULT_BEGIN(11, "fault begins"),
    FAULT_END(12, "fault ends"),
    HEAL(13, "heal"),
    SERVER_TASK(15, "server"),
    CLIENT_TASK(16, "client");

    /** Enters the run's hash. */
    final int code;

    private final String word;

    EventKind(int code, String word) {
        this.code = code;
        this.word = word;
    }

    /** The kind in words. */
    public String word() {
        return word;
    }

    /** Whether its target is the node that handles it. */
    public boolean isAtNode() {
        return code <= OPERATOR_REQUEST.code || this == SERVER_TASK;
    }
}
