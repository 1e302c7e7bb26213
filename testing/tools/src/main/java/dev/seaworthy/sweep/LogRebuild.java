package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.storage.directory.HostLogRebuild;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A host starts with a request to rebuild its log, which may be on a disk of its own. Random damage rarely causes that.
 */
record LogRebuild(Map<Long, Integer> written) implements Trial {
    static Trial.Setup setUp(Random random) throws IOException {
        SimFileSystem files = Layouts.newMachine();
        Path data = Layouts.dataOf(files);
        LogRebuild trial = new LogRebuild(
                HostHistory.write(List.of(data), /* isDurable= */ false, random).written());
        String layout = Layouts.move(files, HostLogRebuild.logOf(data), random.nextInt(3));
        HostLogRebuild.request(data);
        return new Trial.Setup("one host" + layout, files.synced(), _ -> trial);
    }

    private static SweptCluster start(SimFileSystem files) {
        SweptCluster cluster = new SweptCluster(/* isDurable= */ false, files.faults());
        cluster.start(1, Layouts.dataOf(files));
        return cluster;
    }

    @Override
    public void run(SimFileSystem files) {
        start(files).stop();
    }

    @Override
    public void check(SimFileSystem files) throws IOException {
        SweptCluster cluster = start(files);
        cluster.settle();
        cluster.checkServes(written);
        cluster.stop();
        assertTrue(
                !SetAside.copiesOf(HostLogRebuild.logOf(Layouts.dataOf(files))).isEmpty(), "no old log is kept");
    }
}
