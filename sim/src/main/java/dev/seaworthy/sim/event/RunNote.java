package dev.seaworthy.sim.event;

/** Evidence about a violation that is not part of the timeline. */
public record RunNote(Kind kind, String words) implements RunEvent {
    public enum Kind {
        /** The methods of production that were running when it was found; empty if none were. */
        CODE,
        /** The final state of a replica, and what it waits for. */
        REPLICA
    }

    @Override
    public String place() {
        return "world";
    }
}
