package dev.seaworthy.torture;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.Compare;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.DeleteRangeResponse;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.service.remote.KvClient;
import io.grpc.MethodDescriptor;

/** The traffic's operations in etcd's protocol. */
record MemberStoreClient(KvClient client) implements StoreClient {
    @Override
    public String get(String key) {
        return valueOf(CallFailedException.translate(() -> client.callIdempotent(KVGrpc.getRangeMethod(), range(key))));
    }

    @Override
    public void put(String key, String value) {
        var _ = write(KVGrpc.getPutMethod(), putOf(key, value));
    }

    @Override
    public String delete(String key) {
        DeleteRangeResponse response = write(
                KVGrpc.getDeleteRangeMethod(),
                DeleteRangeRequest.newBuilder()
                        .setKey(bytes(key))
                        .setPrevKv(true)
                        .build());
        return response.getPrevKvsCount() == 0
                ? null
                : response.getPrevKvs(0).getValue().toStringUtf8();
    }

    @Override
    public Swap compareAndSet(String key, String expected, String value) {
        Compare.Builder compare = Compare.newBuilder().setKey(bytes(key)).setResult(Compare.CompareResult.EQUAL);
        if (expected != null) {
            compare.setTarget(Compare.CompareTarget.VALUE).setValue(bytes(expected));
        } else {
            compare.setTarget(Compare.CompareTarget.CREATE).setCreateRevision(0);
        }
        TxnResponse response = write(
                KVGrpc.getTxnMethod(),
                TxnRequest.newBuilder()
                        .addCompare(compare)
                        .addSuccess(RequestOp.newBuilder().setRequestPut(putOf(key, value)))
                        .addFailure(RequestOp.newBuilder().setRequestRange(range(key)))
                        .build());
        return new Swap(
                response.getSucceeded(), valueOf(response.getResponses(0).getResponseRange()));
    }

    private <Q extends Message, R extends Message> R write(MethodDescriptor<Q, R> method, Q request) {
        return CallFailedException.translate(() -> client.callMutating(method, request));
    }

    private static RangeRequest range(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key)).build();
    }

    private static PutRequest putOf(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    }

    private static String valueOf(RangeResponse response) {
        return response.getKvsCount() == 0
                ? null
                : response.getKvs(0).getValue().toStringUtf8();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Override
    public void close() {
        client.close();
    }
}
