package dev.seaworthy.engine.core;

/** Why a replica halted. A halted replica refuses all further events. */
public enum HaltCode {
    /** The storage failed. A failed sync is never retried. */
    STORAGE_FAILED,
    /** The core was called in violation of its contract. */
    CONTRACT_BROKEN,
    /** The core found its own state inconsistent, because of a bug or damaged memory. */
    INVARIANT_BROKEN,
    /** The state machine threw an exception where it must not. */
    STATE_MACHINE_FAILED,
    /**
     * A leader's message proves that the members do not share one history: two nodes lead one term, or a committed
     * entry is missing from the leader's log. Whatever this replica answers may contradict other members' answers.
     */
    SPLIT_BRAIN,
    /** A host of many groups has learned that it was removed from the cluster, and still has replicas. */
    REMOVED,
    /** The state machine differs from those of a majority of the voters. The replica keeps its data. */
    DIVERGED;

    /**
     * Whether the replica records this halt in its {@link HardState}, and halts again at every start. That is so if
     * other replicas have proved its data wrong, because a new process would have the data without the proof. The other
     * causes either end with the process, or are found again by the next one.
     */
    public boolean survivesRestart() {
        return switch (this) {
            case SPLIT_BRAIN, DIVERGED -> true;
            case STORAGE_FAILED, CONTRACT_BROKEN, INVARIANT_BROKEN, STATE_MACHINE_FAILED, REMOVED -> false;
        };
    }
}
