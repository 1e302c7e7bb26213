package dev.seaworthy.service.move;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.Compare;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.remote.KvClientException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Makes a transaction of a revision. It changes something only where the revision before has been made, and this one
 * has not, so that transactions may arrive in another order, or twice.
 *
 * <p>By default, a transaction has at most 128 operations in a list and about a thousand in all, but a removal in etcd
 * may concern any number of keys. These are removed as ranges, between which the keys that stay are.
 */
final class RevisionTransactions {
    private static final int OPERATIONS_MAX = 128;
    private static final int PAGE_KEYS = 10_000;
    /** What a member accepts by default, as etcd does. */
    private static final int REQUEST_BYTES_MAX = ApiOptions.DEFAULT.maxRequestBytes();

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private RevisionTransactions() {}

    /**
     * Makes the transaction. It has no conditions if it would be too large with them, and must then be sent alone.
     *
     * @param before the revision before; null if it is known to have been made. If it begins with a removal, the put of
     *     that key must have been made
     * @param target where it is to be executed. If the revision {@linkplain #isWide is wide}, the one before must have
     *     been made
     */
    static TxnRequest of(Revision revision, Revision before, MirrorEndpoint target) {
        List<RequestOp> operations = new ArrayList<>();
        TreeSet<ByteString> put = new TreeSet<>(ORDER);
        TreeSet<ByteString> removed = new TreeSet<>(ORDER);
        for (Event event : revision.events()) {
            KeyValue pair = event.getKv();
            if (Revision.isPut(event)) {
                put.add(pair.getKey());
                operations.add(put(pair));
            } else {
                removed.add(pair.getKey());
            }
        }
        if (!isWide(revision)) {
            removed.forEach(key -> operations.add(remove(key, ByteString.EMPTY)));
        } else {
            removeRanges(removed, put, target, operations);
        }
        TxnRequest guarded =
                guarded(revision, before).addAllSuccess(nested(operations)).build();
        // The guard must not make a request too large that was not for etcd.
        return guarded.getSerializedSize() <= REQUEST_BYTES_MAX
                ? guarded
                : guarded.toBuilder().clearCompare().build();
    }

    /** Whether more keys are removed than there can be operations in a list. */
    static boolean isWide(Revision revision) {
        return revision.events().stream().filter(it -> !Revision.isPut(it)).count() > OPERATIONS_MAX;
    }

    private static TxnRequest.Builder guarded(Revision revision, Revision before) {
        Event first = revision.events().get(0);
        TxnRequest.Builder request =
                TxnRequest.newBuilder().addCompare(modified(first, Compare.CompareResult.LESS, revision.number()));
        if (!Revision.isPut(first)) {
            request.addCompare(modified(first, Compare.CompareResult.GREATER, 0));
        }
        if (before != null) {
            Event made = before.events().get(0);
            long now = Revision.isPut(made) ? before.number() : 0;
            request.addCompare(modified(made, Compare.CompareResult.EQUAL, now));
        }
        return request;
    }

    /** A condition for the revision in which a key was last changed, which is 0 if it is absent. */
    private static Compare modified(Event event, Compare.CompareResult relation, long revision) {
        return Compare.newBuilder()
                .setKey(event.getKv().getKey())
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(relation)
                .setModRevision(revision)
                .build();
    }

    private static RequestOp put(KeyValue pair) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(pair.getKey())
                        .setValue(pair.getValue())
                        .setLease(pair.getLease()))
                .build();
    }

    private static RequestOp remove(ByteString first, ByteString end) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(first).setRangeEnd(end))
                .build();
    }

    private static void removeRanges(
            TreeSet<ByteString> removed, TreeSet<ByteString> put, MirrorEndpoint target, List<RequestOp> operations) {
        TreeSet<ByteString> staying = keys(removed.first(), after(removed.last()), target);
        staying.removeAll(removed);
        staying.addAll(put);
        ByteString first = removed.first();
        while (first != null) {
            ByteString stop = staying.higher(first);
            ByteString last = stop == null ? removed.last() : removed.lower(stop);
            operations.add(remove(first, after(last)));
            first = removed.higher(last);
        }
    }

    /** The first key after this one. */
    private static ByteString after(ByteString key) {
        return key.concat(ZERO);
    }

    private static TreeSet<ByteString> keys(ByteString first, ByteString end, MirrorEndpoint target) {
        TreeSet<ByteString> keys = new TreeSet<>(ORDER);
        ByteString from = first;
        while (true) {
            RangeResponse page = target.call(
                    KVGrpc.getRangeMethod(),
                    RangeRequest.newBuilder()
                            .setKey(from)
                            .setRangeEnd(end)
                            .setKeysOnly(true)
                            .setLimit(PAGE_KEYS)
                            .build());
            page.getKvsList().forEach(pair -> keys.add(pair.getKey()));
            if (!page.getMore()) {
                return keys;
            }
            from = after(keys.last());
        }
    }

    /** The option of a node, with the least value, that a failure of this request points to; empty if there is none. */
    static Optional<String> exceededLimit(TxnRequest request, KvClientException failure) {
        if (failure.is(Cause.REQUEST_TOO_LARGE)) {
            return Optional.of("--max-request-bytes " + request.getSerializedSize());
        }
        return failure.is(Cause.TOO_MANY_OPERATIONS)
                ? Optional.of("--max-txn-ops " + request.getSuccessCount())
                : Optional.empty();
    }

    /** Whether the operations are spread over nested transactions. */
    static boolean isNested(TxnRequest request) {
        return request.getSuccess(0).hasRequestTxn();
    }

    /** The same operations in one list, which needs a raised limit. */
    static TxnRequest flattened(TxnRequest nested) {
        TxnRequest.Builder flat = nested.toBuilder().clearSuccess();
        nested.getSuccessList()
                .forEach(inner -> flat.addAllSuccess(inner.getRequestTxn().getSuccessList()));
        return flat.build();
    }

    /** Puts what is too long for one list into transactions of its own. */
    private static List<RequestOp> nested(List<RequestOp> operations) {
        if (operations.size() <= OPERATIONS_MAX) {
            return operations;
        }
        List<RequestOp> outer = new ArrayList<>();
        for (int from = 0; from < operations.size(); from += OPERATIONS_MAX) {
            List<RequestOp> some = operations.subList(from, Math.min(from + OPERATIONS_MAX, operations.size()));
            outer.add(RequestOp.newBuilder()
                    .setRequestTxn(TxnRequest.newBuilder().addAllSuccess(some))
                    .build());
        }
        return outer;
    }
}
