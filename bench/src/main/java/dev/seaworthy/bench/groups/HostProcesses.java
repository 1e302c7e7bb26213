package dev.seaworthy.bench.groups;

import dev.seaworthy.bench.machine.FreePorts;
import dev.seaworthy.storage.Directories;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Three processes of a system, each with a {@link HostAgent}. They end with this one. */
final class HostProcesses implements AutoCloseable {
    static final int HOSTS = 3;
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private record Host(Process process, Path log) {}

    private final Path root;
    private final List<Host> hosts = new ArrayList<>();

    HostProcesses(GroupSystem system, Path directory, List<String> jvmOptions) throws IOException {
        List<String> main = system.javaArguments();
        root = Files.createTempDirectory(directory.toAbsolutePath(), "groups-bench");
        int[] ports = FreePorts.find(HOSTS);
        for (int index = 0; index < HOSTS; index++) {
            List<String> command = new ArrayList<>();
            command.add(ProcessHandle.current().info().command().orElse("java"));
            command.addAll(jvmOptions);
            command.addAll(main);
            command.add(Integer.toString(index));
            command.add(root.resolve("data-" + index).toString());
            Arrays.stream(ports).mapToObj(Integer::toString).forEach(command::add);
            Path log = root.resolve("log-" + index);
            hosts.add(new Host(
                    new ProcessBuilder(command).redirectError(log.toFile()).start(), log));
        }
    }

    List<Long> pids() {
        return hosts.stream().map(host -> host.process().pid()).toList();
    }

    /** Gives all hosts a command at once, and returns their answers. */
    List<String> ask(String command) throws IOException {
        for (Host host : hosts) {
            Writer in = host.process().outputWriter(StandardCharsets.UTF_8);
            in.write(command + "\n");
            in.flush();
        }
        List<String> answers = new ArrayList<>();
        for (Host host : hosts) {
            answers.add(answerOf(host));
        }
        return answers;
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

    /** The answers to a command that yields a number. */
    long[] numbers(String command) throws IOException {
        return ask(command).stream().mapToLong(Long::parseLong).toArray();
    }

    long sum(String command) throws IOException {
        return Arrays.stream(numbers(command)).sum();
    }

    /** Returns the seconds until every group had a leader. */
    double createGroups(int groups) throws Exception {
        ask("leaders");
        long begun = System.nanoTime();
        ask("create " + groups);
        await("a leader in every group", () -> sum("leaders") == groups);
        return (System.nanoTime() - begun) / 1e9;
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long begun = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - begun > TIMEOUT_NANOS) {
                throw new IOException("timed out waiting for " + what);
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** How many puts each group has committed, at whichever host. */
    long[] committed() throws IOException {
        long[] sums = null;
        for (String answer : ask("committed")) {
            long[] counts =
                    Arrays.stream(answer.split(" ")).mapToLong(Long::parseLong).toArray();
            for (int i = 0; sums != null && i < counts.length; i++) {
                counts[i] += sums[i];
            }
            sums = counts;
        }
        return sums;
    }

    /** Kills the first host as {@code kill -9} does. */
    void killFirst() {
        hosts.remove(0).process().destroyForcibly().onExit().join();
    }

    @Override
    public void close() throws IOException {
        while (!hosts.isEmpty()) {
            killFirst();
        }
        Directories.delete(root);
    }
}
