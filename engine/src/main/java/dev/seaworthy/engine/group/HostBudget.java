package dev.seaworthy.engine.group;

import dev.seaworthy.engine.host.WorkBudget;
import org.jetbrains.annotations.ApiStatus;

/**
 * Limits how long one group works in its turn, and how many groups have their turn before the host serves its network
 * and its disk. Not part of the supported API.
 */
@ApiStatus.Internal
public interface HostBudget extends WorkBudget {
    /**
     * Whether another group has its turn in this run.
     *
     * @param done how many have had it; 0 must be answered with true
     */
    boolean mayRunGroup(int done);
}
