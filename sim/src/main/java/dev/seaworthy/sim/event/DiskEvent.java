package dev.seaworthy.sim.event;

import java.util.List;

/** A disk takes writes, fails or loses data. */
public sealed interface DiskEvent extends NodeEvent {
    /**
     * A batch is handed to the disk; it is not durable before a sync.
     *
     * @param io the number of its last write
     * @param term the term in the hard state; -1 if the batch has none
     * @param vote the node that has the vote of that term; 0 for none
     * @param truncateFrom the first index that it removes; 0 if it removes none
     * @param base the new last index before the log; -1 if it does not change
     */
    record BatchSubmitted(
            int node,
            long io,
            long term,
            long vote,
            long truncateFrom,
            long base,
            long baseTerm,
            List<StoredEntry> entries)
            implements DiskEvent {}

    /** The storage refuses the batch that was just submitted: none of it is written. */
    record BatchRefused(int node, long io) implements DiskEvent {}

    /**
     * All writes up to a number are durable.
     *
     * @param term the term that a power failure would now leave on the disk
     * @param vote the node that has the vote of that term on the disk; 0 for none
     */
    record Synced(int node, long io, long term, long vote) implements DiskEvent {
        @Override
        public String line() {
            return "has synced io " + io;
        }
    }

    /** The disk takes writes but acknowledges none. */
    record Stalled(int node) implements DiskEvent {
        @Override
        public String line() {
            return "has a disk that stops acknowledging writes";
        }
    }

    /** The disk is nearly or completely full. */
    record SpaceLeft(int node, long bytes) implements DiskEvent {
        @Override
        public String line() {
            return "has " + bytes + " bytes of space left";
        }
    }

    /** A reaction to the state of the disk that no story needs. */
    record Step(int node, String line) implements DiskEvent {}

    /** A read, write or sync fails. */
    record Failed(int node, String evidence) implements DiskEvent {
        @Override
        public String line() {
            return "has a disk error: " + evidence;
        }
    }

    /**
     * The disk loses entries that were durable.
     *
     * @param of the last index of the log; 0 if the lost entries are its end
     */
    record EntriesLost(int node, long first, long last, long of) implements DiskEvent {
        @Override
        public String line() {
            return "loses entries " + first + " to " + last + (of == 0 ? "" : " of " + of) + " from its disk";
        }
    }

    /** The disk loses an unsynced batch but keeps later ones. */
    record BatchLost(int node) implements DiskEvent {
        @Override
        public String line() {
            return "loses one unsynced batch, but none of those after it";
        }
    }

    /** The disk loses the header of a batch. */
    record HeaderLost(int node) implements DiskEvent {
        @Override
        public String line() {
            return "loses the header of a batch from its disk";
        }
    }

    /** Bits flip on the disk. */
    record Rotted(int node, String what) implements DiskEvent {
        @Override
        public String line() {
            return "suffers bit rot in " + what;
        }
    }
}
