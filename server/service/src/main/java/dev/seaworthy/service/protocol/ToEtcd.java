package dev.seaworthy.service.protocol;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.etcd.DeleteRangeResponse;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.ResponseOp;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.etcd.authpb.Permission;
import dev.seaworthy.etcd.election.LeaderResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.kv.KvReply;

/** Converts the store's replies to etcd's messages, none of which is a refusal. */
public final class ToEtcd {
    private ToEtcd() {}

    /** Converts the reply to a range. */
    public static RangeResponse range(KvReply reply, ResponseHeader header) {
        return range((KvReply.RangeReply) reply).setHeader(header).build();
    }

    /** Converts the reply to a put. */
    public static PutResponse put(KvReply reply, ResponseHeader header) {
        return put((KvReply.PutReply) reply).setHeader(header).build();
    }

    /** Converts the reply to a deletion. */
    public static DeleteRangeResponse delete(KvReply reply, ResponseHeader header) {
        return delete((KvReply.DeleteReply) reply).setHeader(header).build();
    }

    /** Converts the reply to a transaction. */
    public static TxnResponse transaction(KvReply reply, ResponseHeader header) {
        return transaction((KvReply.TransactionReply) reply).setHeader(header).build();
    }

    private static RangeResponse.Builder range(KvReply.RangeReply reply) {
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setMore(reply.more()).setCount(reply.count());
        reply.pairs().forEach(pair -> response.addKvs(pair(pair)));
        return response;
    }

    private static PutResponse.Builder put(KvReply.PutReply reply) {
        PutResponse.Builder response = PutResponse.newBuilder();
        return reply.previous() == null ? response : response.setPrevKv(pair(reply.previous()));
    }

    private static DeleteRangeResponse.Builder delete(KvReply.DeleteReply reply) {
        DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder().setDeleted(reply.deleted());
        reply.previous().forEach(pair -> response.addPrevKvs(pair(pair)));
        return response;
    }

    private static TxnResponse.Builder transaction(KvReply.TransactionReply reply) {
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(reply.succeeded());
        reply.replies().forEach(inner -> response.addResponses(operation(inner)));
        return response;
    }

    /** Inside a transaction, headers contain only the revision. */
    public static ResponseHeader nestedHeader(KvReply reply) {
        return ResponseHeader.newBuilder().setRevision(reply.revision()).build();
    }

    private static ResponseOp operation(KvReply reply) {
        ResponseHeader header = nestedHeader(reply);
        ResponseOp.Builder operation = ResponseOp.newBuilder();
        switch (reply) {
            case KvReply.RangeReply range ->
                operation.setResponseRange(range(range).setHeader(header));
            case KvReply.PutReply put -> operation.setResponsePut(put(put).setHeader(header));
            case KvReply.DeleteReply delete ->
                operation.setResponseDeleteRange(delete(delete).setHeader(header));
            default ->
                operation.setResponseTxn(
                        transaction((KvReply.TransactionReply) reply).setHeader(header));
        }
        return operation.build();
    }

    /** Converts a pair without copying its bytes. */
    public static KeyValue pair(dev.seaworthy.kv.KeyValue pair) {
        return KeyValue.newBuilder()
                .setKey(bytes(pair.key()))
                .setValue(bytes(pair.value()))
                .setCreateRevision(pair.createRevision())
                .setModRevision(pair.modRevision())
                .setVersion(pair.version())
                .setLease(pair.lease())
                .build();
    }

    /** Converts the first pair of an election. */
    public static LeaderResponse leader(dev.seaworthy.kv.KeyValue pair, ResponseHeader header) {
        return LeaderResponse.newBuilder().setHeader(header).setKv(pair(pair)).build();
    }

    /** Converts a permission. */
    public static Permission permission(dev.seaworthy.kv.Permission permission) {
        return Permission.newBuilder()
                .setPermType(Permission.Type.valueOf(permission.access().name()))
                .setKey(bytes(permission.keys().first()))
                .setRangeEnd(bytes(permission.keys().end()))
                .build();
    }

    /** @param previous whether to include the pair before the event */
    public static Event event(dev.seaworthy.kv.Event event, boolean previous) {
        Event.Builder form = Event.newBuilder();
        if (event.isDelete()) {
            form.setType(Event.EventType.DELETE)
                    .setKv(KeyValue.newBuilder().setKey(bytes(event.key())).setModRevision(event.revision()));
        } else {
            form.setKv(pair(event.after()));
        }
        return (previous && event.before() != null ? form.setPrevKv(pair(event.before())) : form).build();
    }

    /** No copy is needed, because the bytes of a reply are never modified. */
    public static ByteString bytes(byte[] bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes);
    }
}
