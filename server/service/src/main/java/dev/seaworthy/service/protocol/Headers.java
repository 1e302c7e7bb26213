package dev.seaworthy.service.protocol;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.ResponseHeader;
import java.util.function.LongSupplier;

/**
 * Creates the response headers of one member. Thread-safe.
 *
 * @param clusterId the cluster id
 * @param nodeId the member that responds
 * @param term provides the current term
 */
public record Headers(long clusterId, long nodeId, LongSupplier term) {
    /** A header with this revision of the store. */
    public ResponseHeader at(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(nodeId)
                .setRevision(revision)
                .setRaftTerm(term.getAsLong())
                .build();
    }

    /** Returns the response with this header. */
    @SuppressWarnings("unchecked") // A builder of M builds an M.
    public static <M extends Message> M addTo(M response, ResponseHeader header) {
        return (M) response.toBuilder().setField(fieldOf(response), header).build();
    }

    private static FieldDescriptor fieldOf(Message response) {
        return response.getDescriptorForType().findFieldByName("header");
    }
}
