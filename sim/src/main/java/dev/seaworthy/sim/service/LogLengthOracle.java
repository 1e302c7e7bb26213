package dev.seaworthy.sim.service;

import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.world.World;

/** Checks that a replica that serves compacts the log on its disk, whatever the other members lack. */
public final class LogLengthOracle {
    private static final FailureSignature UNBOUNDED = new FailureSignature("Disk", "GROWS_WITHOUT_BOUND");

    /** For how many progress units a replica that serves may keep what it no longer needs. */
    private static final int RETAINED_UNITS = 15;

    private final World world;
    private final ServiceModel service;

    /** By node, up to where its log has to be compacted, and since when. */
    private final long[] dueIndex;

    private final long[] dueNanos;

    public LogLengthOracle(World world, ServiceModel service) {
        this.world = world;
        this.service = service;
        dueIndex = new long[world.scenario().nodes() + 1];
        dueNanos = new long[dueIndex.length];
    }

    /**
     * Checks a running replica. Called periodically.
     *
     * @param firstIndex the first entry on its disk
     * @param compactableIndex the last entry that it does not have to keep
     * @param sendsCheckpoint whether it has recently sent a checkpoint, whose receiver needs the entries after it
     */
    public void check(int node, long firstIndex, long compactableIndex, boolean sendsCheckpoint) {
        String excuse = service.excuse(node, world.now());
        if (excuse == null && sendsCheckpoint) {
            excuse = "it keeps its log for a checkpoint";
        }
        if (!world.judges(Check.DISK_IS_BOUNDED, excuse) || firstIndex > dueIndex[node]) {
            dueIndex[node] = compactableIndex;
            dueNanos[node] = world.now();
        } else if (world.now() - dueNanos[node] > retainedNanos()) {
            service.replicas()
                    .report(
                            UNBOUNDED,
                            Sentence.node(node),
                            " serves, but has not compacted its log beyond ",
                            Sentence.index(dueIndex[node]),
                            " for ",
                            (world.now() - dueNanos[node]) / 1_000_000,
                            " ms");
        }
    }

    private long retainedNanos() {
        return RETAINED_UNITS
                * (world.scenario().progressUnitNanos()
                        + world.scenario().disk().snapshotMeanNanos());
    }
}
