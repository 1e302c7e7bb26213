package dev.seaworthy.client;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.store.Bytes;
import dev.seaworthy.client.store.Condition;
import dev.seaworthy.client.store.Delete;
import dev.seaworthy.client.store.Get;
import dev.seaworthy.client.store.KeyValue;
import dev.seaworthy.client.store.Operation;
import dev.seaworthy.client.store.OperationResult;
import dev.seaworthy.client.store.Put;
import dev.seaworthy.client.store.Transaction;
import dev.seaworthy.client.store.WatchEvent;
import dev.seaworthy.client.store.WatchOptions;
import dev.seaworthy.etcd.Compare;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.DeleteRangeResponse;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.ResponseOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import java.util.List;
import java.util.Optional;

/** Converts between the client's values and etcd's messages. */
final class StoreMessages {
    private StoreMessages() {}

    static ByteString encode(Bytes bytes) {
        return ByteString.copyFrom(bytes.asBuffer());
    }

    static RangeRequest encode(Get get) {
        return RangeRequest.newBuilder()
                .setKey(encode(get.keys().first()))
                .setRangeEnd(encode(get.keys().end()))
                .setRevision(get.revision())
                .setLimit(get.limit())
                .setKeysOnly(get.keysOnly())
                .setSerializable(get.serializable())
                .build();
    }

    static PutRequest encode(Put put) {
        return PutRequest.newBuilder()
                .setKey(encode(put.key()))
                .setValue(encode(put.value()))
                .setLease(put.leaseId())
                .setPrevKv(put.returnPrevious())
                .build();
    }

    static DeleteRangeRequest encode(Delete delete) {
        return DeleteRangeRequest.newBuilder()
                .setKey(encode(delete.keys().first()))
                .setRangeEnd(encode(delete.keys().end()))
                .setPrevKv(delete.returnPrevious())
                .build();
    }

    static TxnRequest encode(Transaction transaction) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        transaction.conditions().forEach(it -> request.addCompare(compare(it)));
        transaction.onSuccess().forEach(it -> request.addSuccess(requestOp(it)));
        transaction.onFailure().forEach(it -> request.addFailure(requestOp(it)));
        return request.build();
    }

    static WatchCreateRequest encode(WatchOptions watch) {
        return WatchCreateRequest.newBuilder()
                .setKey(encode(watch.keys().first()))
                .setRangeEnd(encode(watch.keys().end()))
                .setStartRevision(watch.startRevision())
                .setPrevKv(watch.returnPrevious())
                .build();
    }

    private static RequestOp.Builder requestOp(Operation operation) {
        RequestOp.Builder request = RequestOp.newBuilder();
        return switch (operation) {
            case Get get -> request.setRequestRange(encode(get));
            case Put put -> request.setRequestPut(encode(put));
            case Delete delete -> request.setRequestDeleteRange(encode(delete));
            case Transaction transaction -> request.setRequestTxn(encode(transaction));
        };
    }

    private static Compare.Builder compare(Condition condition) {
        Compare.Builder compare = Compare.newBuilder()
                .setKey(encode(condition.keys().first()))
                .setRangeEnd(encode(condition.keys().end()))
                .setResult(Compare.CompareResult.valueOf(condition.relation().name()));
        if (condition instanceof Condition.OnValue value) {
            return compare.setTarget(Compare.CompareTarget.VALUE).setValue(encode(value.operand()));
        }
        Condition.OnField number = (Condition.OnField) condition;
        return switch (number.field()) {
            case VERSION -> compare.setTarget(Compare.CompareTarget.VERSION).setVersion(number.operand());
            case CREATE_REVISION ->
                compare.setTarget(Compare.CompareTarget.CREATE).setCreateRevision(number.operand());
            case MOD_REVISION -> compare.setTarget(Compare.CompareTarget.MOD).setModRevision(number.operand());
            case LEASE_ID -> compare.setTarget(Compare.CompareTarget.LEASE).setLease(number.operand());
        };
    }

    static Bytes decode(ByteString bytes) {
        return Bytes.of(bytes.asReadOnlyByteBuffer());
    }

    static Get.Result decode(RangeResponse response) {
        return new Get.Result(
                response.getHeader().getRevision(), keyValues(response.getKvsList()), response.getCount());
    }

    static Put.Result decode(PutResponse response) {
        return new Put.Result(
                response.getHeader().getRevision(),
                response.hasPrevKv() ? Optional.of(keyValue(response.getPrevKv())) : Optional.empty());
    }

    static Delete.Result decode(DeleteRangeResponse response) {
        return new Delete.Result(
                response.getHeader().getRevision(), response.getDeleted(), keyValues(response.getPrevKvsList()));
    }

    static Transaction.Result decode(TxnResponse response) {
        List<OperationResult> results =
                response.getResponsesList().stream().map(StoreMessages::result).toList();
        return new Transaction.Result(response.getHeader().getRevision(), response.getSucceeded(), results);
    }

    static List<WatchEvent> decode(WatchResponse response) {
        return response.getEventsList().stream().map(StoreMessages::event).toList();
    }

    private static OperationResult result(ResponseOp response) {
        return switch (response.getResponseCase()) {
            case RESPONSE_RANGE -> decode(response.getResponseRange());
            case RESPONSE_PUT -> decode(response.getResponsePut());
            case RESPONSE_DELETE_RANGE -> decode(response.getResponseDeleteRange());
            case RESPONSE_TXN, RESPONSE_NOT_SET -> decode(response.getResponseTxn());
        };
    }

    private static WatchEvent event(Event event) {
        return new WatchEvent(
                event.getType() == Event.EventType.DELETE ? WatchEvent.Type.DELETE : WatchEvent.Type.PUT,
                keyValue(event.getKv()),
                event.hasPrevKv() ? Optional.of(keyValue(event.getPrevKv())) : Optional.empty());
    }

    private static List<KeyValue> keyValues(List<dev.seaworthy.etcd.mvccpb.KeyValue> pairs) {
        return pairs.stream().map(StoreMessages::keyValue).toList();
    }

    private static KeyValue keyValue(dev.seaworthy.etcd.mvccpb.KeyValue pair) {
        return new KeyValue(
                decode(pair.getKey()),
                decode(pair.getValue()),
                pair.getCreateRevision(),
                pair.getModRevision(),
                pair.getVersion(),
                pair.getLease());
    }
}
