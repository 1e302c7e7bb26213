package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.ParkedTimer;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.ServiceAdministration.Conflict;
import dev.seaworthy.typed.runtime.ServiceAdministration.InvalidInput;
import dev.seaworthy.typed.schema.KeyNumbers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Writes the items that an {@link StateInspector} reads. They pass through the user's types, so they are checked like
 * the writes of the rules, and indexes follow.
 */
record ItemWriter(Definition definition, OpenTransaction tx) {
    /** See {@link ServiceAdministration#$correct}. */
    Json correct(Json request) {
        Fields fields = new Fields("the correction", request)
                .allowOnly("table", "key", "value", "if", "ifAbsent", "sequence", "noSequence");
        if (fields.has("sequence") && !fields.has("table")) {
            var _ = write(request);
            return Json.object();
        }
        return correct(tableOf(fields), fields);
    }

    private <K, V> Json correct(TableFormat<K, V> table, Fields request) {
        K key = table.parseKey(request.get("key"), tx.version());
        byte[] stored = tx.read(table.encodeKey(key));
        Json before = stored == null ? null : Json.ofEncoded(stored);
        boolean isExpected = request.find("if")
                .map(it -> it.equals(before) || Arrays.equals(stored, table.values.normalize(it, tx.version())))
                .orElse(true);
        if (!isExpected || request.is("ifAbsent") && before != null) {
            throw new Conflict(
                    before == null
                            ? "the row does not exist"
                            : "the row has the value " + Failures.abbreviate(before.text()));
        } else if (request.has("value")) {
            Map<String, Long> numbers = KeyNumbers.of(table.table.name(), request.get("key"));
            if (request.has("sequence")) {
                numbers.values().forEach(it -> new Counters(tx).raise(request.get("sequence", String.class), it));
            }
            boolean isOpen = before == null && !request.has("sequence") && !request.is("noSequence");
            Map<String, Long> passed = isOpen && !numbers.isEmpty() ? numbersOfLastRow(table) : numbers;
            put(table, request);
            numbers.forEach((path, it) -> requirePassed(path, it, passed.getOrDefault(path, 0L)));
        } else {
            tx.remove(table.table, key);
        }
        return Json.object("before", before);
    }

    /** If a sequence issues such numbers, it has passed these. */
    private <K> Map<String, Long> numbersOfLastRow(TableFormat<K, ?> table) {
        return new TableScan<>(tx.sourceOf(table))
                .descending()
                .keys()
                .findFirst()
                .map(it -> KeyNumbers.of(table.table.name(), table.keyAsJson(it, tx.version())))
                .orElse(Map.of());
    }

    private static void requirePassed(String path, long number, long passed) {
        if (number > passed) {
            throw new InvalidInput("nextId might issue " + number + " for " + path + ", which would overwrite this row:"
                    + " add --sequence NAME with the name that the rules give to nextId, or --no-sequence if the key"
                    + " is no such id");
        }
    }

    /** Returns the keys of the pairs that no other item may write. */
    List<byte[]> write(Json item) {
        Fields fields = new Fields("the item", item);
        if (fields.has("table")) {
            return put(tableOf(fields), fields.allowOnly("table", "key", "value", "indexKey"));
        } else if (fields.has("sequence")) {
            String name = fields.allowOnly("sequence", "value").get("sequence", String.class);
            new Counters(tx).raise(name, fields.get("value", Long.class));
            return List.of(TableFormat.SEQUENCES.encodeKey(name));
        } else if (fields.has("timer")) {
            return writeTimer(fields);
        } else if (fields.has("idempotencyKey")) {
            return List.of(new IdempotencyKeys(definition.options.keyRetention(), tx).write(fields));
        } else if (fields.has("outbox")) {
            return List.of(new Outboxes(definition, tx).write(outboxOf(fields), fields));
        }
        throw new InvalidInput("the item has none of the fields table, sequence, timer, idempotencyKey and outbox");
    }

    OutboxFormat outboxOf(Fields item) {
        String name = item.get("outbox", String.class);
        OutboxFormat outbox = definition.outboxes.get(name);
        if (outbox == null) {
            throw StateInspector.notFound(definition.schema, "outbox", name);
        }
        requireAdded(outbox.declaration);
        return outbox;
    }

    private TableFormat<?, ?> tableOf(Fields item) {
        String name = item.get("table", String.class);
        TableFormat<?, ?> table = definition
                .formatNamed(name)
                .orElseThrow(() -> StateInspector.notFound(definition.schema, "table", name));
        requireAdded(table.table);
        return table;
    }

    private void requireAdded(Declaration part) {
        if (part.since() > tx.version()) {
            throw new Conflict(part.name() + " needs version " + part.since() + ": upgrade all replicas first");
        }
    }

    private <K, V> List<byte[]> put(TableFormat<K, V> table, Fields item) {
        K key = table.parseKey(item.get("key"), tx.version());
        V value = table.values.decode(item.get("value").bytes(), tx.version());
        List<byte[]> unique = new ArrayList<>(List.of(table.encodeKey(key)));
        for (IndexFormat<?, K, V> index : table.indexes) {
            byte[] prefix = index.index.since() <= tx.version() ? prefixOf(index, value) : null;
            if (prefix != null && index.index.isUnique()) {
                unique.add(prefix);
            }
        }
        try {
            tx.put(table.table, key, value);
        } catch (RejectedException e) {
            throw new Conflict(e.getMessage());
        }
        return unique;
    }

    private static <V> byte[] prefixOf(IndexFormat<?, ?, V> index, V row) {
        try {
            return index.prefixOf(row);
        } catch (RuntimeException e) {
            throw new InvalidInput("the row has no valid key of the index " + index.name + ": " + Failures.describe(e));
        }
    }

    private List<byte[]> writeTimer(Fields item) {
        item.allowOnly("timer", "method", "arguments", "routedBy", "due", "wallClock", "failedAt", "failure");
        String id = item.get("timer", String.class);
        String method = item.get("method", String.class);
        if (method.isEmpty() || method.startsWith("$")) {
            // The library's own timers belong to the state from which they were exported.
            return List.of();
        }
        byte[] key = TableFormat.TIMERS.encodeKey(id);
        byte[] request =
                requestOfTimer(Json.of(List.of(method, item.get("arguments"))).bytes());
        if (item.has("routedBy")) {
            request = Route.ofKey(item.get("routedBy", String.class)).applyTo(request);
        }
        if (item.has("failure")) {
            tx.cancel(id);
            new ParkedTimers(tx)
                    .write(
                            new ParkedTimer(id, method, item.get("failure", String.class), timeOf(item, "failedAt")),
                            request);
            return List.of(key);
        }
        Instant due = timeOf(item, "due");
        tx.schedule(id, Duration.between(tx.now(), due), request);
        // One that is overdue keeps its time.
        tx.write(key, new PendingTimer(due.toEpochMilli(), request).encode());
        if (item.is("wallClock")) {
            new WallClockTimers(tx).add(id);
        }
        return List.of(key);
    }

    private byte[] requestOfTimer(byte[] call) {
        Request request = Request.decode(definition.contract, ServiceMethod.Kind.TIMER, call, tx.version());
        if (request.invocation().method().kind() == ServiceMethod.Kind.QUERY) {
            throw new InvalidInput("a timer cannot call the query " + Decoder.firstStringOf(call));
        }
        return request.encode(tx.version()).bytes();
    }

    static Instant timeOf(Fields item, String field) {
        Instant time = item.get(field, Instant.class);
        if (time.isBefore(Instant.EPOCH) || time.getEpochSecond() > Long.MAX_VALUE / 2_000) {
            throw new InvalidInput("the field " + field + " is out of range");
        }
        return time;
    }
}
