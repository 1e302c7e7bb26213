package dev.seaworthy.bench.node;

import dev.seaworthy.cli.node.LogStoreOption;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.storage.Directories;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lists}: puts beside clients that read many keys at once. */
@Command(
        name = "lists",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Three nodes with little memory, a steady load of puts, and more and more clients that repeatedly"
                + " read many keys at once through all members: what is answered, what the puts feel, how much memory"
                + " the nodes take, and whether the leader stays.")
public final class ListsBench implements Callable<Integer> {
    private static final int NODES = 3;
    private static final int PUTTING = 8;
    private static final int CLIENTS_PER_CONNECTION = 16;
    private static final int ANSWER_BYTES_MAX = 100 << 20;
    private static final long RAMP_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long PAUSE_MILLIS = 50;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int P99 = 99;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--seconds", paramLabel = "N", description = "How long each line is measured; default: 10.")
    private int seconds = 10;

    @Option(names = "--keys", paramLabel = "N", description = "How many keys a list has; default: 2000.")
    private int keys = 2_000;

    @Option(names = "--value", paramLabel = "BYTES", description = "The size of their values; default: 1000.")
    private int valueBytes = 1_000;

    @Option(names = "--clients", split = ",", paramLabel = "N", description = "How many read; default: 0,200,2000.")
    private List<Integer> clients = List.of(0, 200, 2_000);

    @Option(
            names = "--jvm",
            split = " ",
            paramLabel = "OPTIONS",
            description = "Options of the nodes' JVMs; default: ${DEFAULT-VALUE}.",
            defaultValue = "-XX:+UseSerialGC -Xmx512m")
    private List<String> jvm;

    private final LongAdder answered = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private volatile boolean stopped;

    @Mixin
    private LogStoreOption logStore;

    @Override
    public Integer call() throws Exception {
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "lists-bench");
        try (ServerCluster servers = SeaworthyServers.createCluster(root.resolve("nodes"), NODES, jvm, logStore.kind())
                .start()) {
            LoadGenerator.fill(servers.channels().get(servers.awaitLeader()), valueBytes);
            System.out.println(
                    "clients     lists/s   refused/s    failed |     puts/s      p99 |  elections | resident");
            for (int count : clients) {
                measure(servers, count);
            }
            return 0;
        } finally {
            Directories.delete(root);
        }
    }

    private void measure(ServerCluster servers, int count) throws IOException {
        long termBefore = term(servers);
        List<ManagedChannel> channels = new ArrayList<>();
        for (int i = 0; i < count; i += CLIENTS_PER_CONNECTION) {
            channels.add(ClusterSecurity.PLAINTEXT.connect(
                    servers.processes().get(channels.size() % NODES).port()));
        }
        ManagedChannel puts = ClusterSecurity.PLAINTEXT.connect(
                servers.ports(TargetServers.LEADER).get(0));
        stopped = false;
        try {
            for (int i = 0; i < count; i++) {
                list(channels.get(i / CLIENTS_PER_CONNECTION));
            }
            List.of(answered, refused, failed).forEach(LongAdder::reset);
            LoadGenerator load = new LoadGenerator(
                    new BenchCase(RequestMix.PUT, valueBytes, PUTTING, LoadGenerator.KEYS), List.of(puts));
            RoundResult turn = load.run(servers, RAMP_NANOS, TimeUnit.SECONDS.toNanos(seconds), servers.pids());
            double all = turn.seconds() + RAMP_NANOS / 1e9;
            System.out.printf(
                    Locale.ROOT,
                    "%7d %,11.0f %,11.0f %9d | %,10.0f %5.1f ms | %10d | %s%n",
                    count,
                    answered.sum() / all,
                    refused.sum() / all,
                    failed.sum() + turn.failures(),
                    turn.nanos().getTotalCount() / turn.seconds(),
                    turn.nanos().getValueAtPercentile(P99) / NANOS_PER_MILLI,
                    term(servers) - termBefore,
                    servers.resident());
        } finally {
            stopped = true;
            puts.shutdownNow();
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static long term(ServerCluster servers) throws IOException {
        return MaintenanceGrpc.newBlockingStub(servers.channels().get(servers.awaitLeader()))
                .status(StatusRequest.getDefaultInstance())
                .getRaftTerm();
    }

    /** Lists the keys, and again as soon as there is an answer. */
    private void list(Channel channel) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(LoadGenerator.nameOf(0))
                .setRangeEnd(LoadGenerator.nameOf(keys))
                .build();
        ClientCalls.asyncUnaryCall(
                channel.newCall(
                        KVGrpc.getRangeMethod(), CallOptions.DEFAULT.withMaxInboundMessageSize(ANSWER_BYTES_MAX)),
                request,
                new StreamObserver<RangeResponse>() {
                    @Override
                    public void onNext(RangeResponse answer) {
                        (answer.getKvsCount() == keys ? answered : failed).increment();
                    }

                    @Override
                    public void onError(Throwable why) {
                        if (!stopped) {
                            boolean full = Status.fromThrowable(why).getCode() == Status.Code.RESOURCE_EXHAUSTED;
                            (full ? refused : failed).increment();
                            CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                                    .execute(() -> list(channel));
                        }
                    }

                    @Override
                    public void onCompleted() {
                        if (!stopped) {
                            list(channel);
                        }
                    }
                });
    }
}
