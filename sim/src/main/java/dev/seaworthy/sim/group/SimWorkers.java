package dev.seaworthy.sim.group;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.util.ArrayList;
import java.util.List;

/**
 * The disk's threads of one process. A job takes effect at one moment between its submission and its completion, and
 * jobs overtake each other. The end of the process interrupts the pending ones at any write.
 */
final class SimWorkers implements StorageWorkers {
    private static final int WRITES_OF_JOB_MAX = 8;
    private static final int READS_OF_JOB_MAX = 5;
    private static final int SHORTAGE_PERCENT = 15;

    private final GroupWorld world;
    private final HostProcess process;
    private final SimHost machine;
    private final DrawSequence draws;
    private final List<Runnable> pending = new ArrayList<>();

    SimWorkers(GroupWorld world, HostProcess process, int number) {
        this.world = world;
        this.process = process;
        machine = process.machine;
        draws = world.draws(RandomStream.DISK, machine.id, number);
    }

    @Override
    public void submit(Lane lane, Runnable work, Runnable done) {
        pending.add(work);
        later(() -> {
            pending.remove(work);
            if (lane == Lane.LOAD || lane == Lane.TRANSFER) {
                mayLackDescriptor();
            }
            long failedReads = machine.disk.blobs.failedReads();
            work.run();
            machine.disk.blobs.lackDescriptorAfter(-1);
            if (lane == Lane.TRANSFER && machine.disk.blobs.failedReads() > failedReads) {
                process.snapshotRate.onReadFailed();
            }
            machine.disk.completeSyncs();
            if (lane == Lane.LOG) {
                process.onLogJobEnded();
            }
            later(() -> process.execute(host -> done.run()));
        });
    }

    /** Sometimes lets one of the next reads of a snapshot find no file descriptor, until the caller ends that. */
    void mayLackDescriptor() {
        if (world.now() < world.scenario.healNanos() && draws.percent(SHORTAGE_PERCENT)) {
            machine.disk.blobs.lackDescriptorAfter(draws.below(READS_OF_JOB_MAX));
        }
    }

    /** Runs an action after half the duration of a job, unless the process ends first. */
    void later(Runnable action) {
        long nanosMax = machine.slowDisks > 0
                ? world.timeoutNanos / 2
                : world.spec.hosts().jobNanos() / 2;
        world.after(draws.between(nanosMax / 8, nanosMax), () -> runUnlessStalled(action));
    }

    private void runUnlessStalled(Runnable action) {
        if (process.hasEnded()) {
            return;
        }
        if (machine.stalledDisks > 0) {
            world.after(draws.between(1, world.timeoutNanos / 4), () -> runUnlessStalled(action));
        } else {
            action.run();
        }
    }

    void interrupt() {
        for (Runnable work : pending) {
            if (draws.percent(60)) {
                machine.disk.failAfter(draws.below(WRITES_OF_JOB_MAX));
                work.run();
                machine.disk.completeSyncs();
            }
        }
    }
}
