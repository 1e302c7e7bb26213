package dev.seaworthy.bench.node;

import dev.seaworthy.cli.node.LoopbackPorts;
import dev.seaworthy.cli.node.NodeJvm;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.LogStoreKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Starts nodes with the users' command.
 *
 * @param name the name of the build in the results
 * @param program what runs the command {@code seaworthy} of that build
 */
record SeaworthyServers(String name, List<String> program) {
    /** Uses the checkout's launcher, with users' defaults. Builds the command and its class cache first. */
    static SeaworthyServers withLauncher() throws IOException, InterruptedException {
        String script =
                Path.of(System.getProperty("seaworthy.home", "."), "seaworthy").toString();
        execute(List.of("env", "SEAWORTHY_CLASS_CACHE=wait", script, "--version"));
        return new SeaworthyServers("seaworthy", List.of(script));
    }

    static SeaworthyServers onClassPath(String name, String classPath, List<String> jvmOptions) {
        List<String> program = new ArrayList<>();
        program.add(ProcessHandle.current().info().command().orElse("java"));
        program.addAll(NodeJvm.OPTIONS);
        program.addAll(jvmOptions);
        program.addAll(List.of("-Dfile.encoding=UTF-8", "-cp", classPath, NodeJvm.MAIN));
        return new SeaworthyServers(name, program);
    }

    /** Starts a new cluster in a folder of its own below {@code root}. */
    ServerCluster start(Path root, int nodes, ClusterSecurity security, LogStoreKind logStore)
            throws IOException, InterruptedException {
        Path folder = root.resolve(name);
        List<HostPort> ports = LoopbackPorts.free(2 * nodes);
        execute(command(
                "init",
                "--dir=" + folder,
                "--log-store=" + logStore.word(),
                "--clients=" + numbered(ports.subList(0, nodes)),
                "--peers=" + numbered(ports.subList(nodes, 2 * nodes))));
        List<ServerProcess> processes = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            Path home = folder.resolve("node-" + (i + 1));
            List<String> command =
                    command("node", "--config=" + home.resolve("node.properties"), "--stop-at-end-of-input");
            command.addAll(security.nodeFlags());
            processes.add(ServerProcess.start(command, ports.get(i), home.resolve("log")));
        }
        return ServerCluster.of(name, processes, security);
    }

    private static String numbered(List<HostPort> addresses) {
        return IntStream.range(0, addresses.size())
                .mapToObj(i -> (i + 1) + "=" + addresses.get(i))
                .collect(Collectors.joining(","));
    }

    private List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(arguments));
        return command;
    }

    private static void execute(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (process.waitFor() != 0) {
            throw new IOException("this command has failed: " + String.join(" ", command));
        }
    }
}
