package dev.seaworthy.sim.typed;

import dev.seaworthy.kv.mvcc.Change;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The rules of {@link Cells} in one process.
 *
 * @param firstFreeVersion from this version on, only the leader runs them, so they need not be deterministic
 * @param revision differs between processes
 * @param clock differs between calls
 * @param isNew whether no call of the run, in any group, has drawn a random value before
 * @param exercisesTables see {@link TableExercise}
 */
record CellRules(
        Transaction tx,
        int firstFreeVersion,
        long revision,
        LongSupplier clock,
        Predicate<UUID> isNew,
        boolean exercisesTables)
        implements Cells.Next {
    static final Table<String, Cell> CELLS = Table.of("cells", String.class, Cell.class);
    static final Table<String, String> PADDING = Table.of("padding", String.class, String.class);

    /** In place of a token, if a random value is not new. */
    static final String REPEATED_VALUE = "a repeated random value";

    static String timerId(String key, boolean fails) {
        return (fails ? "fail " : "tick ") + key;
    }

    @Override
    public Change put(String key, String writer) {
        Cell before = get(key);
        return new Change(before, store(key, new Cell(before.count() + 1, writer, newToken())));
    }

    private String newToken() {
        if (tx.version() < firstFreeVersion) {
            return Long.toString(tx.now().toEpochMilli());
        }
        return isNew.test(tx.randomUuid()) ? revision + "@" + clock.getAsLong() : REPEATED_VALUE;
    }

    private Cell store(String key, Cell cell) {
        tx.publish(COUNTS, cell.count());
        return tx.put(CELLS, key, cell);
    }

    @Override
    public Change act(String key, Action action, int amount) {
        Change change = put(key, get(key).writer());
        switch (action) {
            case NOTHING -> {
                if (exercisesTables) {
                    new TableExercise(tx).run();
                }
            }
            case WRITE_MUCH -> tx.put(PADDING, key, change.after().token() + "x".repeat(amount));
            case SCHEDULE, SCHEDULE_FAILING -> {
                boolean fails = action == Action.SCHEDULE_FAILING;
                tx.schedule(timerId(key, fails), Duration.ofMillis(amount), Cells.class, it -> it.tick(key, fails));
            }
            case CANCEL -> tx.cancel(timerId(key, false));
            case REJECT, HANG -> throw new RejectedException("rejected");
            case THROW -> throw new IllegalStateException("a bug");
            case STORE_NULL -> tx.put(PADDING, key, null);
            case THROW_UNTIL_CORRECTED -> {
                if (revision % 2 == 0) {
                    throw new IllegalStateException("a bug");
                }
            }
        }
        return change;
    }

    @Override
    public Cell get(String key) {
        return tx.get(CELLS, key).orElse(Cell.EMPTY);
    }

    @Override
    public void tick(String key, boolean fails) {
        Cell before = get(key);
        store(key, new Cell(before.count() + 1, before.writer(), before.token()));
        if (fails) {
            throw new IllegalStateException("a bug");
        }
    }
}
