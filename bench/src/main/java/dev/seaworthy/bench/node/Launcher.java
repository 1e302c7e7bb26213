package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The script {@code seaworthy} of a build, which starts nodes with users' defaults and the class cache. */
record Launcher(Path script) {
    static final Launcher CURRENT = new Launcher(Path.of(System.getProperty("seaworthy.home", "."), "seaworthy"));

    /** Builds the command and its class cache. */
    void prepare() throws IOException, InterruptedException {
        execute(List.of("env", "SEAWORTHY_CLASS_CACHE=wait", script.toString(), "--version"));
    }

    /** Starts a new cluster in this folder, which is created. */
    ServerCluster start(Path folder, int nodes, ClusterSecurity security) throws IOException, InterruptedException {
        int[] ports = FreePorts.find(2 * nodes);
        run(
                "init",
                "--dir=" + folder,
                "--clients=" + SeaworthyServers.addresses(ports, 0, nodes),
                "--peers=" + SeaworthyServers.addresses(ports, nodes, nodes));
        List<ServerProcess> processes =
                SeaworthyServers.startNodes(List.of(script.toString()), folder, Arrays.copyOf(ports, nodes), security);
        return ServerCluster.of("seaworthy", processes, security);
    }

    void run(String... arguments) throws IOException, InterruptedException {
        execute(Stream.concat(Stream.of(script.toString()), Stream.of(arguments))
                .toList());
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
