package dev.seaworthy.sim.event;

/** A watcher asks for events, or gets them. */
public sealed interface WatchEvent extends RunEvent {
    /** The watcher, from 1. */
    int watcher();

    @Override
    default String place() {
        return "w" + watcher();
    }

    /** A watcher asks a node for the events from a revision on. */
    record Asked(int watcher, int node, long from) implements WatchEvent {
        @Override
        public String line() {
            return "asks n" + node + " for the events from " + (from == 0 ? "now" : "revision " + from) + " on";
        }
    }

    /**
     * A watcher gets events.
     *
     * @param count how many they are
     * @param last the revision of the last one
     */
    record Got(int watcher, int node, int count, long last) implements WatchEvent {
        @Override
        public String line() {
            return "gets " + (count == 1 ? "an event" : count + " events") + " from n" + node + ", up to revision "
                    + last;
        }
    }

    /** A watcher learns that it has got every event up to a revision. */
    record Progressed(int watcher, int node, long revision) implements WatchEvent {
        @Override
        public String line() {
            return "learns from n" + node + " that it has seen everything up to revision " + revision;
        }
    }

    /**
     * A watcher learns that the events it asked for are gone.
     *
     * @param first the first revision that can still be watched
     */
    record Compacted(int watcher, int node, long first) implements WatchEvent {
        @Override
        public String line() {
            return "learns from n" + node + " that only the events from revision " + first + " on are left";
        }
    }

    /** A watcher learns that its user may not read the keys. */
    record Denied(int watcher, int node) implements WatchEvent {
        @Override
        public String line() {
            return "learns from n" + node + " that its user may not read these keys";
        }
    }

    /** The connection of a watcher breaks, and its stream with it. */
    record Broken(int watcher, int node) implements WatchEvent {
        @Override
        public String line() {
            return "loses its connection to n" + node + ", which ends the stream";
        }
    }
}
