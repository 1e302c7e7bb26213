package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.RaftCore;

/**
 * Decides which entries leave the {@link LogCache}. Those that are applied and durable stay only for followers that
 * lack them: the garbage collector copies whatever stays, several times, and the replica stands still meanwhile. Not
 * thread safe.
 */
final class EvictionPolicy {
    private final long bytesMax;
    private final int recentEntries;

    /** The followers are looked at only now and then, because that costs more than an entry does. */
    private long nextCheckIndex;

    EvictionPolicy(ReplicaOptions options) {
        bytesMax = options.logCacheBytesMax();
        recentEntries = options.core().internalLimits().recentEntries();
    }

    /** @param blocked whether applying waits for the external state */
    void evict(LogCache log, RaftCore core, long appliedIndex, boolean blocked) {
        long settled = Math.min(appliedIndex, core.durableIndex());
        // While older entries wait for a disk, new ones must not pile up in memory behind them.
        boolean replays = blocked || appliedIndex + 1 < log.firstIndex();
        log.evict(replays ? Math.min(core.commitIndex(), core.durableIndex()) : settled, bytesMax);
        long unneeded = settled - recentEntries;
        if (unneeded > nextCheckIndex) {
            nextCheckIndex = unneeded + recentEntries / 4;
            for (PeerStatus peer : core.status().peers()) {
                unneeded = Math.min(unneeded, peer.matchIndex());
            }
            log.compactTo(unneeded);
        }
    }
}
