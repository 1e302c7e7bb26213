package dev.seaworthy.service.watch;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A {@link WatchResponse} that builds each event while it is encoded. The generated class holds all events at once,
 * which takes several times the memory of the pairs in the store. Immutable.
 */
final class LazyWatchResponse extends AbstractMessage {
    private static final FieldDescriptor EVENTS =
            WatchResponse.getDescriptor().findFieldByNumber(WatchResponse.EVENTS_FIELD_NUMBER);

    private final WatchResponse head;
    private final List<Event> events;

    /** @param head all fields except the events */
    LazyWatchResponse(WatchResponse head, List<Event> events) {
        this.head = head;
        this.events = events;
    }

    /** The encoded size in bytes. Unlike {@link #getSerializedSize}, it does not overflow. */
    long encodedBytes() {
        return head.getSerializedSize()
                + events.stream()
                        .mapToLong(it -> CodedOutputStream.computeMessageSize(EVENTS.getNumber(), it))
                        .sum();
    }

    @Override
    public Map<FieldDescriptor, Object> getAllFields() {
        Map<FieldDescriptor, Object> fields = new TreeMap<>(head.getAllFields());
        fields.put(EVENTS, events);
        return fields;
    }

    @Override
    public Object getField(FieldDescriptor field) {
        return field.equals(EVENTS) ? events : head.getField(field);
    }

    @Override
    public boolean hasField(FieldDescriptor field) {
        return head.hasField(field);
    }

    @Override
    public int getRepeatedFieldCount(FieldDescriptor field) {
        return ((List<?>) getField(field)).size();
    }

    @Override
    public Object getRepeatedField(FieldDescriptor field, int index) {
        return ((List<?>) getField(field)).get(index);
    }

    @Override
    public UnknownFieldSet getUnknownFields() {
        return head.getUnknownFields();
    }

    @Override
    public Descriptor getDescriptorForType() {
        return head.getDescriptorForType();
    }

    @Override
    public Message getDefaultInstanceForType() {
        return head.getDefaultInstanceForType();
    }

    @Override
    public Parser<WatchResponse> getParserForType() {
        return head.getParserForType();
    }

    @Override
    public Message.Builder newBuilderForType() {
        return head.newBuilderForType();
    }

    @Override
    public Message.Builder toBuilder() {
        return head.toBuilder().addAllEvents(events);
    }
}
