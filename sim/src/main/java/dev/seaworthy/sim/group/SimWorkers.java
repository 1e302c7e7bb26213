package dev.seaworthy.sim.group;

import dev.seaworthy.sim.disk.MarkOracle;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.util.ArrayList;
import java.util.List;

/**
 * The disk's threads of one process. A job takes effect at one moment between its submission and its completion, and
 * jobs overtake each other. The end of the process interrupts the pending ones at any write.
 */
public final class SimWorkers implements StorageWorkers {
    private static final int WRITES_OF_JOB_MAX = 8;
    private static final int READS_OF_JOB_MAX = 5;
    private static final int SHORTAGE_PERCENT = 15;

    private final World world;
    private final HostCluster cluster;
    private final HostProcess process;
    private final SimHost machine;
    private final DrawSequence draws;
    private final MarkOracle marks;
    private final List<Runnable> pending = new ArrayList<>();
    private int logJobs;

    SimWorkers(HostCluster cluster, HostProcess process, int number) {
        this.cluster = cluster;
        world = cluster.world;
        this.process = process;
        machine = process.machine;
        marks = new MarkOracle(
                machine.id, machine.disk.keys, cluster.spec.storage().markNanos(), world);
        draws = world.draws(RandomStream.DISK, machine.id, number);
    }

    @Override
    public void submit(Lane lane, Runnable work, Runnable done) {
        pending.add(work);
        logJobs += lane == Lane.LOG ? 1 : 0;
        long submittedNanos = process.localNanos();
        later(() -> {
            pending.remove(work);
            if (lane == Lane.LOAD || lane == Lane.TRANSFER) {
                mayLackDescriptor();
            }
            long written = machine.disk.keys.written();
            long failedReads = machine.disk.blobs.failedReads();
            work.run();
            machine.disk.blobs.lackDescriptorAfter(-1);
            if (lane == Lane.TRANSFER && machine.disk.blobs.failedReads() > failedReads) {
                process.snapshotRate.onReadFailed();
            }
            machine.disk.volume.completeSyncs();
            if (lane == Lane.LOG) {
                process.onLogJobEnded();
                if (machine.disk.keys.written() > written) {
                    marks.onChanceToSync(submittedNanos);
                }
            }
            later(() -> process.execute(host -> {
                if (lane == Lane.LOG) {
                    logJobs--;
                    marks.onJobEnded(process.localNanos());
                }
                done.run();
            }));
        });
    }

    /** Sometimes lets one of the next reads of a snapshot find no file descriptor, until the caller ends that. */
    void mayLackDescriptor() {
        if (world.now() < world.scenario().healNanos() && draws.percent(SHORTAGE_PERCENT)) {
            machine.disk.blobs.lackDescriptorAfter(draws.below(READS_OF_JOB_MAX));
        }
    }

    /** Runs an action after half the duration of a job, unless the process ends first. */
    void later(Runnable action) {
        long nanosMax = cluster.spec.hosts().jobNanos() / 2;
        machine.hardware.work().job(draws.between(nanosMax / 8, nanosMax), action);
    }

    public boolean isWriting() {
        return logJobs > 0;
    }

    void interrupt() {
        for (Runnable work : pending) {
            if (draws.percent(60)) {
                machine.disk.volume.failAfter(draws.below(WRITES_OF_JOB_MAX));
                work.run();
                machine.disk.volume.completeSyncs();
            }
        }
    }
}
