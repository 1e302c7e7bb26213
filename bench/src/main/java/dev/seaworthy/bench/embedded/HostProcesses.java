package dev.seaworthy.bench.embedded;

import dev.seaworthy.bench.machine.MachineLimits;
import dev.seaworthy.cli.node.LoopbackPorts;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.files.Directories;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Three processes of a system, each with a {@link HostAgent}. They end with this one. A watchdog kills them if they
 * take too long to start or are about to exhaust the machine; the next command then fails with that reason.
 */
public final class HostProcesses implements AutoCloseable {
    static final int HOSTS = 3;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final int WATCHDOG_MILLIS = 250;
    private static final int POLL_MILLIS = 100;
    private static final int LOG_LINES_MAX = 20;

    private record Host(Process process, Path log) {}

    private final Path root;
    private final int groups;
    private final List<Host> hosts = new CopyOnWriteArrayList<>();
    private volatile boolean started;

    /** The leaders at the last count, or -1 while the processes are still creating their replicas. */
    private volatile long leaders = -1;

    /** Why the watchdog has killed the processes, or null. */
    private volatile String failure;

    /** Starts one group; see the other constructor. */
    public HostProcesses(List<String> main, Path directory, List<String> jvmOptions) throws IOException {
        this(main, directory, jvmOptions, GroupSettings.ONE_GROUP, START_TIMEOUT);
    }

    /**
     * @param main the arguments of {@code java} that start a host, up to its {@link GroupEngine.Place}
     * @param startTimeout the time until {@link #awaitLeaders} must have returned
     */
    HostProcesses(
            List<String> main, Path directory, List<String> jvmOptions, GroupSettings settings, Duration startTimeout)
            throws IOException {
        groups = settings.groups();
        root = Files.createTempDirectory(directory.toAbsolutePath(), "embedded-bench");
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "cleanup"));
        List<HostPort> ports = LoopbackPorts.free(HOSTS);
        for (int index = 0; index < HOSTS; index++) {
            List<String> command = new ArrayList<>();
            command.add(ProcessHandle.current().info().command().orElse("java"));
            command.addAll(jvmOptions);
            command.addAll(settings.javaArguments());
            command.addAll(main);
            command.add(Integer.toString(index));
            command.add(root.resolve("data-" + index).toString());
            ports.forEach(address -> command.add(Integer.toString(address.port())));
            Path log = root.resolve("log-" + index);
            hosts.add(new Host(
                    new ProcessBuilder(command).redirectError(log.toFile()).start(), log));
        }
        Thread watchdog = new Thread(() -> watch(startTimeout), "watchdog");
        watchdog.setDaemon(true);
        watchdog.start();
    }

    private void watch(Duration startTimeout) {
        long begun = System.nanoTime();
        try {
            while (hosts.stream().anyMatch(host -> host.process().isAlive())) {
                Optional<String> reason = !started && System.nanoTime() - begun > startTimeout.toNanos()
                        ? Optional.of(progress() + " after " + startTimeout.toSeconds() + " s")
                        : MachineLimits.shortage(root.getParent());
                if (reason.isPresent()) {
                    failure = reason.get();
                    kill();
                }
                TimeUnit.MILLISECONDS.sleep(WATCHDOG_MILLIS);
            }
        } catch (IOException | InterruptedException unwatched) {
            failure = "the watchdog has failed: " + unwatched;
            kill();
        }
    }

    private String progress() {
        return leaders < 0 ? "the replicas were still being created" : leaders + " groups had a leader";
    }

    List<Long> pids() {
        return hosts.stream().map(host -> host.process().pid()).toList();
    }

    /** Gives all hosts a command at once, and returns the sum of their answers. */
    public long ask(String command) throws IOException {
        return answers(command).getSum();
    }

    /** Gives all hosts a command at once. */
    LongSummaryStatistics answers(String command) throws IOException {
        for (Host host : hosts) {
            try {
                Writer in = host.process().outputWriter(StandardCharsets.UTF_8);
                in.write(command + "\n");
                in.flush();
            } catch (IOException closed) {
                throw ended(host, closed);
            }
        }
        LongSummaryStatistics answers = new LongSummaryStatistics();
        for (Host host : hosts) {
            try {
                answers.accept(answerOf(host));
            } catch (IOException closed) {
                throw ended(host, closed);
            }
        }
        return answers;
    }

    private static long answerOf(Host host) throws IOException {
        BufferedReader out = host.process().inputReader(StandardCharsets.UTF_8);
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.startsWith(HostAgent.ANSWER)) {
                return Long.parseLong(line.substring(HostAgent.ANSWER.length()));
            }
        }
        throw new EOFException();
    }

    private IOException ended(Host host, IOException cause) throws IOException {
        if (failure != null) {
            return new IOException(failure, cause);
        }
        List<String> log = Files.readAllLines(host.log(), StandardCharsets.ISO_8859_1);
        List<String> last = log.subList(Math.max(0, log.size() - LOG_LINES_MAX), log.size());
        return new IOException("a host has ended:\n" + String.join("\n", last), cause);
    }

    /** Waits until there are as many leaders as groups. */
    public void awaitLeaders() throws IOException, InterruptedException {
        for (leaders = ask("leaders"); leaders != groups; leaders = ask("leaders")) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        started = true;
    }

    private void kill() {
        hosts.forEach(host -> host.process().destroyForcibly());
        hosts.forEach(host -> host.process().onExit().join());
    }

    /** Kills the processes and deletes their files. An interrupted benchmark does that too. */
    @Override
    public synchronized void close() {
        kill();
        try {
            if (Files.exists(root)) {
                Directories.delete(root);
            }
        } catch (IOException undeleted) {
            throw new UncheckedIOException(undeleted);
        }
    }
}
