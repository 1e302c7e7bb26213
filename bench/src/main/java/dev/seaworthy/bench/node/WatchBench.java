package dev.seaworthy.bench.node;

import com.google.protobuf.ByteString;
import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.bench.machine.Turns;
import dev.seaworthy.cli.node.LogStoreOption;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.storage.files.Directories;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code watch}: the latency of puts to a watched key and of their events, compared with etcd's. */
@Command(
        name = "watch",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "One client puts a key that has watches on all three members, beside etcd in turns: the latency"
                + " of the puts, and the time from sending a put to each of its events.")
public final class WatchBench implements Callable<Integer> {
    private static final int NODES = 3;
    private static final int WATCHES_PER_STREAM = 100;
    private static final int WARM_UP_WATCHES = 10;
    private static final int WARM_UP_CLIENTS = 16;
    private static final int ETCD_WARM_UP_SECONDS = 4;
    private static final List<Integer> PERCENTILES = List.of(50, 99);
    private static final long SECONDS_MAX = 60;
    private static final ByteString KEY = ByteString.copyFromUtf8("watched");

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--seconds", paramLabel = "N", description = "How long each turn is measured; default: 5.")
    private int seconds = 5;

    @Option(
            names = {"--runs", "--turns"},
            paramLabel = "N",
            description = "How many turns each system has; default: 3.")
    private int turns = 3;

    @Option(names = "--watches", split = ",", paramLabel = "N", description = "Numbers of watches; default: 0,1,1000.")
    private List<Integer> watches = List.of(0, 1, 1_000);

    @Option(
            names = "--pauses",
            split = ",",
            paramLabel = "MS",
            description = "From the answer to a put until the next; without a pause, that competes with the events of "
                    + "the one before. Default: 0,10.")
    private List<Integer> pauses = List.of(0, 10);

    @Option(names = "--warm-up", paramLabel = "N", description = "Seconds of load before the first turn; default: 70.")
    private int warmUpSeconds = 70;

    @Option(
            names = "--jvm",
            split = " ",
            paramLabel = "OPTIONS",
            description = "Options of the nodes' JVMs; default: ${DEFAULT-VALUE}.",
            defaultValue = NodeBench.JVM_OPTIONS)
    private List<String> jvm;

    /** The numbers of watches and of clients that put, and the pause after each put. */
    private record Mix(int watches, int clients, int pauseMillis) {}

    /** How long puts and events have taken, in nanoseconds. */
    private record Times(Histogram puts, Histogram events) {
        Times() {
            this(new ConcurrentHistogram(3), new ConcurrentHistogram(3));
        }
    }

    /** One turn of a system. */
    private record Turn(Times times, double stolenShare) {}

    @Mixin
    private LogStoreOption logStore;

    @Override
    public Integer call() throws Exception {
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "watch-bench");
        List<ServerCluster> systems = new ArrayList<>();
        try {
            systems.add(SeaworthyServers.onClassPath("seaworthy", System.getProperty("java.class.path"), jvm)
                    .start(root, NODES, ClusterSecurity.PLAINTEXT, logStore.kind()));
            warmUp(systems.get(0), warmUpSeconds);
            Optional<Path> etcd = EtcdServers.program();
            if (etcd.isPresent()) {
                systems.add(EtcdServers.start(etcd.get(), root.resolve("etcd"), NODES, ClusterSecurity.PLAINTEXT));
                warmUp(systems.get(1), Math.min(warmUpSeconds, ETCD_WARM_UP_SECONDS));
            } else {
                System.out.println("There is no etcd on the PATH, so there is nothing to compare with.");
            }
            for (int count : watches) {
                for (int pause : pauses) {
                    Mix mix = new Mix(count, 1, pause);
                    print(mix, systems, Turns.take(turns, systems, system -> run(system, mix, seconds)));
                }
            }
            return 0;
        } finally {
            systems.forEach(ServerCluster::close);
            Directories.delete(root);
        }
    }

    /** Begins with many clients, because a single one would take minutes to get the servers' code compiled. */
    private void warmUp(ServerCluster system, int forSeconds) throws IOException, InterruptedException {
        run(system, new Mix(WARM_UP_WATCHES, WARM_UP_CLIENTS, 0), forSeconds / 2);
        run(system, new Mix(Collections.max(watches), 1, 0), forSeconds / 2);
    }

    private static void print(Mix mix, List<ServerCluster> systems, List<List<Turn>> taken) {
        System.out.printf(
                Locale.ROOT,
                "%,d watches, pauses of %d ms; CPU steal up to %.0f %%%n",
                mix.watches,
                mix.pauseMillis,
                100
                        * Spread.of(taken.stream().flatMap(List::stream).toList(), Turn::stolenShare)
                                .max());
        printLatencies("put", Times::puts, systems, taken);
        if (mix.watches > 0) {
            printLatencies("event", Times::events, systems, taken);
        }
    }

    private static void printLatencies(
            String what, Function<Times, Histogram> nanos, List<ServerCluster> systems, List<List<Turn>> taken) {
        for (int percentile : PERCENTILES) {
            ToDoubleFunction<Turn> millis = turn -> nanos.apply(turn.times).getValueAtPercentile(percentile) / 1e6;
            System.out.printf(Locale.ROOT, "    %-5s p%d:", what, percentile);
            for (int i = 0; i < systems.size(); i++) {
                System.out.printf(
                        Locale.ROOT,
                        " %s %7.2f ms;",
                        systems.get(i).name(),
                        Spread.of(taken.get(i), millis).median());
            }
            System.out.println(
                    systems.size() > 1 ? " ratio " + Spread.ofRatios(taken.get(0), taken.get(1), millis) : "");
        }
    }

    private static Turn run(ServerCluster servers, Mix mix, int seconds) throws IOException, InterruptedException {
        servers.compact();
        Times times = new Times();
        int count = mix.watches;
        int leader = servers.awaitLeader();
        List<ManagedChannel> channels = new ArrayList<>();
        CountDownLatch created = new CountDownLatch(count);
        ExecutorService threads = Executors.newFixedThreadPool(mix.clients);
        try {
            for (int i = 0; i < count; i += WATCHES_PER_STREAM) {
                ManagedChannel channel = ClusterSecurity.PLAINTEXT.connect(
                        servers.processes().get(channels.size() % NODES).address());
                channels.add(channel);
                watch(channel, Math.min(WATCHES_PER_STREAM, count - i), created, times.events);
            }
            if (!created.await(SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new IllegalStateException(servers.name() + " has not created all watches");
            }
            KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(servers.channels().get(leader));
            MachineCpuTime machine = MachineCpuTime.now();
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            List<CompletableFuture<Void>> all = new ArrayList<>();
            for (int i = 0; i < mix.clients; i++) {
                all.add(CompletableFuture.runAsync(() -> put(kv, end, mix.pauseMillis, times.puts), threads));
            }
            all.forEach(CompletableFuture::join);
            return new Turn(times, MachineCpuTime.now().since(machine).stolenShare());
        } finally {
            threads.shutdown();
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static void put(KVGrpc.KVBlockingStub kv, long end, int pauseMillis, Histogram times) {
        for (long now = System.nanoTime(); now < end; now = System.nanoTime()) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(KEY)
                    .setValue(ByteString.copyFromUtf8(Long.toString(now)))
                    .build();
            if (!kv.put(put).hasHeader()) {
                throw new IllegalStateException("an answer without a header");
            }
            times.recordValue(System.nanoTime() - now);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
        }
    }

    private static void watch(ManagedChannel channel, int count, CountDownLatch created, Histogram delays) {
        StreamObserver<WatchRequest> requests = WatchGrpc.newStub(channel).watch(new StreamObserver<>() {
            @Override
            public void onNext(WatchResponse response) {
                long now = System.nanoTime();
                if (response.getCreated()) {
                    created.countDown();
                }
                response.getEventsList()
                        .forEach(event -> delays.recordValue(
                                now - Long.parseLong(event.getKv().getValue().toStringUtf8())));
            }

            @Override
            public void onError(Throwable end) {
                // The channel is closed at the end of the turn.
            }

            @Override
            public void onCompleted() {
                // The channel is closed at the end of the turn.
            }
        });
        for (int i = 0; i < count; i++) {
            requests.onNext(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                    .build());
        }
    }
}
