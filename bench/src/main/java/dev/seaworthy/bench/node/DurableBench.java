package dev.seaworthy.bench.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.bench.machine.FreePorts;
import dev.seaworthy.cli.node.NodeJvm;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.storage.Directories;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code durable}: a state machine whose state is much larger than the heap. */
@Command(
        name = "durable",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "The job queue example on SQLite: one member is filled, killed and restarted with a state as"
                + " large as its heap, and with a multiple of that; then a new member fetches the state.")
public final class DurableBench implements Callable<Integer> {
    private static final int JOB_BYTES = 16 << 10;
    private static final byte[] ADD = ("add 1000 " + "x".repeat(JOB_BYTES)).getBytes(UTF_8);
    private static final int JOBS_IN_FLIGHT = 64;
    private static final int RESTARTS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--heap", paramLabel = "MIB", description = "The heap of a member; default: 128.")
    private int heapMebibytes = 128;

    @Option(names = "--factor", paramLabel = "N", description = "The final state in heaps; default: 10.")
    private int factor = 10;

    private final List<ServerProcess> processes = new ArrayList<>();
    private byte[] lastJob;

    @Override
    public Integer call() throws Exception {
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "durable-bench");
        int[] ports = FreePorts.find(4);
        try {
            String members = "1=" + address(ports[0]);
            processes.add(start(root, 1, members, ports[1]));
            awaitPort(processes.get(0));
            growAndRestart(0, heapMebibytes);
            growAndRestart(heapMebibytes, factor * heapMebibytes);
            long id = addMember(ports[2]);
            long begun = System.nanoTime();
            processes.add(start(root, id, members + "," + id + "=" + address(ports[2]), ports[3]));
            awaitLastJob(processes.get(1));
            System.out.printf(
                    Locale.ROOT,
                    "a new member has the state after %.1f s; peak resident memory %d MiB at the leader,"
                            + " %d MiB at the new member%n",
                    secondsSince(begun),
                    peakMebibytes(processes.get(0)),
                    peakMebibytes(processes.get(1)));
            return 0;
        } finally {
            processes.forEach(ServerProcess::close);
            Directories.delete(root);
        }
    }

    private ServerProcess start(Path root, long id, String members, int clientPort) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java")));
        command.addAll(NodeJvm.OPTIONS);
        command.addAll(List.of(
                "-Xmx" + heapMebibytes + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                "com.example.JobQueueServer"));
        command.addAll(List.of(root.resolve("data-" + id).toString(), Long.toString(id), members, address(clientPort)));
        return ServerProcess.start(command, clientPort, root.resolve("log-" + id));
    }

    private void growAndRestart(int fromMebibytes, int toMebibytes) throws IOException {
        long begun = System.nanoTime();
        try (StateMachineClient client = connect(processes.get(0))) {
            for (long bytes = (long) fromMebibytes << 20;
                    bytes < (long) toMebibytes << 20;
                    bytes += JOBS_IN_FLIGHT * JOB_BYTES) {
                Stream.generate(() -> client.execute(ADD, TIMEOUT))
                        .limit(JOBS_IN_FLIGHT)
                        .toList()
                        .forEach(job -> lastJob = job.join());
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%,d MiB: written at %.0f MiB/s; peak resident memory %d MiB; killed, first read after",
                toMebibytes,
                (toMebibytes - fromMebibytes) / secondsSince(begun),
                peakMebibytes(processes.get(0)));
        for (int round = 0; round < RESTARTS; round++) {
            processes.get(0).close();
            long killed = System.nanoTime();
            processes.set(0, processes.get(0).startAgain());
            awaitLastJob(processes.get(0));
            System.out.printf(Locale.ROOT, " %.1f s", secondsSince(killed));
        }
        System.out.println();
    }

    private long addMember(int peerPort) {
        ManagedChannel channel =
                ClusterSecurity.PLAINTEXT.connect(processes.get(0).port());
        try {
            return ClusterGrpc.newBlockingStub(channel)
                    .memberAdd(MemberAddRequest.newBuilder()
                            .addPeerURLs("http://" + address(peerPort))
                            .build())
                    .getMember()
                    .getID();
        } finally {
            channel.shutdownNow();
        }
    }

    /** A member answers local reads only once it has caught up. */
    private void awaitLastJob(ServerProcess server) throws IOException {
        awaitPort(server);
        try (StateMachineClient client = connect(server)) {
            String status = new String(client.queryNearest(lastJob, TIMEOUT).join(), UTF_8);
            if (!status.equals("waiting")) {
                throw new IOException("the last job is " + status);
            }
        }
    }

    /** Keeps the client's backoff out of the measurement. */
    private static void awaitPort(ServerProcess server) throws IOException {
        while (server.process().isAlive()) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), server.port()).close();
                return;
            } catch (ConnectException notYet) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
        throw new IOException("a member has ended: " + Files.readString(server.log()));
    }

    private static StateMachineClient connect(ServerProcess server) {
        return new StateMachineClient(ConnectOptions.of(address(server.port())));
    }

    private static long peakMebibytes(ServerProcess server) throws IOException {
        String status = Files.readString(Path.of("/proc", Long.toString(server.pid()), "status"));
        return Long.parseLong(status.replaceFirst("(?s).*VmHWM:\\s*(\\d+) kB.*", "$1")) >> 10;
    }

    private static String address(int port) {
        return "127.0.0.1:" + port;
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
