package dev.seaworthy.bench.node;

import dev.seaworthy.cli.node.LogStoreOption;
import dev.seaworthy.storage.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code store}: the costs that grow with the number of keys. */
@Command(
        name = "store",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Three nodes with many keys, then three etcd servers if etcd is on the PATH: memory, catching"
                + " up by snapshot, counts and pages, restart, large deletes, compactions and revocations beside"
                + " another client's puts, watches that resume, and a full store.")
public final class StoreBench implements Callable<Integer> {
    private static final int NODES = 3;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--keys", paramLabel = "N", description = "Keys of 11 + 100 bytes; default: 1000000.")
    private int keys = 1_000_000;

    @Option(
            names = "--jvm",
            split = " ",
            paramLabel = "OPTIONS",
            description = "Options of the nodes' JVMs; default: ${DEFAULT-VALUE}.",
            defaultValue = "-XX:+UseG1GC -XX:MaxGCPauseMillis=25 -Xmx1g")
    private List<String> jvm;

    @Option(
            names = "--baseline",
            paramLabel = "JAR",
            description = "Also run another build: its bench/target/seaworthy-bench.jar.")
    private Path baseline;

    @Option(names = "--alone", description = "Without etcd.")
    private boolean withoutEtcd;

    @Mixin
    private LogStoreOption logStore;

    @Override
    public Integer call() throws Exception {
        List<SeaworthyServers.Build> builds = new ArrayList<>(List.of(SeaworthyServers.Build.CURRENT));
        if (baseline != null) {
            builds.add(SeaworthyServers.Build.baseline(baseline));
        }
        Optional<Path> etcd = withoutEtcd ? Optional.empty() : EtcdServers.program();
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "store-bench");
        try {
            for (SeaworthyServers.Build build : builds) {
                Path folder = root.resolve("build-" + builds.indexOf(build));
                ServerCluster servers = SeaworthyServers.createCluster(folder, build, NODES, jvm, logStore.kind())
                        .start();
                new StoreMeasurements(servers, keys, true).run();
            }
            if (etcd.isPresent()) {
                new StoreMeasurements(EtcdServers.start(etcd.get(), root.resolve("etcd"), NODES), keys, false).run();
            }
            return 0;
        } finally {
            Directories.delete(root);
        }
    }
}
