package dev.seaworthy.sim.disk;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides when each sync, read and snapshot write completes. On one disk, syncs complete in the order in which they
 * began, and so do reads. The duration of an operation is a draw keyed by the node, by the operation's identity, and by
 * how many operations of that identity the node has begun. Not thread safe.
 */
public final class DiskLatencyModel {
    private static final int OCCURRENCE_SHIFT = 1;
    private static final int BASE = 0;
    private static final int SLOW = 1;
    private static final int READ = 1;
    private static final int SNAPSHOT = 2;
    private static final long SLOW_MEAN_MIN_NANOS = 5_000_000;
    /** Slow enough for followers to time out while their leader waits for its disk. */
    private static final int SLOW_MEAN_ELECTION_TIMEOUTS = 2;

    private record Slowness(int node, long meanNanos) {}

    private final DiskSpec spec;
    private final KeyedRandom draws;
    private final long electionTimeoutMaxNanos;
    private final long[] lastDoneNanos;
    private final long[] lastReadNanos;
    private final TreeMap<Integer, Slowness> slownesses = new TreeMap<>();
    private final LongMap occurrences = new LongMap();

    /** Creates the disk times of a scenario, with no active fault. */
    public DiskLatencyModel(Scenario scenario, KeyedRandom draws) {
        this.spec = scenario.disk();
        this.draws = draws;
        this.electionTimeoutMaxNanos = scenario.limits().electionTimeoutMaxNanos();
        this.lastDoneNanos = new long[scenario.nodes() + 1];
        this.lastReadNanos = new long[scenario.nodes() + 1];
    }

    /**
     * Begins a period of slow syncs.
     *
     * @param fault the fault that begins
     * @param node the node whose disk becomes slow, from 1; 0 for all nodes
     * @throws IllegalArgumentException if the fault is of another kind, or there is no such node
     */
    public void begin(Fault fault, int node) {
        if (fault.kind() != FaultKind.SLOW_DISK || node < 0 || node >= lastDoneNanos.length) {
            throw new IllegalArgumentException(
                    "no disk can begin fault " + fault.id() + ", " + fault.kind() + " at node " + node);
        }
        long meanMaxNanos = Math.max(SLOW_MEAN_MIN_NANOS, SLOW_MEAN_ELECTION_TIMEOUTS * electionTimeoutMaxNanos);
        long meanNanos = draws.logUniform(SLOW_MEAN_MIN_NANOS, meanMaxNanos, RandomStream.STORM, fault.id(), 0, 0);
        slownesses.put(fault.id(), new Slowness(node, meanNanos));
    }

    /** Ends a period of slow syncs; has no effect if it is not active. */
    public void end(Fault fault) {
        slownesses.remove(fault.id());
    }

    /** Ends every period of slow syncs. */
    public void endAll() {
        slownesses.clear();
    }

    /**
     * When a sync that begins now completes, in virtual nanoseconds.
     *
     * @param nowNanos when it begins
     * @param node the node whose disk syncs
     * @param identity 64 bits that identify the batch
     */
    public long doneNanos(long nowNanos, int node, long identity) {
        long key = occurrences.increment(Digest.mix(identity + Digest.mix(node))) << OCCURRENCE_SHIFT;
        long takes = spec.syncMinNanos()
                + draws.exponential(spec.syncMeanNanos(), RandomStream.DISK, node, identity, key | BASE);
        lastDoneNanos[node] = Math.max(lastDoneNanos[node], nowNanos + takes + slownessNanos(node, identity, key));
        return lastDoneNanos[node];
    }

    /** How much longer the active faults make an operation. Identity and key select the draws. */
    public long slownessNanos(int node, long identity, long key) {
        long takes = 0;
        for (Map.Entry<Integer, Slowness> entry : slownesses.entrySet()) {
            Slowness slowness = entry.getValue();
            if (slowness.node() == 0 || slowness.node() == node) {
                long what = Digest.mix(identity ^ Digest.mix(entry.getKey()));
                takes += draws.exponential(slowness.meanNanos(), RandomStream.DISK, node, what, key | SLOW);
            }
        }
        return takes;
    }

    /**
     * When a read of old entries or of a snapshot chunk that begins now completes, in virtual nanoseconds.
     *
     * @param identity 64 bits that identify what is read
     */
    public long readNanos(long nowNanos, int node, long identity) {
        long takes = work(spec.readMeanNanos(), node, identity, READ);
        lastReadNanos[node] = Math.max(lastReadNanos[node], nowNanos + takes);
        return lastReadNanos[node];
    }

    /**
     * When a snapshot write that begins now completes, in virtual nanoseconds; a sync follows.
     *
     * @param identity 64 bits that identify the snapshot
     */
    public long snapshotNanos(long nowNanos, int node, long identity) {
        return nowNanos + work(spec.snapshotMeanNanos(), node, identity, SNAPSHOT);
    }

    private long work(long meanNanos, int node, long identity, int kind) {
        long what = Digest.mix(identity) + kind;
        return draws.exponential(
                meanNanos,
                RandomStream.DISK_WORK,
                node,
                what,
                occurrences.increment(Digest.mix(what + Digest.mix(node))));
    }

    /** The process of a node has ended: nothing is in progress on its disk any more. */
    public void crashed(int node) {
        lastDoneNanos[node] = 0;
        lastReadNanos[node] = 0;
    }
}
