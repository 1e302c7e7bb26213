package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.Model;
import java.util.Set;

/**
 * A model that states which timers must be pending, so that a simulation finds one that was never scheduled or was not
 * cancelled. It applies to the timers that the model {@linkplain Simulation#timers learns of}, each in the partition of
 * its operation. Must be stateless.
 *
 * @param <S> the state of one partition
 */
public interface TimerModel<S> extends Model<S> {
    /**
     * The ids of the timers that are pending in this state. Compared after every command and timer of the partition.
     *
     * @param partition a result of {@link #partitionOf}
     */
    Set<String> pendingTimers(Object partition, S state);
}
