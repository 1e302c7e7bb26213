package dev.seaworthy.retry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The state that a client keeps for each group, and the groups' shares of its memory. Not thread-safe.
 *
 * <ul>
 *   <li>A group may begin a request only while its pending ones take less than is still free. One whose requests get no
 *       answers thus holds about half of the memory, and the others go on.
 *   <li>A group with pending requests is never evicted. Of the others, the most recently used ones are kept.
 * </ul>
 *
 * @param <T> the state of one group
 */
public final class GroupTable<T> {
    private static final class Busy<T> {
        private final T state;
        private long heldBytes;

        Busy(T state) {
            this.state = state;
        }
    }

    private final int idleMax;
    private final LongFunction<T> factory;
    private final Map<Long, Busy<T>> busy = new LinkedHashMap<>();

    /** The least recently used one first. */
    private final Map<Long, T> idle = new LinkedHashMap<>();

    private long freeBytes;

    /**
     * Creates an empty table.
     *
     * @param bytesMax what the pending requests of all groups may take
     * @param idleMax how many groups without pending requests are kept
     * @param factory creates the state of the group with an id
     */
    public GroupTable(long bytesMax, int idleMax, LongFunction<T> factory) {
        freeBytes = bytesMax;
        this.idleMax = idleMax;
        this.factory = factory;
    }

    /**
     * Begins a request.
     *
     * @param bytes at least 1
     * @return the group's state; empty if the group has used up its share
     */
    public Optional<T> acquire(long groupId, long bytes) {
        Busy<T> group = busy.get(groupId);
        if ((group == null ? 0 : group.heldBytes) >= freeBytes) {
            return Optional.empty();
        }
        if (group == null) {
            T kept = idle.remove(groupId);
            group = new Busy<>(kept == null ? factory.apply(groupId) : kept);
            busy.put(groupId, group);
        }
        group.heldBytes += bytes;
        freeBytes -= bytes;
        return Optional.of(group.state);
    }

    /**
     * Ends a request that has acquired so many bytes.
     *
     * @return the state of a group that was evicted, which the caller should close
     */
    public Optional<T> release(long groupId, long bytes) {
        Busy<T> group = busy.get(groupId);
        group.heldBytes -= bytes;
        freeBytes += bytes;
        if (group.heldBytes == 0) {
            idle.put(groupId, busy.remove(groupId).state);
        }
        return idle.size() > idleMax
                ? Optional.of(idle.remove(idle.keySet().iterator().next()))
                : Optional.empty();
    }

    /** The states of all groups. */
    public List<T> states() {
        return Stream.concat(busy.values().stream().map(group -> group.state), idle.values().stream())
                .toList();
    }
}
