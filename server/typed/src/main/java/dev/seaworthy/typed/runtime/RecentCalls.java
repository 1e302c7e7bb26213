package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.store.Rows;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The last outcomes that one replica has applied, for operators. All replicas of a process share the memory for them.
 * Failed calls have their own part of it, so that successful ones do not displace them. Thread-safe.
 */
public final class RecentCalls {
    private static final int CALLS_MAX = 1_000;
    private static final int BYTES_MAX = 2 << 20;
    private static final int ROWS_MAX = 20;
    private static final int VALUE_BYTES_MAX = 4 << 10;

    /** Stands for a value or a reply that is too long to be kept. */
    private static final byte[] OMITTED = Json.of("(over 4 KiB)").bytes();

    private final Memory memory;

    /** The memory of a process. */
    static final class Memory {
        private final Ring all = new Ring();
        private final Ring failed = new Ring();
    }

    /** A value is null if the row does not exist. */
    private record Row(byte[] key, byte[] before, byte[] after) {}

    /** @param rowCount includes those that are not kept */
    private record Call(long index, CallOutcome head, String status, List<Row> rows, int rowCount) {}

    private record Entry(RecentCalls replica, Call call, int bytes) {}

    private static final class Ring {
        private final ArrayDeque<Entry> entries = new ArrayDeque<>();
        private long bytes;

        synchronized void add(Entry entry) {
            entries.add(entry);
            bytes += entry.bytes();
            while (entries.size() > CALLS_MAX || bytes > BYTES_MAX) {
                bytes -= entries.remove().bytes();
            }
        }

        synchronized List<Entry> copy() {
            return List.copyOf(entries);
        }
    }

    /** For a state that no replica serves. */
    public RecentCalls() {
        this(new Memory());
    }

    RecentCalls(Memory memory) {
        this.memory = memory;
    }

    /** @param before the rows to which the outcome was applied */
    public void add(long index, CallOutcome outcome, Rows before) {
        List<Row> rows = new ArrayList<>();
        int count = 0;
        int bytes = 0;
        for (CallOutcome.Change change : outcome.changes()) {
            byte[] key = change.key();
            if (key[0] != 0 && key[0] != '#' && ++count <= ROWS_MAX) {
                Row row = new Row(key, bounded(before.get(key)), bounded(change.valueOrNull()));
                rows.add(row);
                bytes += key.length + lengthOf(row.before()) + lengthOf(row.after()) + Rows.OVERHEAD_BYTES;
            }
        }
        String status = Reply.statusOf(outcome.reply());
        CallOutcome head = outcome.withOnly(bounded(Reply.contentOf(outcome.reply())));
        bytes += head.reply().length
                + (head.timerId() == null ? 0 : head.timerId().length());
        Entry entry = new Entry(this, new Call(index, head, status, rows, count), bytes);
        memory.all.add(entry);
        if (Reply.isRefusal(status) || outcome.timerId() != null && !status.equals(Reply.OK)) {
            memory.failed.add(entry);
        }
    }

    private static byte[] bounded(byte[] value) {
        return lengthOf(value) > VALUE_BYTES_MAX ? OMITTED : value;
    }

    private static int lengthOf(byte[] value) {
        return value == null ? 0 : value.length;
    }

    /** The calls after a log index, the oldest first. */
    public List<Json> list(StateInspector inspector, long after, boolean onlyFailed) {
        return (onlyFailed ? memory.failed : memory.all)
                .copy().stream()
                        .filter(it -> equals(it.replica()) && it.call().index() > after)
                        .map(it -> toJson(inspector, it.call()))
                        .toList();
    }

    private static Json toJson(StateInspector inspector, Call call) {
        List<Json> rows = new ArrayList<>();
        for (Row row : call.rows()) {
            String table = inspector.tableOf(row.key());
            if (table != null) {
                rows.add(Json.object(
                        "table",
                        table,
                        "key",
                        inspector.keyOf(table, row.key()),
                        "before",
                        row.before() == null ? null : Json.ofEncoded(row.before()),
                        "value",
                        row.after() == null ? null : Json.ofEncoded(row.after())));
            }
        }
        boolean isOk = call.status().equals(Reply.OK);
        boolean hasFailed = call.status().startsWith("-");
        return Json.object(
                "index",
                call.index(),
                "time",
                Instant.ofEpochMilli(call.head().epochMillis()),
                "method",
                call.head().method(),
                "timer",
                call.head().timerId(),
                "outcome",
                isOk ? "ok" : call.status().equals(Reply.TEMPORARY) ? "postponed" : hasFailed ? "failed" : "rejected",
                "error",
                isOk || hasFailed ? null : call.status(),
                isOk ? "result" : "detail",
                Json.ofEncoded(call.head().reply()),
                "changedRows",
                call.rowCount(),
                "rows",
                rows);
    }
}
