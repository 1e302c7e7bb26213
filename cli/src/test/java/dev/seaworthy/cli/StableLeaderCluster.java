package dev.seaworthy.cli;

import dev.seaworthy.cli.node.LocalCluster;
import java.nio.file.Path;
import java.util.List;

/** Three processes for tests that count on their leader, which a busy machine must then not depose. */
public final class StableLeaderCluster implements LocalCluster.Launch {
    private StableLeaderCluster() {}

    /** A new cluster in this folder, of which nothing runs. */
    public static LocalCluster in(Path folder) {
        return new LocalCluster(folder, LocalCluster.in(folder, 3).clients(), new StableLeaderCluster());
    }

    @Override
    public List<String> options(long node) {
        return List.of("--election-timeout-millis", "2000");
    }
}
