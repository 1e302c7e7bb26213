package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.ParkedTimer;
import dev.seaworthy.typed.Query;
import java.util.List;
import java.util.Optional;

/** The methods that every service has besides its own. Their names cannot be those of a user's. */
public interface TimerAdministration {
    /** The length of a full result of {@link #$parkedTimers}. */
    int PAGE_LENGTH = 100;

    /** The parked timers with the next ids. */
    @Query
    List<ParkedTimer> $parkedTimers(Optional<String> after);

    /** Schedules a parked timer again, without a delay. Returns whether there was one. */
    boolean $retryTimer(String id);
}
