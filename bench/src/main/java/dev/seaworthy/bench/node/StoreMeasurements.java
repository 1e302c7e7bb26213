package dev.seaworthy.bench.node;

import static dev.seaworthy.bench.node.StoreLoad.key;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.TakeSnapshotRequest;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Takes one cluster through the steps of {@link StoreBench}, prints a line for each, and stops the cluster. */
final class StoreMeasurements {
    private static final int PAGE_KEYS = 500;
    private static final int READS = 21;
    private static final int WATCHES = 5_000;
    private static final int BUSY_KEYS = 100;
    private static final int FILL_KEYS = 100;
    private static final PutRequest FILL_PUT = PutRequest.newBuilder()
            .setValue(ByteString.copyFromUtf8("v".repeat(4096)))
            .build();
    private static final long LEASE_SECONDS = 3_600;
    private static final long TIMEOUT_SECONDS = 600;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Work in the background may go on after a request has been answered. */
    private static final long AFTERMATH_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final int keys;
    private final boolean onJvm;
    private ServerCluster servers;

    StoreMeasurements(ServerCluster servers, int keys, boolean onJvm) {
        this.servers = servers;
        this.keys = keys;
        this.onJvm = onJvm;
    }

    void run() throws IOException {
        try {
            System.out.printf(Locale.ROOT, "%s, %,d keys%n", servers.name(), keys);
            int leader = servers.awaitLeader();
            int absent = (leader + 1) % servers.processes().size();
            servers.processes().get(absent).close();
            fill(leader);
            catchUp("a member catches up", absent, key('k', keys - 1));
            read();
            restart();
            removeAll();
            resumeWatches();
            if (onJvm) {
                catchUpWhenFull();
            }
        } finally {
            servers.close();
        }
    }

    /** Compares two sizes, so that what does not grow with the keys cancels out. */
    private void fill(int leader) throws IOException {
        Channel channel = servers.channels().get(leader);
        StoreLoad.put(channel, i -> key('k', i), 0, keys / 2, 0);
        long half = usedBytes(leader);
        StoreLoad.put(channel, i -> key('k', i), keys / 2, keys, 0);
        print(onJvm ? "live heap per key" : "database per key", "%d B", (usedBytes(leader) - half) / (keys - keys / 2));
    }

    private long usedBytes(int server) throws IOException {
        if (!onJvm) {
            return status(server).getDbSizeInUse();
        }
        // Empties the log's cache, and makes the absent member catch up by snapshot.
        takeSnapshot(server);
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process histogram =
                new ProcessBuilder(jcmd, servers.pids().get(server).toString(), "GC.class_histogram").start();
        String[] words = new String(histogram.getInputStream().readAllBytes(), UTF_8).split("\\s+");
        return Long.parseLong(words[words.length - 1]);
    }

    /** The status is answered on the thread that answers heartbeats. */
    private void catchUp(String name, int absent, ByteString lastKey) throws IOException {
        restart(List.of(absent));
        ManagedChannel channel = servers.channels().get(absent);
        await(channel, () -> status(absent).hasHeader());
        long begun = System.nanoTime();
        StallProbe probe = new StallProbe(() -> status(absent));
        RangeRequest last =
                RangeRequest.newBuilder().setKey(lastKey).setSerializable(true).build();
        await(channel, () -> store(channel).range(last).getCount() == 1);
        print(
                name,
                "%.1f s; silent for at most %d ms",
                secondsSince(begun),
                probe.stop().longestMillis());
    }

    /** Replaces a nearly full store by the snapshot of a full one. The heap cannot hold both. */
    private void catchUpWhenFull() throws IOException {
        int leader = servers.awaitLeader();
        int absent = (leader + 1) % servers.processes().size();
        int filled = fillUntil("is nearly full", leader, 0);
        takeSnapshot(absent);
        servers.processes().get(absent).close();
        filled = fillUntil("is full", leader, filled);
        print(
                "a full store",
                "%,d MiB, in %,d MiB of live heap",
                status(leader).getDbSizeQuota() >> 20,
                usedBytes(leader) >> 20);
        catchUp("a full member catches up", absent, key('f', filled - 1));
    }

    /** Adds keys from this number on until the status reports a condition. Returns the next number. */
    private int fillUntil(String condition, int server, int from) {
        int next = from;
        for (;
                status(server).getErrorsList().stream().noneMatch(error -> error.contains(condition));
                next += FILL_KEYS) {
            StoreLoad.put(
                    servers.channels().get(server),
                    i -> FILL_PUT.toBuilder().setKey(key('f', i)),
                    next,
                    next + FILL_KEYS);
        }
        return next;
    }

    private StatusResponse status(int server) {
        return MaintenanceGrpc.newBlockingStub(servers.channels().get(server))
                .status(StatusRequest.getDefaultInstance());
    }

    private void takeSnapshot(int server) {
        MaintenanceGrpc.newBlockingStub(servers.channels().get(server))
                .takeSnapshot(TakeSnapshotRequest.getDefaultInstance());
    }

    private void read() throws IOException {
        Channel channel = leader();
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(key('k', 0))
                .setRangeEnd(key('k', keys))
                .build();
        long past = StoreLoad.put(channel, i -> key('p', i), 0, 1, 0) - 1;
        print(
                "count_only",
                "%.1f ms",
                medianMillis(channel, all.toBuilder().setCountOnly(true).build()));
        RangeRequest page =
                all.toBuilder().setLimit(PAGE_KEYS).setRevision(past).build();
        print("a page of " + PAGE_KEYS, "%.1f ms", medianMillis(channel, page));
    }

    private static double medianMillis(Channel channel, RangeRequest request) {
        long[] nanos = new long[READS];
        for (int i = 0; i < READS; i++) {
            long begun = System.nanoTime();
            store(channel).range(request);
            nanos[i] = System.nanoTime() - begun;
        }
        Arrays.sort(nanos);
        return nanos[READS / 2] / 1e6;
    }

    private void restart() throws IOException {
        servers.processes().forEach(ServerProcess::close);
        long begun = System.nanoTime();
        restart(List.of(0, 1, 2));
        ManagedChannel channel = servers.channels().get(0);
        RangeRequest any = RangeRequest.newBuilder().setKey(key('k', 0)).build();
        await(channel, () -> store(channel).range(any).getCount() == 1);
        print("restart of all, first read", "%.1f s", secondsSince(begun));
    }

    private void restart(List<Integer> stopped) throws IOException {
        List<ServerProcess> processes = new ArrayList<>(servers.processes());
        for (int server : stopped) {
            processes.set(server, processes.get(server).startAgain());
        }
        servers = new ServerCluster(servers.name(), processes, servers.channels(), servers.security());
    }

    private void removeAll() throws IOException {
        DeleteRangeRequest delete = DeleteRangeRequest.newBuilder()
                .setKey(key('k', 0))
                .setRangeEnd(key('k', keys))
                .build();
        Channel deleting = leader();
        besidePuts("delete all", () -> store(deleting).deleteRange(delete));
        Channel compacting = leader();
        CompactionRequest compaction = CompactionRequest.newBuilder()
                .setRevision(StoreLoad.put(compacting, i -> key('p', i), 0, 1, 0))
                .build();
        besidePuts("compact them", () -> store(compacting).compact(compaction));
        LeaseGrpc.LeaseBlockingStub leases = LeaseGrpc.newBlockingStub(leader());
        long lease = leases.leaseGrant(
                        LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build())
                .getID();
        StoreLoad.put(leader(), i -> key('k', i), 0, keys, lease);
        besidePuts(
                "revoke a lease of as many",
                () -> leases.leaseRevoke(
                        LeaseRevokeRequest.newBuilder().setID(lease).build()));
    }

    private void besidePuts(String name, Runnable request) throws IOException {
        long term = servers.term();
        Channel channel = leader();
        PutRequest put = PutRequest.newBuilder().setKey(key('p', 0)).build();
        StallProbe probe = new StallProbe(() -> store(channel).put(put));
        long begun = System.nanoTime();
        String outcome;
        try {
            request.run();
            outcome = String.format(Locale.ROOT, "%.2f s", secondsSince(begun));
        } catch (StatusRuntimeException e) {
            outcome = e.getStatus().getCode().toString();
        }
        LockSupport.parkNanos(AFTERMATH_NANOS);
        StallProbe.Result puts = probe.stop();
        await(servers.channels().get(0), () -> store(channel).put(put).hasHeader());
        print(
                name,
                "%s; other puts: longest wait %d ms, %d failed; %d elections",
                outcome,
                puts.longestMillis(),
                puts.failures(),
                servers.term() - term);
    }

    private void resumeWatches() throws IOException {
        int leader = servers.awaitLeader();
        Channel channel = servers.channels().get(leader);
        int changes = keys / 5;
        long from = StoreLoad.put(channel, i -> key('p', i), 0, 1, 0);
        StoreLoad.put(channel, i -> key('b', i % BUSY_KEYS), 0, changes, 0);
        StoreLoad.put(channel, i -> key('w', i), 0, WATCHES, 0);
        List<Long> pid = List.of(servers.pids().get(leader));
        double before = ResourceUsage.of(pid).cpuSeconds();
        StoreLoad.resumeWatches(channel, i -> key('w', i), WATCHES, from);
        double used = ResourceUsage.of(pid).cpuSeconds() - before;
        print(WATCHES + " watches resume", "%.1f s of processor time, over %,d changes", used, changes);
    }

    private Channel leader() throws IOException {
        return servers.channels().get(servers.awaitLeader());
    }

    private static KVGrpc.KVBlockingStub store(Channel channel) {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private void await(ManagedChannel channel, BooleanSupplier condition) throws IOException {
        for (long begun = System.nanoTime(); secondsSince(begun) < TIMEOUT_SECONDS; LockSupport.parkNanos(POLL_NANOS)) {
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
            } catch (StatusRuntimeException notYet) {
                channel.resetConnectBackoff();
            }
        }
        throw new IOException(servers.name() + " has not answered for " + TIMEOUT_SECONDS + " s");
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation would need Error Prone as a dependency
    private static void print(String name, String format, Object... values) {
        System.out.printf(Locale.ROOT, "  %-28s %s%n", name, String.format(Locale.ROOT, format, values));
    }
}
