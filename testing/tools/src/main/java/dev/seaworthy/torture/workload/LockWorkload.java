package dev.seaworthy.torture.workload;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.Compare;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.etcd.lock.LockRequest;
import dev.seaworthy.etcd.lock.UnlockRequest;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Contends for one lock, writes while holding it, and usually unlocks it. Otherwise its lease releases the lock. */
record LockWorkload(Connections cluster, LockOracle oracle, ViolationCollector findings) implements Workload {
    private static final String NAME = "lock";
    private static final long TTL_SECONDS = 2;
    private static final long HOLD_MILLIS = 50;
    private static final int ABANDONS_ONE_IN = 20;

    @Override
    public void runOnce(BooleanSupplier stopping) {
        long sentNanos = System.nanoTime();
        LeaseGrantResponse lease = CommonRequests.grant(cluster.any(), TTL_SECONDS);
        long expiresNanos = sentNanos + TimeUnit.SECONDS.toNanos(lease.getTTL());
        LockRequest lock = LockRequest.newBuilder()
                .setName(ByteString.copyFromUtf8(NAME))
                .setLease(lease.getID())
                .build();
        ByteString key = cluster.write(LockGrpc.getLockMethod(), lock).getKey();
        long fromNanos = System.nanoTime();
        CommonRequests.pause(HOLD_MILLIS);
        TxnResponse write = cluster.write(KVGrpc.getTxnMethod(), guardedWrite(key));
        long nowNanos = System.nanoTime();
        boolean leased = nowNanos - expiresNanos < 0;
        if (!write.getSucceeded()) {
            if (leased) {
                findings.violation("the holder of the lock lost its key " + key.toStringUtf8() + " during its lease");
            }
            return;
        }
        boolean unlocks = leased && ThreadLocalRandom.current().nextInt(ABANDONS_ONE_IN) != 0;
        oracle.held(hold(key, write, fromNanos, unlocks ? nowNanos : expiresNanos));
        if (unlocks) {
            cluster.write(
                    LockGrpc.getUnlockMethod(),
                    UnlockRequest.newBuilder().setKey(key).build());
        }
    }

    /** Reads the queue and writes, if the holder's key exists. */
    private static TxnRequest guardedWrite(ByteString key) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.CREATE)
                        .setResult(Compare.CompareResult.GREATER)
                        .setCreateRevision(0))
                .addSuccess(RequestOp.newBuilder().setRequestRange(CommonRequests.prefix(NAME + "/")))
                .addSuccess(RequestOp.newBuilder().setRequestPut(CommonRequests.put("guarded", key.toStringUtf8())))
                .build();
    }

    private static LockOracle.Hold hold(ByteString key, TxnResponse write, long fromNanos, long untilNanos) {
        long token = 0;
        long headToken = Long.MAX_VALUE;
        for (KeyValue entry : write.getResponses(0).getResponseRange().getKvsList()) {
            headToken = Math.min(headToken, entry.getCreateRevision());
            token = entry.getKey().equals(key) ? entry.getCreateRevision() : token;
        }
        return new LockOracle.Hold(token, write.getHeader().getRevision(), headToken, fromNanos, untilNanos);
    }

    @Override
    public String finish() {
        RangeResponse queue = cluster.range(CommonRequests.prefix(NAME + "/").build());
        return queue.getCount() == 0
                ? null
                : "the entry " + queue.getKvs(0).getKey().toStringUtf8() + " stays in the lock's queue";
    }
}
