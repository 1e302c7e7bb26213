package dev.seaworthy.cli.client;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.Compare.CompareResult;
import dev.seaworthy.etcd.Compare.CompareTarget;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.service.protocol.ToEtcd;

/** Converts operations of the store to etcd's requests. */
final class EtcdRequests {
    private EtcdRequests() {}

    /** Converts an operation to the request that means the same. */
    static RequestOp request(KvOperation operation) {
        RequestOp.Builder op = RequestOp.newBuilder();
        switch (operation) {
            case Put put ->
                op.setRequestPut(PutRequest.newBuilder()
                        .setKey(ToEtcd.bytes(put.key()))
                        .setValue(put.value() == null ? ByteString.EMPTY : ToEtcd.bytes(put.value()))
                        .setIgnoreValue(put.value() == null)
                        .setPrevKv(put.previous())
                        .setLease(put.lease())
                        .setIgnoreLease(put.keepsLease()));
            case DeleteRange delete ->
                op.setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ToEtcd.bytes(delete.keys().first()))
                        .setRangeEnd(ToEtcd.bytes(delete.keys().end()))
                        .setPrevKv(delete.previous()));
            case Transaction transaction -> {
                TxnRequest.Builder nested = op.getRequestTxnBuilder();
                transaction.conditions().forEach(it -> nested.addCompare(compare(it)));
                transaction.then().forEach(it -> nested.addSuccess(request(it)));
                transaction.otherwise().forEach(it -> nested.addFailure(request(it)));
            }
            case Range range -> op.setRequestRange(range(range));
        }
        return op.build();
    }

    private static RangeRequest.Builder range(Range range) {
        RangeRequest.SortTarget target = switch (range.order().target()) {
            case KEY -> RangeRequest.SortTarget.KEY;
            case VERSION -> RangeRequest.SortTarget.VERSION;
            case CREATE_REVISION -> RangeRequest.SortTarget.CREATE;
            case MOD_REVISION -> RangeRequest.SortTarget.MOD;
            case VALUE -> RangeRequest.SortTarget.VALUE;
        };
        return RangeRequest.newBuilder()
                .setKey(ToEtcd.bytes(range.keys().first()))
                .setRangeEnd(ToEtcd.bytes(range.keys().end()))
                .setRevision(range.revision())
                .setLimit(range.limit())
                .setKeysOnly(range.form() == Range.Form.KEYS)
                .setCountOnly(range.form() == Range.Form.COUNT)
                .setMinModRevision(range.filter().minMod())
                .setMaxModRevision(range.filter().maxMod())
                .setMinCreateRevision(range.filter().minCreate())
                .setMaxCreateRevision(range.filter().maxCreate())
                .setSortTarget(target)
                .setSortOrder(
                        range.order().descending() ? RangeRequest.SortOrder.DESCEND : RangeRequest.SortOrder.ASCEND);
    }

    private static dev.seaworthy.etcd.Compare.Builder compare(Compare condition) {
        var compare = dev.seaworthy.etcd.Compare.newBuilder()
                .setKey(ToEtcd.bytes(condition.keys().first()))
                .setRangeEnd(ToEtcd.bytes(condition.keys().end()))
                .setResult(CompareResult.valueOf(condition.relation().name()));
        return switch (condition.target()) {
            case VERSION -> compare.setTarget(CompareTarget.VERSION).setVersion(condition.number());
            case CREATE_REVISION -> compare.setTarget(CompareTarget.CREATE).setCreateRevision(condition.number());
            case MOD_REVISION -> compare.setTarget(CompareTarget.MOD).setModRevision(condition.number());
            case VALUE -> compare.setTarget(CompareTarget.VALUE).setValue(ToEtcd.bytes(condition.value()));
            case LEASE -> compare.setTarget(CompareTarget.LEASE).setLease(condition.number());
        };
    }
}
