package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.OnTimer;

/** The timers that a service may have besides its own methods. */
public interface BackgroundTimers {
    /** Adds the next rows to an index, and schedules itself again until it has all. */
    @OnTimer
    void $fillIndex(String name);

    /** Deletes the next rows of a retired table or index, and schedules itself again until there are none. */
    @OnTimer
    void $deleteRows(String name);
}
