package dev.seaworthy.sim.group;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.WriteBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Damages the disk of the fragile host while its power is off, and informs the oracles first. */
final class DataLossInjector {
    private static final byte[] JOURNAL = {'J'};
    private static final byte[] AFTER_JOURNAL = {'K'};

    private final GroupWorld world;

    DataLossInjector(GroupWorld world) {
        this.world = world;
    }

    void inject(Fault fault, SimHost host, DrawSequence draws) {
        if (fault.kind() == FaultKind.LOSE_SUFFIX) {
            SharedDisk disk = host.disk;
            WriteBatch image = disk.image();
            byte[][] marks = marksOf(disk);
            world.after(world.untilHeal(fault.forNanos()), () -> {
                // Without a new mark, no commit has been acknowledged, and the loss of another one is no damage.
                if (host.disk == disk && !Arrays.deepEquals(marks, marksOf(disk))) {
                    loseCommits(host, image, draws);
                }
            });
            return;
        }
        host.failPower();
        if (fault.kind() == FaultKind.WIPE) {
            host.replaceDisk();
        } else {
            flipBit(host, HostFaults.groupOf(fault), draws);
        }
        host.startAfter(world.untilHeal(fault.forNanos()));
    }

    private static byte[][] marksOf(SharedDisk disk) {
        return new byte[][] {disk.keys.durableValue(Slot.MARK_A), disk.keys.durableValue(Slot.MARK_B)};
    }

    private void loseCommits(SimHost host, WriteBatch image, DrawSequence draws) {
        host.failPower();
        host.trace("loses the last commits of its shared log");
        host.lifeCycle.onSharedDamage();
        host.disk.rollBack(image);
        host.lifeCycle.onRolledBack();
        host.startAfter(draws.logUniform(1_000_000, world.timeoutNanos));
    }

    private void flipBit(SimHost host, long groupId, DrawSequence draws) {
        SharedDisk disk = host.disk;
        if (draws.percent(10)) {
            host.lifeCycle.onSharedDamage();
            List<byte[]> keys = new ArrayList<>(disk.keys.keys(JOURNAL, AFTER_JOURNAL));
            keys.add(SharedDisk.HOST_RECORD);
            flipBit(host, draws.oneOf(keys), draws);
            return;
        }
        List<StoredReplica> replicas = disk.registered();
        StoredReplica victim = replicas.stream()
                .filter(replica -> replica.id.groupId() == groupId && draws.percent(70))
                .findFirst()
                .orElseGet(() -> draws.oneOf(replicas));
        host.lifeCycle.onDamage(victim);
        List<String> snapshots = disk.blobs.names().stream()
                .filter(name -> name.startsWith(victim.blobPrefix()) && disk.blobs.size(name) > 0)
                .toList();
        if (!snapshots.isEmpty() && draws.percent(25)) {
            String name = draws.oneOf(snapshots);
            host.trace("has a bit flipped in the snapshot " + name);
            disk.blobs.flipBit(name, draws.below(Byte.SIZE * disk.blobs.size(name)));
        } else {
            flipBit(host, draws.oneOf(victim.keys()), draws);
        }
    }

    private static void flipBit(SimHost host, byte[] key, DrawSequence draws) {
        host.trace("has a bit flipped in the value of the key " + HexFormat.of().formatHex(key));
        host.disk.keys.flip(key, draws.below(Byte.SIZE * host.disk.keys.durableValue(key).length));
    }
}
