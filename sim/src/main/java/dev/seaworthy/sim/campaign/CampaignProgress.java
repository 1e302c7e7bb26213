package dev.seaworthy.sim.campaign;

import org.jetbrains.annotations.ApiStatus;

/** Receives the progress of a campaign after every seed. Calls never overlap. */
@ApiStatus.Internal
public interface CampaignProgress {
    /** Ignores all progress. */
    CampaignProgress NONE = (seeds, events, violations) -> {};

    /**
     * Another seed is done.
     *
     * @param seeds the number of seeds done so far
     * @param events the number of events in their runs
     * @param violations how many of these runs broke a property
     */
    void seedDone(long seeds, long events, long violations);
}
