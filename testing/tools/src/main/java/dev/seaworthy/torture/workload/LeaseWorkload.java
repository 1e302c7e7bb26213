package dev.seaworthy.torture.workload;

import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseKeepAliveRequest;
import dev.seaworthy.etcd.LeaseKeepAliveResponse;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.service.remote.KvClientException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/** Attaches a key to a lease, keeps the lease alive for a while, and reads the key until the lease has expired. */
record LeaseWorkload(Connections cluster, ViolationCollector findings) implements Workload {
    private static final String PREFIX = "leases/";
    private static final long TTL_SECONDS = 2;
    private static final int STREAMS_MAX = 3;
    private static final int RENEWALS_PER_STREAM = 3;
    private static final long RENEWAL_PAUSE_MILLIS = 1_000;
    private static final long READ_PAUSE_MILLIS = 100;

    @Override
    public void runOnce(BooleanSupplier stopping) {
        long sentNanos = System.nanoTime();
        LeaseGrantResponse lease = CommonRequests.grant(cluster.any(), TTL_SECONDS);
        LeaseOracle oracle = new LeaseOracle(lease.getID(), sentNanos, lease.getTTL(), findings);
        String key = PREFIX + Long.toHexString(lease.getID());
        cluster.write(
                KVGrpc.getPutMethod(),
                CommonRequests.put(key, "").setLease(lease.getID()).build());
        for (int i = ThreadLocalRandom.current().nextInt(STREAMS_MAX); i >= 0; i--) {
            keepAlive(lease.getID(), oracle, stopping);
        }
        while (!oracle.hasEnded() && !stopping.getAsBoolean()) {
            read(key, oracle);
            CommonRequests.pause(READ_PAUSE_MILLIS);
        }
        // An expired lease must not be renewed.
        keepAlive(lease.getID(), oracle, stopping);
    }

    private void keepAlive(long leaseId, LeaseOracle oracle, BooleanSupplier stopping) {
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(leaseId).build();
        try (var stream = cluster.open(LeaseGrpc.getLeaseKeepAliveMethod())) {
            for (int i = 0; i < RENEWALS_PER_STREAM && !stopping.getAsBoolean(); i++) {
                long sentNanos = System.nanoTime();
                LeaseKeepAliveResponse response = stream.send(request) ? stream.receive() : null;
                if (response == null) {
                    return;
                }
                if (response.getTTL() <= 0) {
                    oracle.ended(System.nanoTime());
                    return;
                }
                oracle.renewed(sentNanos, response.getTTL());
                CommonRequests.pause(RENEWAL_PAUSE_MILLIS);
            }
        }
    }

    private void read(String key, LeaseOracle oracle) {
        try {
            if (cluster.range(CommonRequests.get(key)).getCount() == 0) {
                oracle.ended(System.nanoTime());
            }
        } catch (KvClientException unanswered) {
            // The next read goes to another node.
        }
    }

    @Override
    public String finish() {
        RangeResponse left = cluster.range(CommonRequests.prefix(PREFIX).build());
        return left.getCount() == 0
                ? null
                : "lease " + Long.toHexString(left.getKvs(0).getLease()) + " does not expire";
    }
}
