package dev.seaworthy.engine.trace;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Builds one {@link TraceEvent}. Not reusable. */
final class TraceEventBuilder {
    private final String name;
    private final List<TraceEvent.Field> fields = new ArrayList<>();

    TraceEventBuilder(String name) {
        this.name = name;
    }

    TraceEventBuilder with(String key, long value) {
        fields.add(new TraceEvent.Field(key, value));
        return this;
    }

    TraceEventBuilder with(String key, boolean value) {
        fields.add(new TraceEvent.Field(key, value));
        return this;
    }

    TraceEventBuilder with(String key, String value) {
        fields.add(new TraceEvent.Field(key, value));
        return this;
    }

    /** An entry as {@code term/index}. */
    TraceEventBuilder with(String key, EntryId id) {
        return with(key, id.term() + "/" + id.index());
    }

    /** A member as {@code node/disk}, with the disk in hexadecimal; null as {@code -}. */
    TraceEventBuilder with(String key, Member member) {
        return with(key, member == null ? "-" : text(member));
    }

    /** A configuration as {@code voters[&outgoing][+learners]}, members separated by commas. */
    TraceEventBuilder with(String key, Configuration configuration) {
        StringBuilder text = new StringBuilder(text(configuration.voters()));
        if (configuration.isJoint()) {
            text.append('&').append(text(configuration.outgoing()));
        }
        if (!configuration.learners().isEmpty()) {
            text.append('+').append(text(configuration.learners()));
        }
        return with(key, text.toString());
    }

    TraceEventBuilder with(String key, SnapshotMeta snapshot) {
        return with(key, snapshot.last());
    }

    TraceEventBuilder with(String key, Enum<?> constant) {
        return with(key, constant.name());
    }

    TraceEvent event() {
        return new TraceEvent(name, fields);
    }

    private static String text(List<Member> members) {
        return members.isEmpty()
                ? "-"
                : members.stream().map(TraceEventBuilder::text).collect(Collectors.joining(","));
    }

    private static String text(Member member) {
        return member.nodeId() + "/" + Long.toHexString(member.diskId());
    }
}
