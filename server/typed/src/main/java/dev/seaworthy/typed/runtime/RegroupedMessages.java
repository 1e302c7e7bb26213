package dev.seaworthy.typed.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.OutboxAdministration.Message;
import dev.seaworthy.typed.runtime.OutboxFormat.Head;
import dev.seaworthy.typed.runtime.OutboxFormat.Part;
import dev.seaworthy.typed.runtime.OutboxFormat.RowKey;
import dev.seaworthy.typed.runtime.OutboxFormat.Stored;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Routes the waiting messages of a {@link Regrouping}. One that its receiver has executed is dropped, or becomes its
 * callback. Any other goes to the group of its callback's key, and is addressed to that of its own key. Messages that
 * have shared a channel keep their order. Not thread safe.
 */
final class RegroupedMessages {
    private final RegroupedRows rows;
    private final KeyRouter router;
    private final Exchanges exchanges;
    private final BiConsumer<String, String> obstacles;
    private final Map<String, Formats> formats = new TreeMap<>();
    private long lastGroupId;

    private record Formats(String name, TableFormat<RowKey, Stored> messages, TableFormat<RowKey, Head> heads) {
        Formats(String name) {
            this(name, OutboxFormat.partOf(name, Stored.class), OutboxFormat.partOf(name, Head.class));
        }

        byte[] keyOf(Part part, long group, long id) {
            return heads.encodeKey(new RowKey(part, group, id));
        }
    }

    /** @param obstacles gets a part that cannot be routed, and the reason */
    RegroupedMessages(RegroupedRows rows, KeyRouter router, Exchanges exchanges, BiConsumer<String, String> obstacles) {
        this.rows = rows;
        this.router = router;
        this.exchanges = exchanges;
        this.obstacles = obstacles;
    }

    /** Keeps a message or a rejection of an old group, in the section of its negated id. */
    void add(long groupId, byte[] key, byte[] value) {
        rows.put(-groupId, key, value);
        lastGroupId = Math.max(lastGroupId, groupId);
    }

    void route(int oldGroups, long epochMillis) {
        for (long id = 1; id <= lastGroupId; id++) {
            Shard sender = new Shard(id, oldGroups);
            rows.pagesOf(-id).flatMap(List::stream).forEach(row -> {
                Formats outbox = formats.computeIfAbsent(OutboxFormat.nameOf(row.getKey()), Formats::new);
                RowKey key = outbox.messages().decodeKey(row.getKey());
                if (key.part() == Part.MESSAGES) {
                    route(outbox, sender, key.group(), outbox.messages().values.decode(row.getValue(), 1), epochMillis);
                }
            });
        }
    }

    private void route(Formats outbox, Shard sender, long receiver, Stored stored, long epochMillis) {
        Message message = stored.message();
        boolean isExecuted =
                receiver > 0 && message.id() <= exchanges.lastReceived(outbox.name(), sender.groupId(), receiver);
        if (isExecuted && rows.get(-receiver, outbox.keyOf(Part.REJECTIONS, sender.groupId(), message.id())) == null) {
            return;
        }
        byte[] callback = stored.ifRejected().getBytes(UTF_8);
        String ofSender = receiver > 0
                ? Route.keyOfStored(callback)
                : callback.length == 0 ? null : Json.ofEncoded(callback).as(String.class, "a key");
        String ofReceiver = receiver == 0 || isExecuted
                ? ""
                : Route.keyOfStored(message.json().getBytes(UTF_8));
        if (ofSender == null
                || !sender.owns(ofSender)
                || ofReceiver == null
                || receiver > 0 && !isExecuted && sender.groupOf(ofReceiver) != receiver) {
            obstacles.accept(
                    "the outbox " + outbox.name(),
                    "a message in group " + sender.groupId() + " was not routed by key, so save a backup when it has"
                            + " been delivered");
        } else if (isExecuted) {
            rows.put(
                    router.groupOf(ofSender),
                    TableFormat.TIMERS.encodeKey(Outboxes.timerOfRejected(message)),
                    new PendingTimer(epochMillis, callback).encode());
        } else {
            append(outbox, router.groupOf(ofSender), receiver == 0 ? null : ofReceiver, stored);
        }
    }

    /** @param key null for a system outside */
    private void append(Formats outbox, long sender, String key, Stored old) {
        long receiver = key == null ? 0 : router.groupOf(key);
        byte[] headKey = outbox.keyOf(Part.HEADS, receiver, 0);
        byte[] head = rows.get(sender, headKey);
        long previous = head == null ? 0 : outbox.heads().values.decode(head, 1).sent();
        Message message = old.message();
        String json = key == null
                ? message.json()
                : new String(
                        Route.confirmed(new Shard(receiver, router.groups()), key)
                                .applyTo(message.json().getBytes(UTF_8)),
                        UTF_8);
        long id = Math.max(previous + 1, message.id());
        Stored stored =
                new Stored(new Message(id, previous, message.uuid(), message.version(), json), old.ifRejected());
        rows.put(
                sender,
                outbox.keyOf(Part.MESSAGES, receiver, id),
                outbox.messages().values.encode(stored, 1));
        rows.put(sender, headKey, outbox.heads().values.encode(new Head(id, 0), 1));
        byte[] sizeKey = OutboxFormat.sizeKeyOf(outbox.name());
        long bytes = Gauges.numberOf(rows.get(sender, sizeKey)) + Outboxes.sizeOf(stored);
        rows.put(sender, sizeKey, TableFormat.SIZES.values.encode(bytes, 1));
    }
}
