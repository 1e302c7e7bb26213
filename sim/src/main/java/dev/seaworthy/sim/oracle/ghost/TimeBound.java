package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.sim.scenario.Scenario;

/** The times that oracles allow, in {@linkplain Scenario#progressUnitNanos progress units}. */
public enum TimeBound {
    /** A call, and the time from a member's catching up to its first call. */
    CALL(1),
    /** A timeout, or a periodic task, and then a call. */
    REACTION(2),
    /** A call while messages get lost, or disks or links are slow. */
    RETRIES(3),
    /** Noticing a fault, or the next step of replication. */
    DETECTION(6),
    /** A remedy for which members must first learn of each other's faults. */
    REMEDY(8),
    /** A step of background work, such as a move or a compaction. */
    BACKGROUND(12),
    /** Replacing a leader. Most of it is for noticing a hung disk, and for split votes. */
    ELECTION(20),
    /** An answer after the heal, when the leader may be found and lost again. */
    ANSWER(40),
    /** Equal states after the last answer. With tiny limits, a replica catches up entry by entry. */
    CONVERGENCE(50),
    /** The same for hosts, whose balance may have to wait for the backoff of a successor. */
    BALANCE(120);

    private final int units;

    TimeBound(int units) {
        this.units = units;
    }

    public int units() {
        return units;
    }

    public long nanos(Scenario scenario) {
        return units * scenario.progressUnitNanos();
    }
}
