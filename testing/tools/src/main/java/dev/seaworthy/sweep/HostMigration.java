package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertCompletes;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** {@code storage migrate} and {@code storage upgrade}. At any moment, the host can start with all its logs. */
record HostMigration(Map<Long, Integer> written) implements Trial {
    static Trial.Setup setUp(Random random) throws IOException {
        SimFileSystem files = Layouts.newMachine();
        Path data = Layouts.dataOf(files);
        HostMigration trial = new HostMigration(
                HostHistory.write(List.of(data), /* isDurable= */ false, random).written());
        if (random.nextBoolean()) {
            // The format of the first hosts, which only these trials upgrade.
            LogMigration.migrate(data, LogStoreKind.SEGMENTS);
            LogMigration.migrate(new LogFolder(data, LogStoreKind.LEVELDB).withFormat(4));
        }
        String layout = Layouts.vary(files, random);
        Layouts.giveToNode(data);
        return new Trial.Setup("one host" + layout, files.synced(), _ -> trial);
    }

    @Override
    public void run(SimFileSystem files) {
        Path data = Layouts.dataOf(files);
        LogMigration.upgradeFormat(data);
        LogMigration.migrate(data, LogStoreKind.SEGMENTS);
        LogMigration.migrate(data, LogStoreKind.LEVELDB);
        files.faults().suspend(() -> assertCompletes(() -> Layouts.checkOwnedByNode(data)));
    }

    @Override
    public void checkInterrupted(SimFileSystem files) {
        SweptCluster cluster = new SweptCluster(/* isDurable= */ false, files.faults());
        cluster.start(1, Layouts.dataOf(files));
        cluster.settle();
        cluster.checkServes(written);
        cluster.stop();
    }

    @Override
    public void check(SimFileSystem files) {
        assertTrue(!LogMigration.upgradeFormat(Layouts.dataOf(files)));
        checkInterrupted(files);
    }
}
