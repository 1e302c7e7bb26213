package dev.seaworthy.engine.group;

import java.util.ArrayDeque;

/**
 * Backpressure for the creation of groups. A new group costs heartbeats and elections until it goes quiet. If thousands
 * begin at once, their timeouts expire in the host's own queue, and none gets there. Only this host's replicas count.
 */
final class CreationThrottle {
    private static final int UNSETTLED_MAX = 128;

    /** A group that stays busy, or lacks a host, counts for so many of the longest election timeouts. */
    private static final int SETTLING_TIMEOUTS_MAX = 4;

    /** The same for one that has all its hosts but no leader, which is the sign of overload. */
    private static final int ELECTING_TIMEOUTS_MAX = 120;

    private record Created(Group group, long atNanos) {}

    private final HostContext host;
    private final ArrayDeque<Created> recent = new ArrayDeque<>();

    /** Negative if it has to be counted again. */
    private long unsettled;

    CreationThrottle(HostContext host) {
        this.host = host;
    }

    void onCreated(Group group) {
        recent.add(new Created(group, host.now));
        unsettled = -1;
    }

    void tick() {
        while (!recent.isEmpty() && timeoutsSince(recent.peek()) >= ELECTING_TIMEOUTS_MAX) {
            recent.remove();
        }
        unsettled = -1;
    }

    boolean admitsMore() {
        if (unsettled < 0) {
            unsettled = recent.stream().filter(this::isUnsettled).count();
        }
        return unsettled <= UNSETTLED_MAX;
    }

    private boolean isUnsettled(Created created) {
        Group group = created.group();
        return timeoutsSince(created) < SETTLING_TIMEOUTS_MAX
                ? !group.isQuiet()
                : group.leaderId() == 0 && group.isRunning() && hasAllHosts(group);
    }

    private boolean hasAllHosts(Group group) {
        return group.core().configuration().members().stream()
                .allMatch(it -> it.equals(group.id.member()) || host.peers.isUp(it));
    }

    private long timeoutsSince(Created created) {
        return (host.now - created.atNanos()) / host.options.limits().electionTimeoutMaxNanos();
    }
}
