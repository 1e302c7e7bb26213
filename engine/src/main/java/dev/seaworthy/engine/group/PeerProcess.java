package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** One process of another host, from its start until the next one, as this host sees it. Changed by {@link Peers}. */
final class PeerProcess {
    /** The boot of a host that has not been heard from. */
    static final long UNKNOWN_BOOT = 0;

    private static final int RESIGNATIONS_PER_HEARTBEAT_MAX = 4096;

    final Member host;
    final long boot;

    /** The items of the current run. */
    final List<Bundle.Item> outbox = new ArrayList<>();

    /** The lost leaderships that it has not acknowledged: the newest term, by group. */
    final TreeMap<Long, Long> resignations = new TreeMap<>();

    BundleTransport.Bundler bundler;
    long heartbeatNanos;
    long contactNanos;
    boolean up;

    /** Whether its present silence has been excused once, because this host was paused. */
    boolean excused;

    /** How often this host has found it silent. */
    int suspicions;

    /** Its newest bundle, without the items; null if there is none. */
    Bundle latest;

    /** @param nowNanos when its silence begins to count */
    PeerProcess(Member host, long boot, long nowNanos) {
        this.host = host;
        this.boot = boot;
        contactNanos = nowNanos;
        heartbeatNanos = nowNanos;
    }

    long nodeId() {
        return host.nodeId();
    }

    void add(Bundle.Item item) {
        outbox.add(item);
    }

    /** Queues unacknowledged resignations again. */
    void repeatResignations() {
        resignations.entrySet().stream()
                .limit(RESIGNATIONS_PER_HEARTBEAT_MAX)
                .forEach(it -> add(new Bundle.Resigned(it.getKey(), it.getValue())));
    }
}
