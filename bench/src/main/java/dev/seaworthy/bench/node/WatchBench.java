package dev.seaworthy.bench.node;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.node.LogStoreOption;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.storage.Directories;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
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
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code watch}: puts that many watch, and how long their events take. */
@Command(
        name = "watch",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Three nodes, and three etcd servers if etcd is on the PATH, in turns: one client puts a key that"
                + " more and more watch, through all members. Prints how long the puts take, and how long it is from"
                + " sending a put to its events, in milliseconds.")
public final class WatchBench implements Callable<Integer> {
    private static final int NODES = 3;
    private static final int WATCHES_PER_STREAM = 100;
    private static final int WARMING_WATCHES = 10;
    private static final int WARMING_CLIENTS = 16;
    private static final int WARMING_SECONDS = 35;
    private static final int MEDIAN = 50;
    private static final int P99 = 99;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final long SECONDS_MAX = 60;
    private static final ByteString KEY = ByteString.copyFromUtf8("watched");

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--seconds", paramLabel = "N", description = "How long each turn is measured; default: 5.")
    private int seconds = 5;

    @Option(names = "--turns", paramLabel = "N", description = "How many turns each system has; default: 3.")
    private int turns = 3;

    @Option(names = "--watches", split = ",", paramLabel = "N", description = "How many watch; default: 0,1,1000.")
    private List<Integer> watches = List.of(0, 1, 1_000);

    @Option(
            names = "--pauses",
            split = ",",
            paramLabel = "MS",
            description = "From the answer to a put until the next; without a pause, that competes with the events of "
                    + "the one before. Default: 0,10.")
    private List<Integer> pauses = List.of(0, 10);

    /** How many watch, how many put, and how many milliseconds these pause. */
    private record Mix(int watches, int clients, int pauseMillis) {}

    /** How long puts and events have taken, in nanoseconds. */
    private record Times(Histogram puts, Histogram events) {
        Times() {
            this(new ConcurrentHistogram(3), new ConcurrentHistogram(3));
        }
    }

    @Mixin
    private LogStoreOption logStore;

    @Override
    public Integer call() throws Exception {
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "watch-bench");
        Optional<Path> etcd = EtcdServers.program();
        try (ServerCluster seaworthy = SeaworthyServers.createCluster(
                                root.resolve("seaworthy"), NODES, List.of(), logStore.kind())
                        .start();
                ServerCluster other =
                        etcd.isEmpty() ? null : EtcdServers.start(etcd.get(), root.resolve("etcd"), NODES)) {
            List<ServerCluster> systems = other == null ? List.of(seaworthy) : List.of(seaworthy, other);
            for (ServerCluster system : systems) {
                // Until the compilers of a JVM have done their work, which a single client would take minutes for.
                int warming = system.equals(seaworthy) ? WARMING_SECONDS : 2;
                run(system, new Mix(WARMING_WATCHES, WARMING_CLIENTS, 0), warming, new Times());
                run(system, new Mix(Collections.max(watches), 1, 0), warming, new Times());
            }
            System.out.println("system     watches pause |  put p50      p99 | event p50      p99");
            for (int count : watches) {
                for (int pause : pauses) {
                    compare(systems, new Mix(count, 1, pause));
                }
            }
            return 0;
        } finally {
            Directories.delete(root);
        }
    }

    private void compare(List<ServerCluster> systems, Mix mix) throws Exception {
        List<Times> all = systems.stream().map(system -> new Times()).toList();
        for (int turn = 0; turn < turns * systems.size(); turn++) {
            int place = turn % systems.size();
            run(systems.get(place), mix, seconds, all.get(place));
        }
        for (int i = 0; i < systems.size(); i++) {
            print(systems.get(i).name(), mix, all.get(i));
        }
    }

    private static void print(String system, Mix mix, Times times) {
        System.out.printf(
                Locale.ROOT,
                "%-10s %7d %5d | %8.2f %8.2f | %9.2f %8.2f%n",
                system,
                mix.watches,
                mix.pauseMillis,
                millis(times.puts, MEDIAN),
                millis(times.puts, P99),
                millis(times.events, MEDIAN),
                millis(times.events, P99));
    }

    private static double millis(Histogram nanos, int percentile) {
        return nanos.getValueAtPercentile(percentile) / NANOS_PER_MILLI;
    }

    private static void run(ServerCluster servers, Mix mix, int seconds, Times times) throws Exception {
        int count = mix.watches;
        int leader = servers.awaitLeader();
        List<ManagedChannel> channels = new ArrayList<>();
        CountDownLatch created = new CountDownLatch(count);
        ExecutorService threads = Executors.newFixedThreadPool(mix.clients);
        try {
            for (int i = 0; i < count; i += WATCHES_PER_STREAM) {
                ManagedChannel channel = ClusterSecurity.PLAINTEXT.connect(
                        servers.processes().get(channels.size() % NODES).port());
                channels.add(channel);
                watch(channel, Math.min(WATCHES_PER_STREAM, count - i), created, times.events);
            }
            if (!created.await(SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new IllegalStateException(servers.name() + " has not created all watches");
            }
            KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(servers.channels().get(leader));
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            List<CompletableFuture<Void>> all = new ArrayList<>();
            for (int i = 0; i < mix.clients; i++) {
                all.add(CompletableFuture.runAsync(() -> put(kv, end, mix.pauseMillis, times.puts), threads));
            }
            all.forEach(CompletableFuture::join);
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
