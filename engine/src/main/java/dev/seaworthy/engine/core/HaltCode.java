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
    DIVERGED
}
