package dev.seaworthy.sim.scenario;

/** The kinds of faults that a scenario can inject. */
public enum FaultKind {
    /** The process dies, and unsynced writes may be lost. It restarts when the fault ends. */
    CRASH,
    /**
     * The process dies but the machine does not: all writes survive, synced or not. The process restarts when the fault
     * ends.
     */
    KILL,
    /** The process stops for a while and then finds everything that arrived in the meantime. */
    PAUSE,
    /** Some links are cut; see {@link PartitionShape}. */
    PARTITION,
    /** More messages are lost. */
    LOSS,
    /** More messages are delivered more than once. */
    DUPLICATION,
    /** Messages take much longer, each by its own delay, and so overtake each other. */
    DELAY,
    /** Syncs take much longer. */
    SLOW_DISK,
    /** The disk acknowledges nothing until the fault ends. */
    STALL_DISK,
    /**
     * The disk is lost. When the fault ends, the machine returns with an empty disk and is no longer a member. Strikes
     * only while the members that lost data remain a minority of every majority that may decide.
     */
    WIPE,
    /**
     * The process dies and its disk loses the end of the log, including acknowledged entries. The process restarts when
     * the fault ends. Strikes only where {@link #WIPE} would.
     */
    LOSE_SUFFIX,
    /** The process stops and restarts with the newest code of its application when the fault ends. */
    UPGRADE,
    /**
     * The process dies and, while it is down, one bit on its disk flips: in an entry or another record of the log, a
     * copy of the hard state, a mark, or the snapshot. The process restarts when the fault ends and has to detect the
     * damage. A replica that can no longer be a member is replaced as after {@link #WIPE}. Strikes only where
     * {@code WIPE} would.
     */
    BIT_ROT,
    /**
     * The process dies and its disk loses a write in the middle of the log, while later writes survive. The process
     * restarts when the fault ends. Strikes only where {@link #WIPE} would.
     */
    HOLE,
    /**
     * The next read of old entries or of a snapshot chunk fails. The replica halts and restarts when the fault ends.
     */
    READ_ERROR,
    /**
     * One of the next writes or syncs fails. The replica halts, unsynced writes may be lost, and the process restarts
     * when the fault ends.
     */
    WRITE_ERROR,
    /** The disk accepts no more entries, or only a few, until the fault ends. */
    FULL_DISK,
    /** Links hold back what is sent over them and deliver it all at once when the fault ends. */
    CLOG,
    /** Links have limited bandwidth. Messages that would have to wait too long are dropped. */
    BANDWIDTH,
    /** Bits of frames flip in transit. */
    BIT_FLIP,
    /** Connections between machines break, and the messages in flight on them are lost. */
    RESET,
    /** Frames are delivered a second time, much later: in another term or after the receiver has restarted. */
    STALE,
    /**
     * A clock jumps forward. If the scenario uses leases, the fault strikes only while the process is down, because no
     * running process may observe a jump.
     */
    CLOCK_JUMP,
    /**
     * The machine loses power and its clock starts anew, possibly at an earlier time. It restarts when the fault ends.
     */
    REBOOT,
    /**
     * The machine and its clock stop, like a suspended virtual machine, and resume without noticing the gap. Never
     * strikes if the scenario uses leases, because a leader that was suspended would still trust its lease.
     */
    SUSPEND,
    /** Rare messages, such as votes, refusals and orders to campaign, arrive a second time much later, or only then. */
    ECHO,
    /** Clients leave out the operations that are due. */
    IDLE,
    /** Clients leave out the writes that are due, so that the logs of members that are cut off do not fall behind. */
    READ_ONLY,
    /** A calm period: the faults of machines and networks end, and none begins. */
    LULL,
    /**
     * One of the next writes, syncs, renames or deletions of a snapshot file fails. The replica halts and restarts when
     * the fault ends.
     */
    SNAPSHOT_ERROR,
    /** The process has no file descriptor for a new snapshot until the fault ends. */
    FILE_SHORTAGE,
    /** A program proposes corrupted copies of earlier commands. */
    MALFORMED_COMMANDS,
    /** No call of a durable state machine returns until the fault ends, while the log's disk works. */
    STALL_DATABASE,
    /**
     * The process dies, and one kind of its files is lost or replaced by an older copy: the log, the hard state, the
     * marks, the snapshots or the database. Hosts lose only the last two. Otherwise like {@link #BIT_ROT}.
     */
    LOSE_FILES,
    /**
     * Data fills the disk up to its reserve, until the fault ends or the operator has {@linkplain ActionKind#FREE_SPACE
     * freed space}.
     */
    LOW_SPACE,
    /** Every call of a durable state machine takes much longer, while the log's disk is fast. */
    SLOW_DATABASE,
    /**
     * The machine restarts, and its disk is copied. When the fault has ended, it restarts from that copy, as soon as
     * all other members have what it loses. Strikes only where {@link #WIPE} would, and not with a database.
     */
    ROLLBACK,
    /**
     * From its next command on, a process has another digest of its state than all others, or has one other result.
     * Clients do not see the difference. Strikes only if the replicas compare digests.
     */
    DIVERGE,
    /**
     * A block of a database fails its checksum from now on, in some kinds of calls, while two other voters exist.
     * Without a database, a block of a member's snapshot does so when it is scrubbed. Only a repair ends it.
     */
    DAMAGED_BLOCK,
    /**
     * The next replica of a host that receives a message also gets the proof of a split brain. The histories stay the
     * same, so that the other oracles still hold. Strikes only where {@link #WIPE} would.
     */
    SPLIT_BRAIN;

    /** Whether it is drawn only together with the circumstances that it needs. */
    boolean isAimed() {
        return this == STALL_DATABASE
                || this == SLOW_DATABASE
                || this == LOSE_FILES
                || this == LOW_SPACE
                || this == ROLLBACK
                || this == DIVERGE
                || this == DAMAGED_BLOCK
                || this == SPLIT_BRAIN;
    }

    /** Whether this is a phase of the whole run, which is long and is drawn apart from the other faults. */
    public boolean isPhase() {
        return this == ECHO || !disturbs();
    }

    /** Whether machines or networks are worse than usual. */
    public boolean disturbs() {
        return this != IDLE && this != READ_ONLY && this != LULL;
    }

    /** Whether the process is down until the fault ends. */
    public boolean endsProcess() {
        return switch (this) {
            case CRASH, KILL, WIPE, LOSE_SUFFIX, UPGRADE, BIT_ROT, HOLE, REBOOT, LOSE_FILES -> true;
            default -> false;
        };
    }

    /** Whether the fault destroys acknowledged data on a disk. */
    public boolean losesData() {
        return this == WIPE || this == LOSE_SUFFIX || this == BIT_ROT || this == HOLE || this == LOSE_FILES;
    }

    /** Whether the process is frozen until the fault ends and then finds everything that has arrived. */
    public boolean stopsProcess() {
        return this == PAUSE || this == SUSPEND;
    }

    /** Whether the fault is armed first and strikes only when the process next uses its disk. */
    public boolean liesInWait() {
        return this == READ_ERROR || this == WRITE_ERROR || this == SNAPSHOT_ERROR;
    }
}
