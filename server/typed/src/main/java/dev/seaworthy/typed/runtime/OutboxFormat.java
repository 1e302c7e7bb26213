package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.codec.Schema;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The rows of one outbox. They form one table, so that they can be retired together. Immutable. */
final class OutboxFormat {
    static final String TABLE_PREFIX = "#outbox:";

    static final byte[] KEY_PREFIX = TABLE_PREFIX.getBytes(StandardCharsets.US_ASCII);

    /** Stored by their ordinals: only append. */
    enum Part {
        BYTES,
        HEADS,
        SENDERS,
        MESSAGES,
        REJECTIONS
    }

    /** The numbers that a part does not need are 0. */
    record RowKey(Part part, long group, long id) {}

    /** The ids of the last message that was sent to a group, and of the last that was acknowledged. */
    record Head(long sent, long acknowledged) {}

    /** The id of the last message that a group has received from another, and how many it has rejected. */
    record Sender(long id, long rejections) {}

    /** @param ifRejected the request of the callback. For a system outside, the JSON of the call's key, or empty */
    record Stored(OutboxAdministration.Message message, String ifRejected) {}

    static final RowKey SIZE = new RowKey(Part.BYTES, 0, 0);

    /** On disk, this row ends a scan of the heads, which would otherwise step over all removed messages. */
    static final RowKey AFTER_HEADS = new RowKey(Part.SENDERS, 0, 1);

    static final ValueFormat<RowKey> KEYS = ValueFormat.of(RowKey.class, "the field key");

    final Declaration declaration;

    /** Null for calls. */
    final ValueFormat<?> payloads;

    final TableFormat<RowKey, Long> bytes;
    final TableFormat<RowKey, Head> heads;
    final TableFormat<RowKey, Sender> senders;
    final TableFormat<RowKey, Stored> messages;
    final TableFormat<RowKey, Boolean> rejections;

    OutboxFormat(Declaration declaration) {
        this.declaration = declaration;
        payloads = declaration instanceof Outbox<?> outbox
                ? ValueFormat.of(outbox.messageType(), "outbox " + outbox.name())
                : null;
        bytes = partOf(Long.class);
        heads = partOf(Head.class);
        senders = partOf(Sender.class);
        messages = partOf(Stored.class);
        rejections = partOf(Boolean.class);
    }

    private <V> TableFormat<RowKey, V> partOf(Class<V> type) {
        return partOf(declaration.name(), type);
    }

    static <V> TableFormat<RowKey, V> partOf(String outbox, Class<V> type) {
        return new TableFormat<>(Table.of(TABLE_PREFIX + outbox, RowKey.class, type));
    }

    /** The key of the row with the size of an outbox's messages. */
    static byte[] sizeKeyOf(String outbox) {
        return partOf(outbox, Long.class).encodeKey(SIZE);
    }

    /** The name of the outbox that has a row. */
    static String nameOf(byte[] key) {
        return new String(key, StandardCharsets.ISO_8859_1).split("\0", 2)[0].substring(TABLE_PREFIX.length());
    }

    /** Empty unless the row is a message. */
    static Optional<String> describeMessage(byte[] key, byte[] value) {
        TableFormat<RowKey, Stored> messages = partOf(nameOf(key), Stored.class);
        return Optional.of(messages.decodeKey(key))
                .filter(it -> it.part() == Part.MESSAGES)
                .map(it -> messages.values.decode(value, 1).message().json() + " in the outbox " + nameOf(key)
                        + (it.group() == 0 ? "" : " for group " + it.group()));
    }

    static boolean isRowOfAny(byte[] key) {
        return key.length > KEY_PREFIX.length
                && Arrays.equals(key, 0, KEY_PREFIX.length, KEY_PREFIX, 0, KEY_PREFIX.length);
    }

    void describe(Schema schema) {
        Schema.Place place = schema.root("outbox " + declaration.name(), declaration.since());
        if (payloads == null) {
            place.add("calls");
        } else {
            payloads.codec().describe(place);
        }
    }
}
