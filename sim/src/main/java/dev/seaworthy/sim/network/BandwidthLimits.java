package dev.seaworthy.sim.network;

import dev.seaworthy.sim.scenario.FaultKind;
import java.util.List;

/** Tracks until when bandwidth-limited links are busy with the messages sent over them. Not thread safe. */
final class BandwidthLimits {
    /** The result for a message that the link drops. */
    static final long DROPPED = -1;

    private final int endpoints;
    private final long[] busyUntilNanos;

    BandwidthLimits(int endpoints) {
        this.endpoints = endpoints;
        this.busyUntilNanos = new long[(endpoints + 1) * (endpoints + 1)];
    }

    /**
     * When the last byte of a message leaves, in virtual nanoseconds; {@link #DROPPED} if the link's queue is too long.
     */
    long departureNanos(long nowNanos, int from, int to, int bytes, List<NetworkFaultBurst> storms) {
        long at = nowNanos;
        for (int i = 0; i < storms.size(); i++) {
            NetworkFaultBurst storm = storms.get(i);
            if (storm.kind() != FaultKind.BANDWIDTH || !storm.affects(from, to)) {
                continue;
            }
            int link = from * (endpoints + 1) + to;
            long begin = Math.max(nowNanos, busyUntilNanos[link]);
            if (begin - nowNanos > storm.delayMaxNanos()) {
                return DROPPED;
            }
            // The bytes that remain when the fault ends leave at full speed.
            long latest = Math.max(begin, storm.endNanos());
            busyUntilNanos[link] = Math.min(begin + storm.transmissionNanos(bytes), latest);
            at = Math.max(at, busyUntilNanos[link]);
        }
        return at;
    }

    long writableNanos(int from, int to, List<NetworkFaultBurst> storms) {
        long limitedUntilNanos = 0;
        for (NetworkFaultBurst storm : storms) {
            if (storm.kind() == FaultKind.BANDWIDTH && storm.affects(from, to)) {
                limitedUntilNanos = Math.max(limitedUntilNanos, storm.endNanos());
            }
        }
        return Math.min(limitedUntilNanos, busyUntilNanos[from * (endpoints + 1) + to]);
    }
}
