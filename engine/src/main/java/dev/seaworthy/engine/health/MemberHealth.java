package dev.seaworthy.engine.health;

import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Status;

/**
 * A member's status with the further facts that its health checks need.
 *
 * @param running whether its loop runs
 * @param halt null unless its replica has halted
 * @param provisional whether it rejects local reads, because it has not caught up since its start
 * @param promotion matters only if it is a learner
 */
public record MemberHealth(
        Status replica,
        ReplicaCondition condition,
        DiskCondition disk,
        boolean running,
        HaltCode halt,
        boolean storeFull,
        boolean databaseDamaged,
        boolean provisional,
        Promotion promotion) {
    /** Whether a learner is to become a voter, according to its member record. */
    public enum Promotion {
        /** The member has not applied its record yet. */
        UNKNOWN,
        PENDING,
        NONE
    }
}
