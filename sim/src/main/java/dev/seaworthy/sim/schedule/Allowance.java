package dev.seaworthy.sim.schedule;

import dev.seaworthy.sim.event.Sentence;

/** What may happen only a bounded number of times in a schedule, on all nodes together. */
public enum Allowance {
    /** An election timeout expires. */
    ELECTIONS,
    /** A leader accepts a command. */
    PROPOSALS,
    /** A leader's heartbeat is due. */
    HEARTBEATS,
    /** A node loses power, and with it what it has not synced, and starts again. */
    CRASHES,
    /** A disk falls behind: until it has caught up, each of its syncs is a move of its own. */
    LATE_SYNCS,
    /** A leader finds that it has lost its quorum. */
    STEP_DOWNS,
    /** A node takes a snapshot and compacts its log. */
    SNAPSHOTS,
    /** A node accepts a linearizable read. */
    READS,
    /** A leader accepts a follower's request for a read index, or a copy of one. */
    FORWARDED_READS,
    /** A leader begins a leadership transfer. */
    TRANSFERS,
    /** A leader begins a membership change. */
    CHANGES;

    /** The largest bound. */
    public static final int MAX = 15;

    /** Its name in words. */
    public String describe() {
        return Sentence.spaced(this);
    }
}
