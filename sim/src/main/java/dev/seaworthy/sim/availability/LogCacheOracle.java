package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaControl;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.scenario.FailureSignature;

/** Checks that a replica keeps a bounded part of its log in memory, whatever its followers lack. */
public final class LogCacheOracle {
    private static final FailureSignature UNBOUNDED = new FailureSignature("Memory", "LOG_CACHE_EXCEEDED");

    private LogCacheOracle() {}

    /** Checks a running replica between two of its turns. */
    public static void check(ReplicaSet replicas, int node, long bytesMax) {
        Replica replica = replicas.replica(node);
        long last = Math.min(replica.appliedIndex(), replica.core().durableIndex());
        long bytes = 0;
        for (long index = new ReplicaControl(replica).firstCachedIndex(); index <= last; index++) {
            bytes += replicas.oracles().committedEntry(index).payload().length;
        }
        if (bytes > bytesMax && !replica.core().isHalted()) {
            replicas.report(
                    UNBOUNDED,
                    Sentence.node(node),
                    " keeps " + bytes + " bytes of applied entries in memory, with a limit of " + bytesMax);
        }
    }
}
