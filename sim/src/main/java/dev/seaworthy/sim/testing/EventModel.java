package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import java.util.function.BiConsumer;

/**
 * A model that states which events each command and timer must publish. Must be stateless.
 *
 * @param <S> the state of one partition
 */
public interface EventModel<S> extends Model<S> {
    /**
     * Passes the topic and the payload of each expected event to {@code events}, in order. Called for every command,
     * and every timer that the model {@linkplain Simulation#timers learns of}, once the model has accepted its answer.
     *
     * @param state the state before the operation
     */
    void publish(S state, Operation operation, BiConsumer<String, byte[]> events);
}
