package dev.seaworthy.engine.group;

import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/** The bytes that each group holds of a {@link FairShare}. Thread-safe. Internal: not part of the supported API. */
@ApiStatus.Internal
public final class GroupMemory {
    private final FairShare memory;
    private final TreeMap<Long, Long> heldBytes = new TreeMap<>();

    /** Creates a budget of which nothing is taken. */
    public GroupMemory(long bytes) {
        memory = new FairShare(bytes);
    }

    /** Takes bytes for a group. Returns false instead if it has used up its share. */
    public synchronized boolean tryTake(long groupId, long bytes) {
        boolean admitted = memory.admits(heldBytes.getOrDefault(groupId, 0L));
        if (admitted) {
            account(groupId, bytes);
        }
        return admitted;
    }

    /** Takes bytes for a group that has already allocated them, even beyond its share. */
    public synchronized void take(long groupId, long bytes) {
        account(groupId, bytes);
    }

    /** Returns bytes that a group has taken. */
    public synchronized void release(long groupId, long bytes) {
        account(groupId, -bytes);
    }

    private void account(long groupId, long bytes) {
        memory.take(bytes);
        heldBytes.merge(groupId, bytes, (held, added) -> held + added == 0 ? null : held + added);
    }
}
