package dev.seaworthy.bench.node;

import dev.seaworthy.cli.node.LoopbackPorts;
import dev.seaworthy.node.transport.HostPort;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts etcd with its default settings, which sync every write, and a quota large enough for the benchmarks. */
final class EtcdServers {
    private static final String QUOTA_BYTES = Long.toString(8L << 30);

    private EtcdServers() {}

    /** The etcd program, if it is on the path. */
    static Optional<Path> program() {
        for (String folder : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)) {
            Path program = Path.of(folder, "etcd");
            if (Files.isExecutable(program) && !Files.isDirectory(program)) {
                return Optional.of(program);
            }
        }
        return Optional.empty();
    }

    /** Starts a new cluster in this folder, which is created. */
    static ServerCluster start(Path program, Path folder, int nodes, ClusterSecurity security) throws IOException {
        List<HostPort> ports = LoopbackPorts.free(2 * nodes);
        List<String> peers = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            peers.add("n" + i + "=" + security.url(ports.get(nodes + i)));
        }
        List<ServerProcess> processes = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            Path home = Files.createDirectories(folder.resolve("node-" + i));
            List<String> command = new ArrayList<>(command(program));
            command.addAll(memberFlags("n" + i, home, ports.get(i), ports.get(nodes + i), security));
            command.addAll(List.of("--initial-cluster=" + String.join(",", peers), "--initial-cluster-state=new"));
            command.addAll(security.etcdFlags());
            processes.add(ServerProcess.start(command, ports.get(i), home.resolve("log")));
        }
        return ServerCluster.of("etcd", processes, security);
    }

    static List<String> command(Path program) {
        return List.of(program.toString(), "--quota-backend-bytes=" + QUOTA_BYTES, "--logger=zap", "--log-level=warn");
    }

    /** The flags that describe one member. Seaworthy takes them, too. */
    static List<String> memberFlags(String name, Path home, HostPort client, HostPort peer, ClusterSecurity security) {
        return List.of(
                "--name=" + name,
                "--data-dir=" + home.resolve("data"),
                "--listen-peer-urls=" + security.url(peer),
                "--initial-advertise-peer-urls=" + security.url(peer),
                "--listen-client-urls=" + security.url(client),
                "--advertise-client-urls=" + security.url(client));
    }
}
