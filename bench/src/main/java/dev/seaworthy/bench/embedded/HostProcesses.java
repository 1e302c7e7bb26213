package dev.seaworthy.bench.embedded;

import dev.seaworthy.cli.node.LoopbackPorts;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.Directories;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Three processes of a system, each with a {@link HostAgent}. They end with this one. */
public final class HostProcesses implements AutoCloseable {
    static final int HOSTS = 3;
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private record Host(Process process, Path log) {}

    private final Path root;
    private final List<Host> hosts = new ArrayList<>();

    /** @param main the arguments of {@code java} that start a host, up to its {@link GroupEngine.Place} */
    public HostProcesses(List<String> main, Path directory, List<String> jvmOptions) throws IOException {
        root = Files.createTempDirectory(directory.toAbsolutePath(), "embedded-bench");
        List<HostPort> ports = LoopbackPorts.free(HOSTS);
        for (int index = 0; index < HOSTS; index++) {
            List<String> command = new ArrayList<>();
            command.add(ProcessHandle.current().info().command().orElse("java"));
            command.addAll(jvmOptions);
            command.addAll(main);
            command.add(Integer.toString(index));
            command.add(root.resolve("data-" + index).toString());
            ports.forEach(address -> command.add(Integer.toString(address.port())));
            Path log = root.resolve("log-" + index);
            hosts.add(new Host(
                    new ProcessBuilder(command).redirectError(log.toFile()).start(), log));
        }
    }

    List<Long> pids() {
        return hosts.stream().map(host -> host.process().pid()).toList();
    }

    /** Gives all hosts a command at once, and returns the sum of their answers. */
    public long ask(String command) throws IOException {
        for (Host host : hosts) {
            Writer in = host.process().outputWriter(StandardCharsets.UTF_8);
            in.write(command + "\n");
            in.flush();
        }
        long sum = 0;
        for (Host host : hosts) {
            sum += Long.parseLong(answerOf(host));
        }
        return sum;
    }

    private static String answerOf(Host host) throws IOException {
        BufferedReader out = host.process().inputReader(StandardCharsets.UTF_8);
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.startsWith(HostAgent.ANSWER)) {
                return line.substring(HostAgent.ANSWER.length());
            }
        }
        throw new IOException("a host has ended: " + Files.readString(host.log()));
    }

    /** Waits until exactly one host leads. */
    public void awaitLeader() throws IOException, InterruptedException {
        long begun = System.nanoTime();
        while (ask("leaders") != 1) {
            if (System.nanoTime() - begun > TIMEOUT_NANOS) {
                throw new IOException("timed out waiting for a leader");
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    @Override
    public void close() throws IOException {
        hosts.forEach(host -> host.process().destroyForcibly().onExit().join());
        Directories.delete(root);
    }
}
