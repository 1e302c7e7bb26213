package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.runtime.OutboxFormat.Head;
import dev.seaworthy.typed.runtime.OutboxFormat.Part;
import dev.seaworthy.typed.runtime.OutboxFormat.RowKey;
import dev.seaworthy.typed.runtime.OutboxFormat.Sender;
import dev.seaworthy.typed.runtime.OutboxFormat.Stored;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** The outboxes of a service, and the last messages from other groups, as one transaction sees them. */
record Outboxes(Definition definition, OpenTransaction tx) implements OutboxAdministration {
    /** Begins the id of a callback's timer. */
    static final String REJECTED = "$rejected ";

    /** A request has it as a string, which can double its size. */
    private static final int MESSAGE_BYTES_MAX = 512 << 10;

    private static final int BATCH_MESSAGES_MAX = 100;
    private static final int BATCH_CHARACTERS_MAX = 1 << 20;
    private static final int REJECTIONS_MAX = 1_000;
    private static final int OVERHEAD_BYTES = 200;
    private static final RowKey BYTES = OutboxFormat.SIZE;

    /** @param ifRejected see {@link Stored} */
    void add(OutboxFormat outbox, long group, UUID uuid, Request.Encoded payload, byte[] ifRejected) {
        long bytesMax = RuntimeOptions.bytesMax(definition.options.outboxBytesMax(), tx.rows());
        String name = outbox.declaration.name();
        if (payload.bytes().length > MESSAGE_BYTES_MAX) {
            throw new LimitExceededException("a message for the outbox " + name, MESSAGE_BYTES_MAX, "bytes");
        } else if (tx.get(outbox.bytes, BYTES).orElse(0L) >= bytesMax && (group == 0 || !tx.keys.isMessage())) {
            // A message may always send another, or two full outboxes would wait for each other.
            throw tx.temporary(new LimitExceededException(
                    "the outbox " + name + ", whose Relay is missing or cannot deliver,", bytesMax, "bytes"));
        }
        Head head = headOf(outbox, group);
        long id = Math.max(head.sent() + 1, 1_000 * tx.now().toEpochMilli());
        Stored stored = new Stored(
                new Message(id, head.sent(), uuid, payload.version(), text(payload.bytes())), text(ifRejected));
        put(outbox.messages, new RowKey(Part.MESSAGES, group, id), stored);
        put(outbox.heads, new RowKey(Part.HEADS, group, 0), new Head(id, head.acknowledged()));
        count(outbox, sizeOf(stored));
    }

    private static String text(byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }

    static long sizeOf(Stored stored) {
        return (long) OVERHEAD_BYTES
                + stored.message().json().length()
                + stored.ifRejected().length();
    }

    private void count(OutboxFormat outbox, long bytes) {
        put(outbox.bytes, BYTES, tx.get(outbox.bytes, BYTES).orElse(0L) + bytes);
    }

    private Head headOf(OutboxFormat outbox, long group) {
        return tx.get(outbox.heads, new RowKey(Part.HEADS, group, 0)).orElse(new Head(0, 0));
    }

    private <V> void put(TableFormat<RowKey, V> part, RowKey key, V value) {
        tx.write(part.encodeKey(key), part.values.encode(value, 1));
    }

    @Override
    public List<Channel> $channels() {
        requireRelay();
        if (isSuspended()) {
            return List.of();
        }
        List<Channel> channels = new ArrayList<>();
        definition.outboxes.forEach((name, outbox) -> new TableScan<>(tx.sourceOf(outbox.heads))
                .prefix(Part.HEADS)
                .entries()
                .filter(it -> it.getValue().sent() > it.getValue().acknowledged())
                .map(it -> new Channel(name, it.getKey().group()))
                // Damage may have cost the last messages.
                .filter(it -> firstOf(it).findAny().isPresent())
                .forEach(channels::add));
        return List.copyOf(channels);
    }

    @Override
    public List<Message> $messages(Channel channel) {
        requireRelay();
        List<Message> batch = new ArrayList<>();
        Iterator<Stored> waiting =
                isSuspended() ? Collections.emptyIterator() : firstOf(channel).iterator();
        for (long characters = 0; characters < BATCH_CHARACTERS_MAX && waiting.hasNext(); ) {
            Message message = waiting.next().message();
            batch.add(message);
            characters += message.json().length();
        }
        return batch;
    }

    private boolean isSuspended() {
        return tx.read(State.SUSPENDED_KEY) != null;
    }

    /** Null for the rows that follow from the others. */
    static Json itemOf(String outbox, RowKey key, byte[] value) {
        return key.part() == Part.BYTES || key.equals(OutboxFormat.AFTER_HEADS)
                ? null
                : Json.object(
                        "outbox", outbox,
                        "key", Json.ofEncoded(OutboxFormat.KEYS.encode(key, 1)),
                        "value", Json.ofEncoded(value));
    }

    /** Stores such an item, and returns the key of its row. */
    byte[] write(OutboxFormat outbox, Fields item) {
        RowKey key = OutboxFormat.KEYS.decode(
                item.allowOnly("outbox", "key", "value").get("key").bytes(), 1);
        TableFormat<RowKey, ?> part = switch (key.part()) {
            case BYTES -> throw new InvalidValueException("cannot be imported").in("the size of an outbox");
            case HEADS -> outbox.heads;
            case SENDERS -> outbox.senders;
            case MESSAGES -> outbox.messages;
            case REJECTIONS -> outbox.rejections;
        };
        byte[] row = part.values.normalize(item.get("value"), 1);
        if (!tx.write(part.encodeKey(key), row) && key.part() == Part.MESSAGES) {
            Stored stored = outbox.messages.values.decode(row, 1);
            if (stored.message().id() != key.id()) {
                throw new InvalidValueException("has another id than its key").in("the message");
            } else if (outbox.payloads != null) {
                outbox.payloads.decode(new Json(stored.message().json()).bytes(), tx.version());
            }
            count(outbox, sizeOf(stored));
        }
        return part.encodeKey(key);
    }

    /** Reads only from the first message to the last, because a scan on disk has to step over removed rows. */
    private Stream<Stored> firstOf(Channel channel) {
        OutboxFormat outbox = formatOf(channel);
        Head head = headOf(outbox, channel.group());
        return new TableScan<>(
                        tx.sourceOf(outbox.messages),
                        keyAfter(outbox, channel, head.acknowledged()),
                        keyAfter(outbox, channel, head.sent()),
                        false)
                .values()
                .limit(BATCH_MESSAGES_MAX);
    }

    private static byte[] keyAfter(OutboxFormat outbox, Channel channel, long id) {
        return Rows.successor(outbox.messages.encodeKey(new RowKey(Part.MESSAGES, channel.group(), id)));
    }

    @Override
    public void $acknowledge(Channel channel, long id, boolean isRejected) {
        requireRelay();
        OutboxFormat outbox = formatOf(channel);
        long group = channel.group();
        new DeliveryHold(tx).endIfExpired();
        if (tx.rows().base() != null
                && !tx.isReplicated
                && tx.get(outbox.senders, OutboxFormat.AFTER_HEADS).isEmpty()) {
            put(outbox.senders, OutboxFormat.AFTER_HEADS, new Sender(0, 0));
        }
        firstOf(channel).takeWhile(it -> it.message().id() <= id).forEach(stored -> {
            long removed = stored.message().id();
            tx.write(outbox.messages.encodeKey(new RowKey(Part.MESSAGES, group, removed)), null);
            put(
                    outbox.heads,
                    new RowKey(Part.HEADS, group, 0),
                    new Head(headOf(outbox, group).sent(), removed));
            count(outbox, -sizeOf(stored));
            if (isRejected && removed == id && !stored.ifRejected().isEmpty()) {
                tx.schedule(
                        timerOfRejected(stored.message()),
                        Duration.ZERO,
                        stored.ifRejected().getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /** The id of the timer that calls back. */
    static String timerOfRejected(Message message) {
        return REJECTED + message.uuid();
    }

    @Override
    public Optional<Long> $hold(long millis, boolean isOfRestore) {
        if (tx.origin.isRestricted()) {
            throw new RejectedException(Origin.NO_ADMINISTRATOR);
        } else if (!definition.hasGroupOutbox()) {
            return Optional.empty();
        } else if (!isOfRestore && new DeliveryHold(tx).isLasting()) {
            throw new RejectedException("a restore of all groups has not ended");
        }
        new DeliveryHold(tx).set(millis);
        Digest received = new Digest();
        definition
                .outboxes
                .values()
                .forEach(outbox -> new TableScan<>(tx.sourceOf(outbox.senders))
                        .prefix(Part.SENDERS)
                        .entries()
                        .filter(it -> it.getKey().group() > 0)
                        .forEach(it -> received.add(it.getValue().id())));
        return Optional.of(received.low());
    }

    /** A {@link CallBatch} executes the message in place of this method, unless it must be refused. */
    @Override
    public boolean $receive(Channel from, Message message) {
        requireRelay();
        throw unknown(from);
    }

    /** Whether a message has had an effect; empty if it is new. */
    Optional<Boolean> answerTo(Channel from, Message message) {
        return message.id() > senderOf(from).id()
                ? Optional.empty()
                : Optional.of(tx.get(formatOf(from).rejections, new RowKey(Part.REJECTIONS, from.group(), message.id()))
                        .isEmpty());
    }

    void onExecuted(Channel from, Message message, boolean hadEffect) {
        long last = senderOf(from).id();
        if (last != message.previous()) {
            System.getLogger(Outboxes.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "the calls from the outbox " + from.outbox() + " of group " + from.group() + " have a gap: "
                                    + (last < message.previous()
                                            ? "this group was restored, and has lost some that it had executed"
                                            : "that group was restored, and has forgotten some that it had sent")
                                    + ". Compare the data of both groups");
        }
        OutboxFormat outbox = formatOf(from);
        long rejections = senderOf(from).rejections() + (hadEffect ? 0 : 1);
        put(outbox.senders, new RowKey(Part.SENDERS, from.group(), 0), new Sender(message.id(), rejections));
        if (!hadEffect) {
            put(outbox.rejections, new RowKey(Part.REJECTIONS, from.group(), message.id()), true);
            QueueHead head = QueueHead.of(tx, outbox.rejections, Long.toString(from.group()));
            head.scan(tx.sourceOf(outbox.rejections))
                    .prefix(Part.REJECTIONS, from.group())
                    .keys()
                    .limit(rejections > REJECTIONS_MAX ? 1 : 0)
                    .map(outbox.rejections::encodeKey)
                    .forEach(oldest -> {
                        tx.write(oldest, null);
                        head.advanceTo(Rows.successor(oldest));
                    });
        }
    }

    private Sender senderOf(Channel from) {
        return tx.get(formatOf(from).senders, new RowKey(Part.SENDERS, from.group(), 0))
                .orElse(new Sender(0, 0));
    }

    /** Makes the heads and the size of an outbox match the messages that a salvage has kept. */
    void recount(OutboxFormat outbox) {
        Map<Long, Head> heads = new TreeMap<>();
        new TableScan<>(tx.sourceOf(outbox.heads))
                .prefix(Part.HEADS)
                .entries()
                .forEach(it -> heads.put(
                        it.getKey().group(),
                        new Head(it.getValue().sent(), it.getValue().sent())));
        long[] bytes = {0};
        new TableScan<>(tx.sourceOf(outbox.messages))
                .prefix(Part.MESSAGES)
                .entries()
                .forEach(it -> {
                    long id = it.getKey().id();
                    heads.merge(
                            it.getKey().group(),
                            new Head(id, id - 1),
                            (known, own) ->
                                    new Head(Math.max(known.sent(), id), Math.min(known.acknowledged(), id - 1)));
                    bytes[0] += sizeOf(it.getValue());
                });
        heads.forEach((group, head) -> put(outbox.heads, new RowKey(Part.HEADS, group, 0), head));
        put(outbox.bytes, BYTES, bytes[0]);
    }

    private OutboxFormat formatOf(Channel channel) {
        return Optional.ofNullable(definition.outboxes.get(channel.outbox())).orElseThrow(() -> unknown(channel));
    }

    private static RejectedException unknown(Channel channel) {
        return new RejectedException("this version of the service has no outbox " + channel.outbox());
    }

    private void requireRelay() {
        // Without TLS, the other hosts are anonymous, and a relay's query can reach one of them.
        if (!tx.caller().map(RELAY::equals).orElse(!tx.origin.isRestricted())) {
            throw new RejectedException("only root may use the outboxes: give the Relay its server's own handle, the"
                    + " server the service without a wrapper, and hosts certificates that name them");
        }
    }
}
