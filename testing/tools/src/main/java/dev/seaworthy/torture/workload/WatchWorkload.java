package dev.seaworthy.torture.workload;

import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchProgressRequest;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Watches all keys and requests progress notifications. Resumes at a random node every few seconds. */
final class WatchWorkload implements Workload {
    private static final long STREAM_NANOS_MAX = TimeUnit.SECONDS.toNanos(4);
    private static final int PROGRESS_ONE_IN = 10;
    private static final RangeRequest ALL_KEYS = CommonRequests.prefix("").build();
    private static final WatchRequest PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();

    private final Connections cluster;
    private final WatchOracle oracle;
    private volatile long next = WatchOracle.FIRST_REVISION;

    WatchWorkload(Connections cluster, WatchOracle oracle) {
        this.cluster = cluster;
        this.oracle = oracle;
    }

    /** The last revision that this watcher has received. May be called by any thread. */
    long revision() {
        return next - 1;
    }

    @Override
    public void runOnce(BooleanSupplier stopping) {
        long endNanos = System.nanoTime() + ThreadLocalRandom.current().nextLong(STREAM_NANOS_MAX);
        watch(() -> stopping.getAsBoolean() || System.nanoTime() - endNanos > 0);
    }

    private void watch(BooleanSupplier done) {
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                .setKey(ALL_KEYS.getKey())
                .setRangeEnd(ALL_KEYS.getRangeEnd())
                .setStartRevision(next)
                .setPrevKv(true);
        try (var stream = cluster.open(WatchGrpc.getWatchMethod())) {
            boolean sent = stream.send(
                    WatchRequest.newBuilder().setCreateRequest(create).build());
            WatchResponse created = sent ? stream.receive() : null;
            // A node that lags may reject the token.
            boolean open = created != null && !created.getCanceled();
            while (open && !done.getAsBoolean()) {
                if (ThreadLocalRandom.current().nextInt(PROGRESS_ONE_IN) == 0) {
                    stream.send(PROGRESS);
                }
                WatchResponse response = stream.receive();
                open = response != null;
                if (open) {
                    next = oracle.received(stream.node(), next, response);
                }
            }
        }
    }

    @Override
    public String finish() {
        RangeRequest count = ALL_KEYS.toBuilder().setCountOnly(true).build();
        long last = cluster.range(count).getHeader().getRevision();
        watch(() -> next > last);
        if (next <= last) {
            return "a watch does not get revision " + next;
        }
        RangeRequest all = ALL_KEYS.toBuilder().setRevision(oracle.revision()).build();
        oracle.read(cluster.range(all).getKvsList());
        return null;
    }
}
