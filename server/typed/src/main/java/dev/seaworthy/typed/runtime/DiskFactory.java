package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.application.TimerTable;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.leveldb.LevelDbSalvage;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import dev.seaworthy.typed.store.TableSalvage;
import dev.seaworthy.typed.store.WriteBufferBudget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Opens the databases of a service, and salvages a damaged one. Thread-safe. */
public record DiskFactory(Definition definition, WriteBufferBudget budget)
        implements DurableStateMachine.Factory, Convertible {
    private static final int KEY_CHARACTERS_MAX = 100;

    @Override
    public DurableStateMachine open(Path directory) throws IOException {
        return DiskMachine.open(definition, directory, budget);
    }

    @Override
    public Convertible.Machine openWithoutRules(Path directory) throws IOException {
        return ScratchMachine.open(directory, OutcomeListener.NONE);
    }

    /** After a loss, the library's own tables are made to fit the rows that are left. */
    @Override
    public boolean salvage(Path damaged, Path directory, Consumer<String> losses) throws Exception {
        TableSalvage.Result copied =
                TableSalvage.copy(damaged, directory, budget).orElse(null);
        if (copied == null) {
            return false;
        } else if (!copied.isComplete()) {
            if (copied.gaps().isEmpty()) {
                losses.accept("rows of any table, since a file is missing or cut");
            }
            copied.gaps().stream().map(this::describe).distinct().forEach(losses);
            TableSalvage.change(
                    directory,
                    budget,
                    state -> withOutboxes(state.with(withIndexesReset(withSizes(withSchema(state.rows()))))));
        }
        Database records = Database.openSalvaged(open(directory), ApplicationLimits.DEFAULT, losses);
        ApplicationView view = records.application().view();
        records.machine().close();
        TableSalvage.change(
                directory,
                budget,
                state -> new State(
                        withTimers(state.rows(), view.timers()),
                        state.position(),
                        copied.isComplete() ? state.version() : Math.max(state.version(), view.version()),
                        state.epochMillis()));
        return true;
    }

    private String describe(LevelDbSalvage.Gap gap) {
        byte[] sequences = TableFormat.SEQUENCES.prefix;
        return "the rows between " + nameOf(gap.after(), "the beginning") + " and " + nameOf(gap.before(), "the end")
                + ", or their last changes"
                + (gap.overlaps(sequences, Rows.endOf(sequences)) ? ", so nextId may repeat ids" : "")
                + (gap.overlaps(OutboxFormat.KEY_PREFIX, Rows.endOf(OutboxFormat.KEY_PREFIX))
                                && !definition.outboxes.isEmpty()
                        ? ", so messages may be lost or repeated"
                        : "");
    }

    private String nameOf(byte[] key, String end) {
        if (key == null || key[0] <= 0) {
            return key == null ? end : key[0] == 0 ? "the beginning" : "the end";
        }
        String table = tableOf(key);
        return definition
                .formatNamed(table)
                .map(it -> table + "[" + abbreviate(it.decodeKey(key).toString()) + "]")
                .orElse(table);
    }

    private static String abbreviate(String key) {
        return key.codePointCount(0, key.length()) <= KEY_CHARACTERS_MAX
                ? key
                : key.substring(0, key.offsetByCodePoints(0, KEY_CHARACTERS_MAX)) + "...";
    }

    private static String tableOf(byte[] key) {
        String text = new String(key, StandardCharsets.ISO_8859_1);
        return text.substring(0, text.indexOf(0));
    }

    private Rows withSchema(Rows rows) {
        return rows.get(SchemaGuard.KEY) != null
                ? rows
                : rows.with(SchemaGuard.KEY, null, TableFormat.SCHEMA.values.encode(definition.schemaText, 1));
    }

    private State withOutboxes(State stored) {
        OpenTransaction tx = new OpenTransaction(definition, stored, null, CallControl.NONE);
        definition.outboxes.values().forEach(new Outboxes(definition, tx)::recount);
        return stored.with(tx.rows());
    }

    /** Entries may be lost, so each index is filled again. */
    private Rows withIndexesReset(Rows stored) {
        Rows rows = stored;
        for (IndexFormat<?, ?, ?> index : definition.indexes.values()) {
            byte[] key = TableFormat.TASKS.encodeKey(index.name);
            rows = rows.with(key, rows.get(key), null);
        }
        return rows;
    }

    private static Rows withSizes(Rows stored) {
        TableFormat<String, Long> sizes = TableFormat.SIZES;
        Map<String, Long> counts = new TreeMap<>();
        RowCursor all = stored.scan(new byte[] {1}, new byte[] {-1}, false);
        for (Map.Entry<byte[], byte[]> row = all.next(); row != null; row = all.next()) {
            String table = tableOf(row.getKey());
            if (table.equals(sizes.table.name())) {
                counts.putIfAbsent(sizes.decodeKey(row.getKey()), 0L);
            } else if (!table.startsWith("#") || table.equals(TableFormat.PARKED.table.name())) {
                counts.merge(table, 1L, Long::sum);
            }
        }
        Rows rows = stored;
        for (Map.Entry<String, Long> count : counts.entrySet()) {
            byte[] key = sizes.encodeKey(count.getKey());
            rows = rows.with(key, rows.get(key), sizes.values.encode(count.getValue(), 1));
        }
        return rows;
    }

    /** The engine fires a timer even if its call is lost. */
    private static Rows withTimers(Rows stored, TimerTable timers) {
        Rows rows = stored;
        for (TimerTable.Timer timer : timers) {
            byte[] key = TableFormat.TIMERS.encodeKey(timer.id());
            rows = rows.get(key) == null ? rows.with(key, null, PendingTimer.LOST.encode()) : rows;
        }
        return rows;
    }
}
