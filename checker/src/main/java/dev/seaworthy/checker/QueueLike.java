package dev.seaworthy.checker;

import java.util.Optional;

/**
 * A model whose partitions are first-in-first-out queues, initially empty. Histories of such models can be decided
 * without a search if no value is enqueued twice.
 *
 * <p>{@link #elementOf} returns the value enqueued or dequeued. It is empty for a dequeue that found the queue empty,
 * and for a dequeue of unknown outcome.
 *
 * @param <S> the state
 */
public interface QueueLike<S> extends Model<S> {
    /**
     * Whether the operation appends a value to the queue. Any other operation removes the first value, if there is one.
     */
    boolean isEnqueue(Operation operation);

    /**
     * What identifies the drain of which a completed dequeue is a step; by default, there is none. The steps of a drain
     * have the same times, and take effect in the order of their indexes.
     */
    default Optional<Object> drainOf(Operation operation) {
        return Optional.empty();
    }
}
