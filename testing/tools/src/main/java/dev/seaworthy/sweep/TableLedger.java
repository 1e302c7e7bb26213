package dev.seaworthy.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.leveldb.LevelDbSalvage;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import dev.seaworthy.typed.store.Checkpoints;
import dev.seaworthy.typed.store.State;
import dev.seaworthy.typed.store.TableDatabase;
import dev.seaworthy.typed.store.TableSalvage;
import dev.seaworthy.typed.store.WriteBufferBudget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The same as a {@link MemoryLedger}, with a row for each value in the tables of a typed service. Its files, digest,
 * checkpoints and salvage are production's.
 */
final class TableLedger implements DurableStateMachine {
    static final Factory FACTORY = new Factory() {
        @Override
        public DurableStateMachine open(Path directory) throws IOException {
            return new TableLedger(TableDatabase.open(directory, newBudget()));
        }

        @Override
        public boolean salvage(Path damaged, Path directory, Consumer<String> losses) throws IOException {
            Optional<TableSalvage.Result> copied = TableSalvage.copy(damaged, directory, newBudget());
            copied.filter(it -> !it.isComplete()).ifPresent(it -> losses.accept("rows " + describe(it.gaps())));
            return copied.isPresent();
        }
    };

    private final TableDatabase database;
    private LevelDbSnapshot committed;
    private State state;

    private TableLedger(TableDatabase database) {
        this.database = database;
        committed = database.snapshot();
        try {
            state = State.of(committed);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private static WriteBufferBudget newBudget() {
        return new WriteBufferBudget(1 << 20);
    }

    private static byte[] keyOf(int number) {
        return String.format(Locale.ROOT, "values\0%04d", number).getBytes(ISO_8859_1);
    }

    /** Names each value that may be lost, or "unknown" ones. */
    private static String describe(List<LevelDbSalvage.Gap> gaps) {
        return gaps.isEmpty()
                ? "unknown"
                : IntStream.range(1, 100)
                        .filter(n -> gaps.stream().anyMatch(it -> it.overlaps(keyOf(n), keyOf(n + 1))))
                        .mapToObj(n -> Values.of(SweptMember.COMMANDS, n))
                        .collect(Collectors.joining());
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        byte[] key = keyOf(Values.numbersIn(new String(command, ISO_8859_1), SweptMember.COMMANDS)
                .get(0));
        state = new State(state.rows().with(key, state.rows().get(key), command), context.index(), 1, 0);
        return new byte[1];
    }

    @Override
    public byte[] query(byte[] query) {
        return Stream.generate(state.rows().scan(keyOf(0), keyOf(9_999), false)::next)
                .takeWhile(Objects::nonNull)
                .map(it -> new String(it.getValue(), ISO_8859_1))
                .collect(Collectors.joining())
                .getBytes(ISO_8859_1);
    }

    @Override
    public void commit(int slot, byte[] record) {
        database.commit(state, slot, record);
        committed.close();
        committed = database.snapshot();
        state = State.of(committed);
    }

    @Override
    public byte[] readRecord(int slot) {
        return committed.get(TableDatabase.recordKey(slot));
    }

    @Override
    public void sync() {
        database.sync();
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) throws IOException {
        Checkpoints.write(committed, directory);
        return CheckpointWriter.DONE;
    }

    @Override
    public void verifyCheckpoint(Path directory) throws IOException {
        Checkpoints.verify(directory);
    }

    @Override
    public void close() {
        committed.close();
        database.close();
    }
}
