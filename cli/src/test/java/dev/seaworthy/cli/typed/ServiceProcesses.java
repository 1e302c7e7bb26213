package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.ClassCache;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three {@link ServiceProcess}es, and a fourth that may join them. Hosts run one group. Not thread-safe. */
public final class ServiceProcesses implements AutoCloseable {
    /** The node ids of the first three. */
    public static final List<Integer> IDS = List.of(1, 2, 3);

    private static final long GROUP = 7;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /**
     * What a process runs.
     *
     * @param rules a class with the field {@code SERVICE}
     */
    public record Code(String javaHome, String classPath, Class<?> rules) {
        /** This JDK and this build. */
        public static Code current(Class<?> rules) {
            return new Code(System.getProperty("java.home"), System.getProperty("java.class.path"), rules);
        }

        public Code withClassPath(String other) {
            return new Code(javaHome, other, rules);
        }
    }

    private final Path home;
    private final ServiceProcess.Kind kind;
    private final List<HostPort> addresses;
    private final Map<Integer, Process> processes = new TreeMap<>();

    /** The node ids of the processes that were replaced, by the numbers of their machines. */
    private final Map<Integer, Integer> replaced = new TreeMap<>();

    private final Map<Integer, StateMachineHandle> ofReplicas = new TreeMap<>();
    private final List<Runnable> closeClients = new ArrayList<>();

    public ServiceProcesses(Path home, ServiceProcess.Kind kind) throws IOException {
        this.home = home;
        this.kind = kind;
        addresses = TestPorts.free(2 * (ServiceProcess.FOUNDERS + 1));
    }

    public HostPort peerAddress(int id) {
        return addresses.get(2 * id - 2);
    }

    public HostPort clientAddress(int id) {
        return addresses.get(2 * id - 1);
    }

    /** Starts the first three with empty directories, and waits until they serve. */
    public void form(Code code) throws Exception {
        startAll(code);
        if (kind.isHost()) {
            try (GroupClient client = new GroupClient(options(IDS))) {
                client.createGroup(GROUP, List.of(1L, 2L, 3L)).join();
            }
        }
        awaitHealth();
    }

    /** Starts the first three, without waiting. */
    public void startAll(Code code) throws IOException {
        for (int id : IDS) {
            start(id, code);
        }
    }

    /** Starts a process, without waiting. */
    public void start(int id, Code code) throws IOException {
        String peers = IntStream.rangeClosed(1, Math.max(id, ServiceProcess.FOUNDERS))
                .mapToObj(it -> replaced.getOrDefault(it, it) + "=" + peerAddress(it))
                .collect(Collectors.joining(","));
        processes.put(
                id,
                new ProcessBuilder(
                                Path.of(code.javaHome(), "bin", "java").toString(),
                                code.equals(Code.current(code.rules()))
                                        ? ClassCache.jvmOption()
                                        : "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                code.classPath(),
                                ServiceProcess.class.getName(),
                                kind.name(),
                                code.rules().getName(),
                                directory(id).toString(),
                                Integer.toString(replaced.getOrDefault(id, id)),
                                peers,
                                clientAddress(id).toString(),
                                Boolean.toString(id > ServiceProcess.FOUNDERS || replaced.containsKey(id)))
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(logFile(id).toFile()))
                        .start());
    }

    public Path directory(int id) {
        return home.resolve("data-" + id);
    }

    public boolean isRunning(int id) {
        return processes.get(id).isAlive();
    }

    /** Replaces one of the first three, which has ended, as the manual says for a lost disk. */
    public void replace(int id, Code code) throws IOException {
        Directories.delete(directory(id));
        String peer = "--peer=" + peerAddress(id);
        if (kind.isHost()) {
            run("member", "remove", Integer.toString(id), "--group=0");
            replaced.put(id, id);
            start(id, code);
            run("member", "add", "--group=0", "--host=" + id, peer);
            move("1,2,3");
        } else {
            run("member", "remove", Integer.toString(replaced.getOrDefault(id, id)));
            replaced.put(
                    id, run("member", "add", peer, "--json").json().get("node").asInt());
            start(id, code);
        }
    }

    /** Moves the group of the hosts, and waits for that. */
    public void move(String hosts) {
        run("group", "move", Long.toString(GROUP), "--hosts=" + hosts);
        while (run("group", "list", "--json").json().at("/groups/0/moving").asBoolean()) {
            LockSupport.parkNanos(50_000_000);
        }
    }

    /** Makes this process the leader. */
    public void transferLeadership(int id) {
        if (kind.isHost()) {
            run("transfer", Integer.toString(id), "--group=" + GROUP);
        } else {
            run("transfer", Integer.toString(id));
        }
    }

    /** Lets all replicas take a snapshot. */
    public void takeSnapshots() {
        if (kind.isHost()) {
            run("snapshot", "take", "--group=" + GROUP);
        } else {
            run("snapshot", "take");
        }
    }

    private Shell.Outcome run(String... words) {
        return Shell.run(Stream.concat(
                                Stream.of(words),
                                Stream.of(endpointsOption(), "--timeout=" + TIMEOUT.toSeconds() + "s"))
                        .toArray(String[]::new))
                .expect(0);
    }

    /** Stops a process in order. */
    public void stop(int id) throws Exception {
        processes.get(id).getOutputStream().close();
        assertEquals(0, processes.get(id).waitFor(), log(id));
    }

    /** Restarts a process with this code, and waits until all serve. */
    public void deploy(int id, Code code) throws Exception {
        stop(id);
        start(id, code);
        awaitHealth();
    }

    /** Kills a process as {@code kill -9} does. */
    void kill(int id) {
        processes.get(id).destroyForcibly().onExit().join();
    }

    /** Kills all processes as {@code kill -9} does. */
    public void killAll() {
        processes.values().forEach(Process::destroyForcibly);
        processes.values().forEach(it -> it.onExit().join());
    }

    /** Waits until {@code seaworthy status} finds no problem. Fails if a process ends. */
    public void awaitHealth() throws Exception {
        long begun = System.nanoTime();
        for (Shell.Outcome status = status(); !isHealthy(status); status = status()) {
            assertTrue(System.nanoTime() - begun < TIMEOUT.toNanos(), status.out());
            for (int id : processes.keySet()) {
                assertFalse(processes.get(id).waitFor(50, TimeUnit.MILLISECONDS), log(id));
            }
        }
    }

    /** Whether {@code seaworthy status} finds no problem. */
    public boolean isHealthy() {
        return isHealthy(status());
    }

    private static boolean isHealthy(Shell.Outcome status) {
        return status.code() == ExitCode.CLEAN
                && status.json().at("/quorum/state").asText().equals("healthy");
    }

    /** Waits until a member has ended, or a host's replica has halted. Returns its log or its error. */
    public String awaitHalt(int id) throws Exception {
        long begun = System.nanoTime();
        while (!processes.get(id).waitFor(100, TimeUnit.MILLISECONDS)) {
            JsonNode row = status().json().at("/members/" + (id - 1));
            if (row.path("state").asText().equals("halted")) {
                return row.path("errors").toString();
            }
            assertTrue(System.nanoTime() - begun < TIMEOUT.toNanos(), row + log(id));
        }
        return log(id);
    }

    /** Runs {@code seaworthy status --json} for the members or the group. */
    public Shell.Outcome status() {
        return kind.isHost()
                ? Shell.run("status", "--json", endpointsOption(), "--group=" + GROUP)
                : Shell.run("status", "--json", endpointsOption());
    }

    /** The option with which a command reaches all processes that were started. */
    public String endpointsOption() {
        return processes.keySet().stream()
                .map(it -> clientAddress(it).toString())
                .collect(Collectors.joining(",", "--endpoints=", ""));
    }

    /** A client of the first three, which lasts until {@link #close}. */
    public <S> ServiceClient<S> client(Class<S> type) {
        return ServiceClient.of(type, connect(IDS));
    }

    /** A client whose queries read the tables of this replica, once that has reached a position. */
    public <S> S replica(int id, Class<S> type, long position) {
        ServiceClient<S> client = ServiceClient.of(type, ofReplicas.computeIfAbsent(id, it -> connect(List.of(id))));
        client.advanceTo(position);
        return client.nearest().blocking();
    }

    private StateMachineHandle connect(List<Integer> ids) {
        if (kind.isHost()) {
            GroupClient client = new GroupClient(options(ids));
            closeClients.add(client::close);
            return client.group(GROUP);
        }
        StateMachineClient client = new StateMachineClient(options(ids));
        closeClients.add(client::close);
        return client;
    }

    private ConnectOptions options(List<Integer> ids) {
        return ConnectOptions.of(
                        ids.stream().map(it -> clientAddress(it).toString()).toArray(String[]::new))
                .withTimeout(TIMEOUT);
    }

    /** The output of all processes with this node id. */
    public String log(int id) throws IOException {
        return Files.readString(logFile(id));
    }

    private Path logFile(int id) {
        return home.resolve("log-" + id);
    }

    @Override
    public void close() {
        try {
            closeClients.forEach(Runnable::run);
        } finally {
            killAll();
        }
    }
}
