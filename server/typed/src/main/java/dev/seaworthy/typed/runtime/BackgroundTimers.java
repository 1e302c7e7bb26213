package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.OnTimer;

/** The timers that a service may have besides its own methods. */
public interface BackgroundTimers {
    /** The name of {@link #$adjustTimers}, which is also the id of its timer. */
    String ADJUST_TIMERS = "$adjustTimers";

    /** Corrects the delays of timers that are due soon by the wall clock, and schedules itself while there are more. */
    @OnTimer
    void $adjustTimers();

    /** Does nothing. It is the first call of a new version if no client makes one. */
    @OnTimer
    void $upgraded();

    /** Adds the next rows to an index, and schedules itself again until it has all. */
    @OnTimer
    void $fillIndex(String name);

    /** Deletes the next rows of a retired table, index or outbox, and schedules itself again until there are none. */
    @OnTimer
    void $deleteRows(String name);
}
