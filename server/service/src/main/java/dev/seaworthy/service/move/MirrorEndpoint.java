package dev.seaworthy.service.move;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseLeasesRequest;
import dev.seaworthy.etcd.LeaseStatus;
import dev.seaworthy.etcd.LeaseTimeToLiveRequest;
import dev.seaworthy.etcd.LeaseTimeToLiveResponse;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One of the two clusters. While it is unreachable, reads wait and the wait is reported.
 *
 * @param waiting takes the reason, each time that an attempt has failed
 */
record MirrorEndpoint(KvClient client, Consumer<String> waiting) {
    private static final ByteString SOME_KEY = ByteString.copyFrom(new byte[1]);

    /** @throws KvClientException if the request is refused */
    <Q extends Message, R extends Message> R call(MethodDescriptor<Q, R> method, Q request) {
        while (true) {
            try {
                return client.callIdempotent(method, request);
            } catch (KvClientException e) {
                waitsAfter(e);
            }
        }
    }

    /** Reports why an attempt has failed, if a retry can succeed. */
    void waitsAfter(KvClientException failure) {
        boolean isOutOfMemory = Status.fromThrowable(failure).getCause() instanceof OutOfMemoryError;
        if (failure.kind() == KvClientException.Kind.REFUSED || isOutOfMemory) {
            throw failure;
        }
        waiting.accept(failure.getMessage());
    }

    /** The revision, including everything acknowledged so far. */
    long revision() {
        return call(KVGrpc.getRangeMethod(), key(SOME_KEY, 0)).getHeader().getRevision();
    }

    /** The pair of a key at a revision, or now if that is 0; null if it is absent. */
    KeyValue pair(ByteString key, long revision) {
        var found = call(KVGrpc.getRangeMethod(), key(key, revision));
        return found.getKvsCount() == 0 ? null : found.getKvs(0);
    }

    /** Whether a key is known not to have existed at a revision; false if that has been compacted. */
    boolean wasAbsent(ByteString key, long revision) {
        return askUnlessCompacted(KVGrpc.getRangeMethod(), key(key, revision)) && pair(key, revision) == null;
    }

    /** The number of keys at a revision. */
    long count(long revision) {
        RangeRequest all = key(SOME_KEY, revision).toBuilder()
                .setRangeEnd(SOME_KEY)
                .setCountOnly(true)
                .build();
        return call(KVGrpc.getRangeMethod(), all).getCount();
    }

    private static RangeRequest key(ByteString key, long revision) {
        return RangeRequest.newBuilder().setKey(key).setRevision(revision).build();
    }

    /** The oldest revision that has not been compacted, or {@code newest} if that is older. */
    long oldestUpTo(long newest) {
        // No cheap request returns that revision, but reads below it are refused.
        long low = 1;
        long high = newest;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (askUnlessCompacted(KVGrpc.getRangeMethod(), key(SOME_KEY, middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Forgets the history before a revision, if there is any. */
    void compact(long revision) {
        if (oldestUpTo(revision) < revision) {
            CompactionRequest request =
                    CompactionRequest.newBuilder().setRevision(revision).build();
            var _ = askUnlessCompacted(KVGrpc.getCompactMethod(), request);
        }
    }

    /** Returns false if the request is refused because its revision has been compacted. */
    private <Q extends Message> boolean askUnlessCompacted(MethodDescriptor<Q, ? extends Message> method, Q request) {
        try {
            var _ = call(method, request);
            return true;
        } catch (KvClientException refused) {
            if (!refused.is(Cause.COMPACTED)) {
                throw refused;
            }
            return false;
        }
    }

    /** A lease with its keys. If there is none, its {@code TTL} is negative. */
    LeaseTimeToLiveResponse lease(long id) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(true).build();
        return call(LeaseGrpc.getLeaseTimeToLiveMethod(), request);
    }

    boolean hasLease(long id) {
        return lease(id).getTTL() >= 0;
    }

    Set<Long> leases() {
        return call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance()).getLeasesList().stream()
                .map(LeaseStatus::getID)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
