package dev.seaworthy.sim.event;

/** Something that happened in a run. */
public sealed interface RunEvent
        permits ClientEvent,
                FaultEvent,
                GroupEvent,
                MessageEvent,
                NodeEvent,
                OperatorEvent,
                RunEnded,
                RunNote,
                Violated,
                WatchEvent {
    /** Where it happened: {@code n2} for a node, {@code c1} for a client, {@code net}, {@code fault}, {@code op}. */
    String place();

    /** What happened, as a line of the timeline without time and place; null if the timeline omits it. */
    default String line() {
        return null;
    }

    /** A variant of the line for output that shows the place beside it. */
    default String brief() {
        return line();
    }
}
