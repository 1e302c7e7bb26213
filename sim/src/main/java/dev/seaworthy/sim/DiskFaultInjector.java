package dev.seaworthy.sim;

import dev.seaworthy.sim.disk.InjectedErrorException;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.storage.StoreException;

/** The errors that lie in wait for a machine's process on its disk. Not thread safe. */
final class DiskFaultInjector {
    private static final int ERROR = 8;
    private static final long WRITES_BEFORE_ERROR = 12;

    private final SimNode node;
    private final World world;
    private boolean failsRead;
    private boolean lostRead;

    /** Whether the running process has met an injected error; whatever it asks of its disk then fails as well. */
    private boolean errorHit;

    DiskFaultInjector(SimNode node, World world) {
        this.node = node;
        this.world = world;
    }

    /** Arms an error: a read, or a write or sync, is going to fail. */
    void arm(Fault fault) {
        if (fault.kind() == FaultKind.READ_ERROR) {
            failsRead = true;
            return;
        }
        int writes = (int) world.draws().below(WRITES_BEFORE_ERROR, RandomStream.DAMAGE, node.id(), fault.id(), ERROR);
        if (fault.kind() == FaultKind.SNAPSHOT_ERROR) {
            node.storage().blobs().failAfter(writes / 2);
        } else {
            node.storage().disk().failAfter(writes);
        }
    }

    /** Cancels armed errors. */
    void disarm() {
        failsRead = false;
        node.storage().disk().failNextRead(false);
        node.storage().blobs().failNextRead(false);
        node.storage().disk().failAfter(-1);
        node.storage().blobs().failAfter(-1);
    }

    /** Whether an injected error has kept the running process from restoring a snapshot. */
    boolean lostRead() {
        return lostRead;
    }

    /** The process has met an error, which must have been injected. */
    void onError(FaultKind met, StoreException e) {
        errorHit |= InjectedErrorException.isCauseOf(e);
        if (!errorHit) {
            world.report(
                    "Disk",
                    "ERROR_WITHOUT_FAULT",
                    node.place(),
                    " has a disk error that no fault caused: ",
                    e.getMessage());
        }
        world.faults().countFault(met);
        node.onStorageFailed(e.getMessage());
    }

    /** The same for a failure that a job has caught. One that is not the disk's ends the run. */
    void onFailure(FaultKind met, Throwable cause) {
        if (cause instanceof StoreException error) {
            onError(met, error);
        } else if (cause instanceof Error error) {
            throw error;
        } else {
            throw cause instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(cause);
        }
    }

    /** Whether the read that begins now has to fail, which uses up the armed error. */
    boolean failsRead() {
        boolean fails = failsRead;
        failsRead = false;
        return fails;
    }

    /** Notes whether an error in restoring a snapshot was injected, and returns it. */
    <E extends Exception> E onRestoreError(E error) {
        lostRead |= InjectedErrorException.isCauseOf(error);
        return error;
    }

    /** The process has ended. */
    void onProcessEnded() {
        errorHit = false;
        lostRead = false;
        disarm();
    }
}
