package dev.seaworthy.sim.group;

import dev.seaworthy.sim.disk.LevelDbModel;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.group.disk.SharedDisk;
import dev.seaworthy.sim.group.disk.StoredReplica;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.records.KeyLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** Damages the disk of the fragile host while its power is off, and informs the oracles first. */
record DataLossInjector(World world) {
    private static final byte[] JOURNAL = {'J'};
    private static final byte[] AFTER_JOURNAL = {'K'};

    void inject(Fault fault, SimHost host, DrawSequence draws) {
        if (fault.kind() == FaultKind.WIPE) {
            host.replaceDisk();
        } else if (fault.kind() == FaultKind.LOSE_FILES) {
            loseFiles(host, draws);
        } else if (fault.kind() == FaultKind.LOSE_SUFFIX) {
            loseCommits(host, false, draws);
        } else if (world.scenario().disk().store() == null || draws.percent(50)) {
            flipBit(host, Objects.requireNonNullElse(fault.group(), HostCluster.NO_GROUP), draws);
        } else if (draws.percent(50)) {
            loseCommits(host, true, draws);
        } else {
            byte[] key = draws.oneOf(host.disk.keys.keys(new byte[0], new byte[] {-1}));
            int tables = 2 + draws.below(3);
            if (draws.percent(30)) {
                // The scan of the replica before it runs on into this block.
                key = draws.oneOf(host.disk.registered()).keys().stream()
                        .findFirst()
                        .orElse(key);
            }
            emitBitRot(host, "the block with the " + describe(key));
            host.disk.keys.files().damageBlock(key, tables);
        }
    }

    /** The other kinds of files are part of the shared log. */
    private static void loseFiles(SimHost host, DrawSequence draws) {
        if (host.applications.owners().isEmpty() || draws.percent(30)) {
            host.trace("loses its snapshots");
            host.disk.registered().forEach(host.lifeCycle::onDamage);
            host.disk.blobs.loseAll();
        } else {
            host.disk.registered().stream()
                    .filter(it -> host.applications.owners().contains(it.id))
                    .forEach(host.lifeCycle::onDamage);
            host.applications.loseFiles(draws);
        }
    }

    private void loseCommits(SimHost host, boolean evident, DrawSequence draws) {
        LevelDbModel files = host.disk.keys.files();
        // Exact marks may show that the last commit was never acknowledged, and then its loss is no damage.
        if (files.batchesInLogFile() < 2) {
            return;
        }
        world.emit(() -> evident
                ? new DiskEvent.Rotted(host.id, "its log file")
                : new DiskEvent.Step(host.id, "loses the last commits of its shared log"));
        host.lifeCycle.onSharedDamage();
        // Short cuts escape late marks, and long ones take the creation of replicas.
        int most = files.batchesInLogFile();
        files.cutLogFile(
                (int) (evident && draws.percent(60) ? draws.logUniform(2, most) : draws.between(2, most)), evident);
        host.lifeCycle.onRolledBack();
    }

    private void flipBit(SimHost host, long groupId, DrawSequence draws) {
        SharedDisk disk = host.disk;
        if (draws.percent(10)) {
            host.lifeCycle.onSharedDamage();
            List<byte[]> keys = new ArrayList<>(disk.keys.keys(JOURNAL, AFTER_JOURNAL));
            keys.add(SharedDisk.hostRecordKey());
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
            emitBitRot(host, "the snapshot " + name);
            disk.blobs.flipBit(name, draws.below(Byte.SIZE * disk.blobs.size(name)));
        } else {
            flipBit(host, draws.oneOf(victim.keys()), draws);
        }
    }

    private void flipBit(SimHost host, byte[] key, DrawSequence draws) {
        emitBitRot(host, "the " + describe(key));
        host.disk.keys.flip(key, draws.below(Byte.SIZE * host.disk.keys.durableValue(key).length));
    }

    private void emitBitRot(SimHost host, String what) {
        world.emit(() -> new DiskEvent.Rotted(host.id, what));
    }

    private static String describe(byte[] key) {
        return key.length > StoredReplica.PREFIX_BYTES
                ? KeyLayout.describe(Arrays.copyOfRange(key, StoredReplica.PREFIX_BYTES, key.length)) + " of group "
                        + StoredReplica.ownerOf(key, 1).groupId()
                : "record of key 0x" + HexFormat.of().formatHex(key);
    }
}
