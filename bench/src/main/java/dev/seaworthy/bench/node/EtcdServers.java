package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.FreePorts;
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
    static ServerCluster start(Path program, Path folder, int nodes) throws IOException {
        return start(program, folder, nodes, ClusterSecurity.PLAINTEXT);
    }

    static ServerCluster start(Path program, Path folder, int nodes, ClusterSecurity security) throws IOException {
        int[] ports = FreePorts.find(2 * nodes);
        List<String> peers = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            peers.add("n" + i + "=" + security.url(ports[nodes + i]));
        }
        List<ServerProcess> processes = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            Path home = Files.createDirectories(folder.resolve("node-" + i));
            List<String> command = new ArrayList<>(command(program));
            command.addAll(memberFlags("n" + i, home, ports[i], ports[nodes + i], security));
            command.addAll(List.of("--initial-cluster=" + String.join(",", peers), "--initial-cluster-state=new"));
            command.addAll(security.etcdFlags());
            processes.add(ServerProcess.start(command, ports[i], home.resolve("log")));
        }
        return ServerCluster.of("etcd", processes, security);
    }

    static List<String> command(Path program) {
        return List.of(program.toString(), "--quota-backend-bytes=" + QUOTA_BYTES, "--logger=zap", "--log-level=warn");
    }

    /** The flags that describe one member. Seaworthy takes them, too. */
    static List<String> memberFlags(String name, Path home, int clientPort, int peerPort, ClusterSecurity security) {
        return List.of(
                "--name=" + name,
                "--data-dir=" + home.resolve("data"),
                "--listen-peer-urls=" + security.url(peerPort),
                "--initial-advertise-peer-urls=" + security.url(peerPort),
                "--listen-client-urls=" + security.url(clientPort),
                "--advertise-client-urls=" + security.url(clientPort));
    }
}
