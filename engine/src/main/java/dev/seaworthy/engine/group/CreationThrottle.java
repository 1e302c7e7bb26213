package dev.seaworthy.engine.group;

import java.util.ArrayList;
import java.util.List;

/**
 * Backpressure for the creation of groups. A new group costs heartbeats and elections until it goes quiet. If thousands
 * begin at once, their timeouts expire in the host's own queue, and none gets there. Only this host's replicas count.
 */
final class CreationThrottle {
    private static final int UNSETTLED_MAX = 256;

    /** A group that stays busy, or has no quorum, counts for so many of the longest election timeouts. */
    private static final int SETTLING_TIMEOUTS_MAX = 4;

    private record Created(Group group, long untilNanos) {}

    private final HostContext host;
    private final List<Created> unsettled = new ArrayList<>();

    CreationThrottle(HostContext host) {
        this.host = host;
    }

    void onCreated(Group group) {
        unsettled.add(new Created(
                group, host.now + SETTLING_TIMEOUTS_MAX * host.options.limits().electionTimeoutMaxNanos()));
    }

    void tick() {
        unsettled.removeIf(it -> it.group().isQuiet() || host.now >= it.untilNanos());
    }

    boolean admitsMore() {
        return unsettled.size() <= UNSETTLED_MAX;
    }
}
