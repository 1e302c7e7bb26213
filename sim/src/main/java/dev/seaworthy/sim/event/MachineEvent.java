package dev.seaworthy.sim.event;

import dev.seaworthy.sim.event.Sentence.Name;
import java.util.List;

/** A process or the clock of a machine starts, stops or changes. */
public sealed interface MachineEvent extends NodeEvent {
    /**
     * A process starts from what its disk holds.
     *
     * @param vote the node that has the vote of the term; 0 for none
     * @param base the index of the last entry before the log
     * @param last the index of the last entry
     * @param recovering whether the disk has lost entries that the replica must recover
     */
    record Started(
            int node,
            long term,
            long vote,
            long base,
            long baseTerm,
            List<StoredEntry> entries,
            long last,
            boolean recovering)
            implements MachineEvent {
        @Override
        public String line() {
            return "starts in term " + term + " with entries up to " + last + (recovering ? ", having lost some" : "");
        }
    }

    /** No process can start from the disk. */
    record StartRefused(int node, String reason) implements MachineEvent {
        @Override
        public String line() {
            return "refuses to start: " + reason;
        }
    }

    /**
     * The machine loses power.
     *
     * @param lost how many of the unsynced writes are lost
     * @param snapshotBytes the number of unsynced bytes of snapshots, of which some or all are lost
     */
    record Crashed(int node, int lost, int unsynced, long snapshotBytes) implements MachineEvent {
        @Override
        public String line() {
            return "crashes; " + lost + " of " + unsynced + " unsynced writes are lost"
                    + (snapshotBytes == 0 ? "" : ", and " + lostBytes());
        }

        /** The lost part of snapshots in words; empty if there is none. */
        public String lostBytes() {
            return snapshotBytes == 0 ? "" : "some or all of " + snapshotBytes + " unsynced bytes of snapshots";
        }
    }

    /** The process begins to shut down, and drains its calls until it is {@link Killed}. */
    record ShutdownBegun(int node) implements MachineEvent {
        @Override
        public String line() {
            return "begins to shut down";
        }
    }

    /** The process is killed; the machine keeps what it wrote. */
    record Killed(int node, int unsynced) implements MachineEvent {
        @Override
        public String line() {
            return "is killed; " + unsynced + " writes stay unsynced";
        }
    }

    /**
     * The machine gets an empty disk.
     *
     * @param member the member that it becomes
     */
    record DiskReplaced(int node, Name member) implements MachineEvent {
        @Override
        public String line() {
            return "loses its disk and becomes " + member;
        }
    }

    /** The process stops running for a while. */
    record Paused(int node) implements MachineEvent {
        @Override
        public String line() {
            return "is paused";
        }
    }

    /** The paused process goes on. */
    record Resumed(int node) implements MachineEvent {
        @Override
        public String line() {
            return "resumes";
        }
    }

    /** The machine sleeps, and its clock with it. */
    record Suspended(int node) implements MachineEvent {
        @Override
        public String line() {
            return "is suspended, and its clock stops";
        }
    }

    /** The clock jumps forward. */
    record ClockJumped(int node, long nanos) implements MachineEvent {
        @Override
        public String line() {
            return "has its clock jump forward by " + nanos + " ns";
        }
    }

    /**
     * The machine boots, and its clock begins anew.
     *
     * @param nanos how far the clock is ahead of its last reading; negative if it is behind
     */
    record ClockRestarted(int node, long nanos) implements MachineEvent {
        @Override
        public String line() {
            return "has its clock restart " + Math.abs(nanos) + " ns " + (nanos < 0 ? "behind" : "ahead of")
                    + " its last reading";
        }
    }

    /** A step above the protocol: of a server, a host, its storage or an application. */
    record ApplicationStep(int node, String line) implements MachineEvent {
        /** Production's code has reached a rare situation, in the calling thread. */
        public static ApplicationStep ofProbe(int node, Enum<?> probe) {
            return new ApplicationStep(node, "decides: " + Sentence.spaced(probe) + Stacks.inProduction(2));
        }
    }

    /** The process of a host starts. Each of its replicas has a {@link Started} of its own. */
    record HostStarted(int node) implements MachineEvent {
        @Override
        public String line() {
            return "starts";
        }
    }

    /** The replica's timer fires. */
    record TimerFired(int node) implements MachineEvent {}

    /** What the node just did triggers a fault, which may begin later. */
    record TriggerPulled(int node, int fault) implements MachineEvent {}
}
