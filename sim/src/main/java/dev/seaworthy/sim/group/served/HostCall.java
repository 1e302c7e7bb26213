package dev.seaworthy.sim.group.served;

import dev.seaworthy.server.group.GroupReply;
import java.util.function.Consumer;

/**
 * A call as a host receives it.
 *
 * @param groupId the group that it concerns
 * @param writes whether it may change the state
 * @param name for the timeline
 */
public record HostCall<T>(long groupId, boolean writes, String name, Start<T> start) {
    /** Begins one attempt on the host's thread. */
    public interface Start<T> {
        /** @param done must be called once */
        void at(ClientPort port, Consumer<GroupReply<T>> done);
    }
}
