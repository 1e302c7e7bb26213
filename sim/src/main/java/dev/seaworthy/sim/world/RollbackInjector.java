package dev.seaworthy.sim.world;

import dev.seaworthy.sim.disk.Volume;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;

/**
 * Injects {@link FaultKind#ROLLBACK}. A replica may vote before any leader has noticed its rollback, and no protocol
 * can prevent that. So the disk goes back only at a moment when such a vote would be harmless.
 */
record RollbackInjector(World world, Cluster cluster, int id) {
    /** Copies the disk, between two processes. */
    void begin(Fault fault) {
        Node node = cluster.node(id);
        Volume volume = world.machine(id).volume();
        if (!node.isUp() || volume.keys().files().hasDamagedBlock()) {
            return;
        }
        node.crash();
        Runnable copy = volume.backUp();
        node.start();
        if (fault.id() % 2 == 0) {
            // The copy is then two starts old.
            node.crash();
            node.start();
        }
        world.after(fault.forNanos(), () -> restore(volume, copy));
    }

    private void restore(Volume volume, Runnable copy) {
        Node node = cluster.node(id);
        if (world.now() >= world.scenario().healNanos()
                || !volume.equals(world.machine(id).volume())) {
            return;
        }
        if (node.isUp()
                && !volume.keys().files().hasDamagedBlock()
                && !world.faults().isActive(FaultKind.LULL)
                && cluster.toleratesLoss(FaultKind.ROLLBACK, id)) {
            world.faults().countFault(FaultKind.ROLLBACK);
            world.disturbances().occur(id);
            node.crash();
            world.emit(() -> new MachineEvent.ApplicationStep(id, "is left with an older copy of its disk"));
            node.rollBack(copy);
            node.start();
        } else {
            world.after(world.scenario().limits().heartbeatNanos(), () -> restore(volume, copy));
        }
    }
}
