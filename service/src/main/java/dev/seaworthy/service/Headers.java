package dev.seaworthy.service;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.ResponseHeader;

/**
 * Creates the response headers of one member. Thread-safe.
 *
 * @param clusterId the cluster id
 * @param nodeId the member that responds
 * @param leadership provides the term
 */
record Headers(long clusterId, long nodeId, Leadership leadership) {
    /** A header with this revision of the store. */
    ResponseHeader at(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(nodeId)
                .setRevision(revision)
                .setRaftTerm(leadership.term())
                .build();
    }

    /** The revision in the header of a response. */
    static long revision(Message response) {
        FieldDescriptor field = response.getDescriptorForType().findFieldByName("header");
        return ((ResponseHeader) response.getField(field)).getRevision();
    }
}
