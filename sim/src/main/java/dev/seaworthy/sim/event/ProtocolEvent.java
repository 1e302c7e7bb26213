package dev.seaworthy.sim.event;

import dev.seaworthy.sim.event.Sentence.Name;

/** A replica decides something, or writes it to its log. */
public sealed interface ProtocolEvent extends NodeEvent {
    /** A change that the replica wants on its disk. */
    sealed interface Write extends ProtocolEvent {
        /** The number of the write, which a sync covers later. */
        long io();
    }

    /**
     * Term and vote change.
     *
     * @param vote the member that gets the vote; null for none
     * @param incarnation how often the member has begun to recover lost entries
     */
    record HardStateSaved(int node, long term, Name vote, long incarnation, boolean recovering, long io)
            implements Write {
        @Override
        public String line() {
            return "writes term " + term + (vote == null ? "" : ", vote for " + vote)
                    + (incarnation == 0 ? "" : ", incarnation " + incarnation) + (recovering ? " recovering" : "")
                    + " [io " + io + "]";
        }
    }

    /** The end of the log is removed. */
    record EntriesRemoved(int node, long from, long io) implements Write {
        @Override
        public String line() {
            return "removes entries from " + from + " on [io " + io + "]";
        }
    }

    /** Commands, or entries from the leader, are appended. */
    record EntriesAppended(int node, long first, long last, long io) implements Write {
        @Override
        public String line() {
            return "appends " + first + ".." + last + " [io " + io + "]";
        }
    }

    /**
     * The leader appends an entry of its own.
     *
     * @param what {@code no-op}, or the configuration in words
     */
    record OwnEntryAppended(int node, long index, String what, long io) implements Write {
        @Override
        public String line() {
            return "appends " + index + ", " + what + " [io " + io + "]";
        }
    }

    /**
     * The beginning of the log is removed after a snapshot of its own.
     *
     * @param snapshot the index of the snapshot's last entry
     * @param base the last index that is removed
     */
    record LogCompacted(int node, long snapshot, long base, long io) implements Write {
        @Override
        public String line() {
            return "compacts its log after the snapshot of entry " + snapshot + ", drops entries up to " + base
                    + " [io " + io + "]";
        }
    }

    /** A snapshot from the leader replaces the log. */
    record SnapshotInstalled(int node, long snapshot, long io) implements Write {
        @Override
        public String line() {
            return "replaces its log with the snapshot of entry " + snapshot + " [io " + io + "]";
        }
    }

    /** The replica captures its state to write it out. */
    record SnapshotTaken(int node, long snapshot) implements ProtocolEvent {
        @Override
        public String line() {
            return "takes a snapshot after entry " + snapshot;
        }
    }

    /** The state machine gets the state of a snapshot. */
    record SnapshotRestored(int node, long snapshot) implements ProtocolEvent {
        @Override
        public String line() {
            return "restores the snapshot of entry " + snapshot;
        }
    }

    /** @param leader the node that leads the term, as far as known; 0 if unknown */
    record RoleChanged(int node, String role, long term, long leader, DecisionReason why) implements ProtocolEvent {
        @Override
        public String line() {
            return "is " + role + " in term " + term + (leader == 0 ? "" : ", leader n" + leader) + ": " + why.words();
        }

        /** Whether the node begins to lead. */
        public boolean isLeader() {
            return role.equals("LEADER");
        }
    }

    /** @param count the copies of the entry; null if the node does not lead */
    record Committed(int node, long index, QuorumCount count) implements ProtocolEvent {
        @Override
        public String line() {
            return "commits to " + index + (count == null ? "" : ": " + count.present());
        }
    }

    /**
     * The leader may answer reads from the state after {@code index}.
     *
     * @param byLease whether its lease proves that it leads
     * @param count the members that acknowledged it as leader; null if a lease proves it
     */
    record ReadConfirmed(int node, long read, long index, boolean byLease, QuorumCount count) implements ProtocolEvent {
        @Override
        public String line() {
            return "confirms read " + read + " at index " + index + (byLease ? ": by its lease" : "")
                    + (count == null ? "" : ": " + count.present());
        }
    }

    /**
     * The replica uses a configuration from its log.
     *
     * @param before the configuration that it replaces; null if there is none
     */
    record ConfigurationUsed(int node, long index, Members members, Members before) implements ProtocolEvent {
        @Override
        public String line() {
            return "uses the configuration of entry " + index + ": " + members
                    + (before == null ? "" : "; before: " + before);
        }
    }

    /** A request to change the members is refused. */
    record ChangeRefused(int node, DecisionReason why) implements ProtocolEvent {
        @Override
        public String line() {
            return "refuses the change: " + why.words();
        }
    }

    /** A request to transfer leadership fails. */
    record TransferFailed(int node, DecisionReason why) implements ProtocolEvent {
        @Override
        public String line() {
            return "does not transfer leadership: " + why.words();
        }
    }

    /** A decision that only the timeline shows. */
    record Step(int node, String line) implements ProtocolEvent {}

    /** The state machine has executed an entry. */
    record Applied(int node, long index) implements ProtocolEvent {}

    /** The replica stops permanently. */
    record Halted(int node, String code, String evidence) implements ProtocolEvent {
        /** The property that a replica breaks by halting for any reason but a failed disk. */
        public static final String PROPERTY = "Halt";

        @Override
        public String line() {
            return "HALTS, " + code + ": " + evidence;
        }
    }
}
