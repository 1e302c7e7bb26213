package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.FreePorts;
import dev.seaworthy.cli.Main;
import dev.seaworthy.cli.node.NodeJvm;
import dev.seaworthy.storage.LogStoreKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Starts nodes with the users' command.
 *
 * @param folder the folder with their data
 * @param build the code that they run
 * @param jvm options for their JVMs
 * @param clientPorts the port on which each serves clients
 */
record SeaworthyServers(Path folder, Build build, List<String> jvm, int[] clientPorts) {
    /** A build of Seaworthy, with its name in the results. */
    record Build(String name, String classPath) {
        static final Build CURRENT = new Build("seaworthy", System.getProperty("java.class.path"));

        static Build baseline(Path jar) {
            return new Build("baseline", jar.toAbsolutePath().toString());
        }
    }

    /** Creates a new cluster of the current build in this folder, which is created, too. Does not start it. */
    static SeaworthyServers createCluster(Path folder, int nodes, List<String> jvm, LogStoreKind logStore)
            throws IOException, InterruptedException {
        return createCluster(folder, Build.CURRENT, nodes, jvm, logStore);
    }

    static SeaworthyServers createCluster(Path folder, Build build, int nodes, List<String> jvm, LogStoreKind logStore)
            throws IOException, InterruptedException {
        Files.createDirectories(folder);
        int[] ports = FreePorts.find(2 * nodes);
        List<String> command = command(
                build,
                List.of(),
                "init",
                "--dir=" + folder,
                "--log-store=" + logStore.word(),
                "--clients=" + addresses(ports, 0, nodes),
                "--peers=" + addresses(ports, nodes, nodes));
        Path log = folder.resolve("init.log");
        int code = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        if (code != 0) {
            throw new IOException("no cluster could be made: " + Files.readString(log));
        }
        return new SeaworthyServers(
                folder, build, jvm, IntStream.of(ports).limit(nodes).toArray());
    }

    /** Starts all nodes. */
    ServerCluster start() throws IOException {
        return start(ClusterSecurity.PLAINTEXT);
    }

    ServerCluster start(ClusterSecurity security) throws IOException {
        return ServerCluster.of(build.name(), startNodes(command(build, jvm), folder, clientPorts, security), security);
    }

    static List<ServerProcess> startNodes(
            List<String> program, Path folder, int[] clientPorts, ClusterSecurity security) throws IOException {
        List<ServerProcess> processes = new ArrayList<>();
        for (int i = 0; i < clientPorts.length; i++) {
            Path home = folder.resolve("node-" + (i + 1));
            List<String> command = new ArrayList<>(program);
            command.addAll(List.of("node", "--config=" + home.resolve("node.properties"), "--stop-at-end-of-input"));
            command.addAll(security.nodeFlags());
            processes.add(ServerProcess.start(command, clientPorts[i], home.resolve("log")));
        }
        return processes;
    }

    static String addresses(int[] ports, int from, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> (i + 1) + "=127.0.0.1:" + ports[from + i])
                .collect(Collectors.joining(","));
    }

    private static List<String> command(Build build, List<String> jvm, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(NodeJvm.OPTIONS);
        command.addAll(jvm);
        command.add("-Dfile.encoding=UTF-8");
        command.addAll(List.of("-cp", build.classPath(), Main.class.getName()));
        command.addAll(List.of(arguments));
        return command;
    }
}
