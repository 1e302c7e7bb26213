package dev.seaworthy.service.protocol;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts clients' requests to commands and queries of the store. Invalid requests are refused with etcd's errors, as
 * a {@link io.grpc.StatusRuntimeException}.
 */
public final class FromEtcd {
    private static final byte[] FIRST_KEY = {0};

    private FromEtcd() {}

    /** Converts a range; a negative revision means the latest one. */
    public static Range range(RangeRequest request) {
        return range(request, 0);
    }

    /** @param ifNegative the revision to read if the request's is negative */
    private static Range range(RangeRequest request, long ifNegative) {
        Range.Form form =
                request.getCountOnly() ? Range.Form.COUNT : request.getKeysOnly() ? Range.Form.KEYS : Range.Form.PAIRS;
        Range.Filter filter = new Range.Filter(
                atLeastZero(request.getMinModRevision()),
                upperBound(request.getMaxModRevision()),
                atLeastZero(request.getMinCreateRevision()),
                upperBound(request.getMaxCreateRevision()));
        return new Range(
                keys(request.getKey(), request.getRangeEnd()),
                request.getRevision() < 0 ? ifNegative : request.getRevision(),
                atLeastZero(request.getLimit()),
                form,
                filter,
                order(request));
    }

    /** The range of a call of RangeStream, which supports the same options as in etcd. */
    public static Range streamedRange(RangeRequest request) {
        Range range = range(request);
        if (request.getSortOrder() != RangeRequest.SortOrder.NONE
                && !range.order().equals(Range.Order.BY_KEY)) {
            throw refused(Status.UNIMPLEMENTED.withDescription("RangeStream does not support custom sort orders"));
        }
        if ((request.getMinModRevision()
                        | request.getMaxModRevision()
                        | request.getMinCreateRevision()
                        | request.getMaxCreateRevision())
                != 0) {
            throw refused(Status.UNIMPLEMENTED.withDescription("RangeStream does not support revision filters"));
        }
        return range;
    }

    /** Converts a put. */
    public static Put put(PutRequest request) {
        checkKey(request.getKey());
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
            throw refused(EtcdErrors.VALUE_PROVIDED);
        }
        if (request.getIgnoreLease() && request.getLease() != 0) {
            throw refused(EtcdErrors.LEASE_PROVIDED);
        }
        byte[] value = request.getIgnoreValue() ? null : request.getValue().toByteArray();
        return new Put(
                request.getKey().toByteArray(),
                value,
                request.getPrevKv(),
                request.getLease(),
                request.getIgnoreLease());
    }

    /** Converts a deletion. */
    public static DeleteRange delete(DeleteRangeRequest request) {
        return new DeleteRange(keys(request.getKey(), request.getRangeEnd()), request.getPrevKv());
    }

    /** Returns a request if it has at most so many bytes. */
    public static <Q extends Message> Q bounded(Q request, int bytesMax) {
        if (request.getSerializedSize() > bytesMax) {
            throw refused(EtcdErrors.TOO_LARGE);
        }
        return request;
    }

    /**
     * @param compacted the revision at which the store is compacted, as far as this member knows
     * @param operationsMax the option {@code max-txn-ops}
     */
    public static Transaction transaction(TxnRequest request, long compacted, int operationsMax) {
        boolean fits = fits(request, operationsMax);
        if (!fits && (operationsMax < KvLimits.OPERATIONS_MAX || longestList(request) > KvLimits.OPERATIONS_MAX)) {
            throw refused(EtcdErrors.TOO_MANY_OPERATIONS);
        }
        // Inside a transaction, etcd compares a negative revision with the compacted one. Commands have no negative
        // revisions, so it becomes the one just below, which every replica refuses if that branch is chosen.
        Transaction transaction = transaction(request, Math.max(0, compacted - 1));
        // Unless the option is lowered, what earlier releases accept is accepted, although etcd refuses some of it.
        if (!fits && transaction.isLarge()) {
            throw refused(EtcdErrors.TOO_MANY_OPERATIONS);
        }
        return transaction;
    }

    /** etcd's rule: the longest list of a transaction counts against the limit of those nested in it. */
    private static boolean fits(TxnRequest request, int operationsMax) {
        int left = operationsMax - longestList(request);
        return left >= 0 && nestedFit(request.getSuccessList(), left) && nestedFit(request.getFailureList(), left);
    }

    private static boolean nestedFit(List<RequestOp> operations, int operationsMax) {
        for (RequestOp operation : operations) {
            if (operation.hasRequestTxn() && !fits(operation.getRequestTxn(), operationsMax)) {
                return false;
            }
        }
        return true;
    }

    private static int longestList(TxnRequest request) {
        return Math.max(request.getCompareCount(), Math.max(request.getSuccessCount(), request.getFailureCount()));
    }

    /** The parsers of requests bound the depth of this recursion. */
    private static Transaction transaction(TxnRequest request, long ifNegative) {
        List<Compare> conditions = new ArrayList<>();
        for (dev.seaworthy.etcd.Compare compare : request.getCompareList()) {
            conditions.add(condition(compare));
        }
        List<KvOperation> then = operations(request.getSuccessList(), ifNegative);
        List<KvOperation> otherwise = operations(request.getFailureList(), ifNegative);
        try {
            return new Transaction(conditions, then, otherwise);
        } catch (IllegalArgumentException tooLarge) {
            throw refused(EtcdErrors.TOO_MANY_OPERATIONS);
        }
    }

    /**
     * Whether a read-only transaction may be answered from this member's possibly stale state. Unlike in etcd, one that
     * only compares may not: the client has not requested a stale read.
     */
    public static boolean isSerializable(TxnRequest request) {
        List<RangeRequest> ranges = ranges(request).toList();
        return !ranges.isEmpty() && ranges.stream().allMatch(RangeRequest::getSerializable);
    }

    private static Stream<RangeRequest> ranges(TxnRequest readOnly) {
        return Stream.concat(readOnly.getSuccessList().stream(), readOnly.getFailureList().stream())
                .flatMap(it -> it.hasRequestTxn() ? ranges(it.getRequestTxn()) : Stream.of(it.getRequestRange()));
    }

    private static List<KvOperation> operations(List<RequestOp> requests, long ifNegative) {
        List<KvOperation> operations = new ArrayList<>();
        for (RequestOp request : requests) {
            operations.add(
                    switch (request.getRequestCase()) {
                        case REQUEST_RANGE -> range(request.getRequestRange(), ifNegative);
                        case REQUEST_PUT -> put(request.getRequestPut());
                        case REQUEST_DELETE_RANGE -> delete(request.getRequestDeleteRange());
                        case REQUEST_TXN -> transaction(request.getRequestTxn(), ifNegative);
                        case REQUEST_NOT_SET -> throw refused(EtcdErrors.KEY_NOT_FOUND);
                    });
        }
        return operations;
    }

    private static Compare condition(dev.seaworthy.etcd.Compare compare) {
        KeyRange keys = keys(compare.getKey(), compare.getRangeEnd());
        Compare.Relation relation = switch (compare.getResult()) {
            case EQUAL -> Compare.Relation.EQUAL;
            case GREATER -> Compare.Relation.GREATER;
            case LESS -> Compare.Relation.LESS;
            case NOT_EQUAL -> Compare.Relation.NOT_EQUAL;
            case UNRECOGNIZED -> throw refused(unknown("comparison", compare.getResultValue()));
        };
        return switch (compare.getTarget()) {
            case VERSION -> number(keys, Compare.Target.VERSION, relation, compare.getVersion());
            case CREATE -> number(keys, Compare.Target.CREATE_REVISION, relation, compare.getCreateRevision());
            case MOD -> number(keys, Compare.Target.MOD_REVISION, relation, compare.getModRevision());
            case VALUE -> Compare.value(keys, relation, compare.getValue().toByteArray());
            case LEASE -> Compare.number(keys, Compare.Target.LEASE, relation, compare.getLease());
            case UNRECOGNIZED -> throw refused(unknown("target of comparison", compare.getTargetValue()));
        };
    }

    private static Compare number(KeyRange keys, Compare.Target target, Compare.Relation relation, long operand) {
        // The store's numbers are never negative, so all of them are greater than the operand.
        return operand < 0 ? constant(keys, relation.holds(1)) : Compare.number(keys, target, relation, operand);
    }

    /** A condition that always or never holds, because no key's version reaches {@link Long#MAX_VALUE}. */
    private static Compare constant(KeyRange keys, boolean holds) {
        Compare.Relation relation = holds ? Compare.Relation.NOT_EQUAL : Compare.Relation.EQUAL;
        return Compare.number(keys, Compare.Target.VERSION, relation, Long.MAX_VALUE);
    }

    private static Range.Order order(RangeRequest request) {
        Range.Target target = switch (request.getSortTarget()) {
            case KEY -> Range.Target.KEY;
            case VERSION -> Range.Target.VERSION;
            case CREATE -> Range.Target.CREATE_REVISION;
            case MOD -> Range.Target.MOD_REVISION;
            case VALUE -> Range.Target.VALUE;
            case UNRECOGNIZED -> throw refused(EtcdErrors.INVALID_SORT);
        };
        return switch (request.getSortOrder()) {
            case NONE, ASCEND -> new Range.Order(target, false);
            case DESCEND -> new Range.Order(target, true);
            case UNRECOGNIZED -> throw refused(EtcdErrors.INVALID_SORT);
        };
    }

    /** Converts a permission. */
    public static Permission permission(dev.seaworthy.etcd.authpb.Permission permission) {
        Permission.Access access = switch (permission.getPermType()) {
            case READ -> Permission.Access.READ;
            case WRITE -> Permission.Access.WRITE;
            case READWRITE -> Permission.Access.READWRITE;
            case UNRECOGNIZED -> throw refused(EtcdErrors.PERMISSION_NOT_GIVEN);
        };
        return new Permission(permitted(permission.getKey(), permission.getRangeEnd()), access);
    }

    /** The keys of a permission, in which an empty key stands for the first one. */
    public static KeyRange permitted(ByteString first, ByteString end) {
        return new KeyRange(first.isEmpty() ? FIRST_KEY : first.toByteArray(), end.toByteArray());
    }

    private static KeyRange keys(ByteString first, ByteString end) {
        checkKey(first);
        return new KeyRange(first.toByteArray(), end.toByteArray());
    }

    private static void checkKey(ByteString key) {
        if (key.isEmpty()) {
            throw refused(EtcdErrors.KEY_NOT_PROVIDED);
        }
    }

    private static long atLeastZero(long number) {
        return Math.max(0, number);
    }

    /** A negative bound matches no key. Neither does 1, the revision of the empty store. */
    private static long upperBound(long revision) {
        return revision < 0 ? 1 : revision;
    }

    private static Status unknown(String what, int number) {
        return Status.INVALID_ARGUMENT.withDescription("etcdserver: unknown " + what + " " + number);
    }

    private static RuntimeException refused(Status status) {
        return ExecutionTracker.notExecuted(status);
    }

    /** Converts a pair. */
    public static KeyValue pair(dev.seaworthy.etcd.mvccpb.KeyValue pair) {
        return new KeyValue(
                pair.getKey().toByteArray(),
                pair.getValue().toByteArray(),
                pair.getCreateRevision(),
                pair.getModRevision(),
                pair.getVersion(),
                pair.getLease());
    }
}
