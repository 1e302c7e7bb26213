package dev.seaworthy.sim.member.storage;

import dev.seaworthy.sim.disk.InjectedErrorException;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.StoreException;

/** The errors that lie in wait for a machine's process on its disk. Not thread safe. */
public final class DiskFaultInjector {

    private final StorageOwner node;
    private final World world;
    private boolean failsRead;
    private boolean lostRead;

    /** Whether the running process has met an injected error; whatever it asks of its disk then fails as well. */
    private boolean errorHit;

    DiskFaultInjector(StorageOwner node, World world) {
        this.node = node;
        this.world = world;
    }

    /** Sets whether the next read of entries or of a snapshot fails. */
    public void failNextRead(boolean fails) {
        failsRead = fails;
    }

    /** Whether an injected error has kept the running process from restoring a snapshot. */
    public boolean lostRead() {
        return lostRead;
    }

    /** The process has met an error, which must have been injected. */
    void onError(FaultKind met, StoreException e) {
        errorHit |= InjectedErrorException.isCauseOf(e);
        if (!errorHit) {
            world.report(
                    "Disk",
                    "ERROR_WITHOUT_FAULT",
                    "n" + node.id(),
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
        failsRead = false;
    }
}
