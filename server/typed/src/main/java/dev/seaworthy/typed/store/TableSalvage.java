package dev.seaworthy.typed.store;

import dev.seaworthy.storage.leveldb.LevelDbSalvage;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Copies the readable pairs of a damaged database into a new one. The digest in the header shows whether those are all
 * rows. If not, the copy gets the digest of the rows that it has, so that it passes its verification. For a single use.
 */
public final class TableSalvage {
    private final TableDatabase target;

    /** Null until it is found. */
    private byte[] header;

    private long headerSequence;
    private long recordSequence;
    private long digest;

    /**
     * @param gaps where rows may be missing or outdated. Empty for a loss of whole files, whose keys are unknown
     * @param isComplete whether the rows and the records are those of one moment
     */
    public record Result(List<LevelDbSalvage.Gap> gaps, boolean isComplete) {}

    private TableSalvage(TableDatabase target) {
        this.target = target;
    }

    /**
     * Empty if the damaged directory has a checkpoint, or no database.
     *
     * @param directory exists and is empty
     */
    public static Optional<Result> copy(Path damaged, Path directory, WriteBufferBudget budget) throws IOException {
        Path tables = damaged.resolve(TableDatabase.FOLDER);
        if (!Files.isDirectory(tables) || !Checkpoints.filesIn(damaged).isEmpty()) {
            return Optional.empty();
        }
        TableDatabase target = TableDatabase.open(directory, budget);
        try {
            TableSalvage salvage = new TableSalvage(target);
            List<LevelDbSalvage.Gap> gaps =
                    LevelDbSalvage.visit(tables, directory.resolve("versions"), TableDatabase.OPTIONS, salvage::add);
            return Optional.of(new Result(gaps, salvage.finish()));
        } finally {
            target.close();
        }
    }

    private void add(byte[] key, byte[] value, long sequence) {
        if (Arrays.equals(key, State.HEADER_KEY)) {
            header = value;
            headerSequence = sequence;
            return;
        }
        recordSequence = key[0] == 0 ? Math.max(recordSequence, sequence) : recordSequence;
        digest += Rows.digestOf(key, value);
        target.put(key, value);
    }

    private boolean finish() {
        State stored = header == null ? State.EMPTY : State.of(header, null, null);
        // Only a service without any command has the position 0.
        long position = digest == 0 ? stored.position() : Math.max(1, stored.position());
        write(
                target,
                new State(
                        new Rows(Rows.EMPTY.changes(), null, digest),
                        position,
                        stored.version(),
                        stored.epochMillis()));
        // A commit writes its record after the header.
        return header != null && stored.rows().digest() == digest && (position == 0 || recordSequence > headerSequence);
    }

    /** Changes the state of a closed database, but not its records. */
    public static void change(Path directory, WriteBufferBudget budget, UnaryOperator<State> change)
            throws IOException {
        TableDatabase database = TableDatabase.open(directory, budget);
        try (LevelDbSnapshot stored = database.snapshot()) {
            write(database, change.apply(State.of(stored)));
        } finally {
            database.close();
        }
    }

    private static void write(TableDatabase database, State state) {
        state.rows().changes().forEach(it -> database.put(it.key(), it.value()));
        database.put(State.HEADER_KEY, state.header());
        database.sync();
    }
}
