package dev.seaworthy.server.group;

import dev.seaworthy.engine.group.FairShare;
import dev.seaworthy.engine.group.GroupMemory;

/**
 * Bounds the memory of responses that have not left the process, so that a client that does not read cannot fill the
 * heap. Each group has a {@link FairShare}. Thread-safe, and independent of the host's thread.
 */
public final class GroupResponseBudget {
    private final GroupMemory memory;
    private final int unchargedBytesMax;

    /** @param unchargedBytesMax responses up to this size are free; the numbers of connections and calls bound them */
    public GroupResponseBudget(long bytesMax, int unchargedBytesMax) {
        memory = new GroupMemory(bytesMax);
        this.unchargedBytesMax = unchargedBytesMax;
    }

    /**
     * Charges a response to its group, and returns it. The caller must then {@link #release} it. Returns a failure
     * instead if the group has used up its share.
     *
     * @param writes whether the call may have changed the state
     */
    public <T> GroupReply<T> charge(long groupId, boolean writes, T response, int bytes) {
        if (bytes > unchargedBytesMax && !memory.tryTake(groupId, bytes)) {
            // The session keeps the result of a command for the client's next attempt.
            return new GroupReply.Failed<>(
                    writes ? GroupReply.Failure.UNKNOWN : GroupReply.Failure.OVERLOADED,
                    "group " + groupId + ": too many responses are waiting for their clients");
        }
        return new GroupReply.Done<>(response);
    }

    /** A response has been written, or its client has gone. */
    public void release(long groupId, int bytes) {
        if (bytes > unchargedBytesMax) {
            memory.release(groupId, bytes);
        }
    }
}
