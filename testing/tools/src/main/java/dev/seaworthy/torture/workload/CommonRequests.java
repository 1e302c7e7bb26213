package dev.seaworthy.torture.workload;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.service.remote.KvClient;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Requests that several workloads need. */
final class CommonRequests {
    private CommonRequests() {}

    static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
    }

    static RangeRequest get(String key) {
        return RangeRequest.newBuilder().setKey(copyFromUtf8(key)).build();
    }

    static RangeRequest.Builder prefix(String prefix) {
        KeyRange keys = KeyRange.prefix(copyFromUtf8(prefix).toByteArray());
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(keys.first()))
                .setRangeEnd(ByteString.copyFrom(keys.end()));
    }

    static LeaseGrantResponse grant(KvClient client, long ttlSeconds) {
        return client.callMutating(
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build());
    }

    /** Paces a client: waits for a random time below the bound. */
    static void pause(long millisMax) {
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(TimeUnit.MILLISECONDS.toNanos(millisMax)));
    }
}
