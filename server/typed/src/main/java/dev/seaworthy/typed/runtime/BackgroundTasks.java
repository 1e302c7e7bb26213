package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Fills new indexes, and deletes the rows of retired tables and indexes, in steps. While an index is filled, writes
 * maintain the index for all rows, so a row may get its entry twice, but never misses it.
 *
 * <p>{@link TableFormat.TASKS} has a row for each task that has begun: {@link #READY}, or the key from which it
 * continues. A task without a row begins at the next command or timer.
 */
record BackgroundTasks(Definition definition, OpenTransaction tx) implements BackgroundTimers {
    /** Any call begins the tasks of its version, so this one need not do anything. */
    static final PendingTimer AFTER_UPGRADE =
            new PendingTimer(0, "[\"$upgraded\",[]]".getBytes(StandardCharsets.UTF_8));

    static final byte[] READY = {'1'};

    // One step delays the commands of its group, and is one outcome.
    private static final int STEP_ROWS_MAX = 1_000;
    private static final int STEP_BYTES_MAX = 1 << 20;

    private static final ServiceMethod FILL =
            Contract.of(BackgroundTimers.class).methods().get("$fillIndex");

    private static final ServiceMethod DELETE =
            Contract.of(BackgroundTimers.class).methods().get("$deleteRows");

    static boolean isReady(IndexFormat<?, ?, ?> index, OpenTransaction tx) {
        return isReady(index.name, index.table.prefix, tx);
    }

    static boolean isReady(String index, byte[] tablePrefix, OpenTransaction tx) {
        byte[] progress = tx.read(TableFormat.TASKS.encodeKey(index));
        // The first command has not run yet.
        return progress == null ? firstRow(tablePrefix, tx) == null : Arrays.equals(progress, READY);
    }

    /** The key from which the rows of its table may lack entries; null if the index is ready. */
    static byte[] firstUnfilledKey(IndexFormat<?, ?, ?> index, OpenTransaction tx) {
        byte[] progress = tx.read(index.taskKey);
        return progress == null ? index.table.prefix : Arrays.equals(progress, READY) ? null : progress;
    }

    /** Whether the filling of an index has failed. */
    static boolean isParked(IndexFormat<?, ?, ?> index, OpenTransaction tx) {
        return tx.read(TableFormat.PARKED.encodeKey(FILL.name() + " " + index.name)) != null;
    }

    /** Reports the fills that an outcome has begun or completed. */
    static void report(CallOutcome outcome, CallObserver observer) {
        String prefix = FILL.name() + " ";
        for (Effect effect : outcome.effects()) {
            if (effect instanceof Effect.Schedule next
                    && next.timerId().startsWith(prefix)
                    && !next.timerId().equals(outcome.timerId())) {
                observer.onIndexChanged(next.timerId().substring(prefix.length()), false);
            }
        }
        if (outcome.timerId() != null && outcome.timerId().startsWith(prefix)) {
            String name = outcome.timerId().substring(prefix.length());
            byte[] key = TableFormat.TASKS.encodeKey(name);
            if (outcome.changes().stream()
                    .anyMatch(it -> Arrays.equals(it.key(), key) && Arrays.equals(it.value(), READY))) {
                observer.onIndexChanged(name, true);
            }
        }
    }

    private static Map.Entry<byte[], byte[]> firstRow(byte[] prefix, OpenTransaction tx) {
        return tx.guard.control.next(tx.rows().scan(prefix, Rows.endOf(prefix), false));
    }

    /** Begins the tasks that the transaction's version has, and that have not begun. Runs none of the user's code. */
    void beginNew() {
        for (IndexFormat<?, ?, ?> index : definition.indexes.values()) {
            if (index.index.since() <= tx.version() && tx.read(TableFormat.TASKS.encodeKey(index.name)) == null) {
                continueFrom(FILL, index.name, firstRow(index.table.prefix, tx));
            }
        }
        definition.retiredRows.forEach((name, since) -> {
            if (since > tx.version() && name.startsWith("#")) {
                // This code does not maintain the index, so older code must fill it again before it uses it.
                tx.write(TableFormat.TASKS.encodeKey(name.substring(1)), null);
            } else if (since <= tx.version() && tx.read(TableFormat.TASKS.encodeKey(name)) == null) {
                tx.write(TableFormat.SIZES.encodeKey(name), null);
                continueFrom(DELETE, name, firstRow(TableFormat.prefixOf(name), tx));
            }
        });
    }

    /** Whether an index of the transaction's version has not begun, as after a salvage. */
    boolean lacksAny() {
        return definition.indexes.values().stream()
                .anyMatch(it ->
                        it.index.since() <= tx.version() && tx.read(TableFormat.TASKS.encodeKey(it.name)) == null);
    }

    @Override
    public void $upgraded() {}

    @Override
    public void $adjustTimers() {
        new WallClockTimers(tx).adjust();
    }

    @Override
    public void $deleteRows(String name) {
        byte[] from = tx.read(TableFormat.TASKS.encodeKey(name));
        if (Arrays.equals(from, READY)) {
            return;
        }
        RowCursor cursor = tx.rows().scan(from, Rows.endOf(TableFormat.prefixOf(name)), false);
        Map.Entry<byte[], byte[]> row = tx.guard.control.next(cursor);
        long bytes = 0;
        for (int left = STEP_ROWS_MAX; row != null && left > 0 && bytes < STEP_BYTES_MAX; left--) {
            tx.write(row.getKey(), null);
            bytes += (long) row.getKey().length + row.getValue().length;
            row = tx.guard.control.next(cursor);
        }
        continueFrom(DELETE, name, row);
    }

    @Override
    public void $fillIndex(String name) {
        for (IndexFormat<?, ?, ?> index : definition.indexes.values()) {
            // A retired index is not among them.
            if (index.name.equals(name)) {
                fill(index);
            }
        }
    }

    private <I, K, V> void fill(IndexFormat<I, K, V> format) {
        byte[] from = tx.read(TableFormat.TASKS.encodeKey(format.name));
        if (Arrays.equals(from, READY)) {
            return;
        }
        OpenIndex<I, K, V> index = new OpenIndex<>(format, tx);
        RowCursor cursor = tx.rows().scan(from, Rows.endOf(format.table.prefix), false);
        Map.Entry<byte[], byte[]> row = tx.guard.control.next(cursor);
        long bytes = 0;
        for (int left = STEP_ROWS_MAX; row != null && left > 0 && bytes < STEP_BYTES_MAX; left--) {
            OpenIndex.Change change = entryOf(index, row);
            if (change.conflict() != null) {
                throw new IllegalStateException("the rows " + format.table.decodeKey(index.holderOf(change.after()))
                        + " and " + format.table.decodeKey(row.getKey()) + " have the same key of the unique index "
                        + format.name + ": change or remove one, and retry this timer");
            }
            change.apply();
            bytes += (long) row.getKey().length + row.getValue().length;
            row = tx.guard.control.next(cursor);
        }
        continueFrom(FILL, format.name, row);
    }

    private <K, V> OpenIndex.Change entryOf(OpenIndex<?, K, V> index, Map.Entry<byte[], byte[]> row) {
        TableFormat<K, V> table = index.format().table;
        try {
            return index.changeOf(row.getKey(), null, table.values.decode(row.getValue(), tx.version()));
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "the row " + table.decodeKey(row.getKey()) + " has no valid key of the index " + index.format().name
                            + ": change or remove it, and retry this timer (" + Failures.describe(e) + ")",
                    e);
        }
    }

    /** @param next null if the task is done */
    private void continueFrom(ServiceMethod task, String name, Map.Entry<byte[], byte[]> next) {
        tx.write(TableFormat.TASKS.encodeKey(name), next == null ? READY : next.getKey());
        if (next != null) {
            Request request = new Request(new Invocation(task, List.of(name)));
            tx.schedule(
                    task.name() + " " + name, Duration.ZERO, request.encode(1).bytes());
        }
    }
}
