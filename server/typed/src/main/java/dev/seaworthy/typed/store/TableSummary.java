package dev.seaworthy.typed.store;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the rows of a state and verifies their digest, in one pass and constant memory. Not thread safe. */
public final class TableSummary {
    private final StateVerifier verifier = new StateVerifier();
    private final SortedMap<String, Long> rows = new TreeMap<>();
    private byte[] header;
    private boolean isSuspended;
    private boolean isOfService;
    private boolean hasDatabase;

    /** Adds a snapshot. Ignores that of another kind of state machine. */
    public void addSnapshot(InputStream stream) throws IOException {
        BufferedInputStream in = new BufferedInputStream(stream);
        if (PairStream.isNext(in)) {
            isOfService = true;
            PairStream.read(in, verifier.andThen(this::count));
        }
    }

    /** Adds a file of a checkpoint, with its name in that. */
    public void addFile(String name, InputStream content) throws IOException {
        if (name.endsWith(Checkpoints.SUFFIX)) {
            addSnapshot(content);
        }
        hasDatabase |= name.startsWith(TableDatabase.FOLDER + "/");
    }

    private void count(byte[] key, byte[] value) {
        if (key[0] > 0) {
            String text = new String(key, StandardCharsets.ISO_8859_1);
            rows.merge(text.substring(0, Math.max(0, text.indexOf(0))), 1L, Long::sum);
        }
        header = Arrays.equals(key, State.HEADER_KEY) ? value : header;
        isSuspended |= Arrays.equals(key, State.SUSPENDED_KEY);
    }

    /**
     * The totals after the last part. Empty for another kind of state machine, and for the files of a LevelDB database,
     * which cannot be read as a stream.
     *
     * @throws IOException if the rows do not match their digest
     */
    public Optional<Totals> finish() throws IOException {
        if (!isOfService || hasDatabase) {
            return Optional.empty();
        }
        verifier.requireComplete();
        State state = State.of(header, null, null);
        SortedMap<String, Long> tables = new TreeMap<>(rows);
        tables.keySet().removeIf(name -> name.startsWith("#"));
        return Optional.of(new Totals(
                state.version(),
                tables,
                rows.getOrDefault("#timers", 0L),
                isSuspended,
                state.rows().digest()));
    }

    /**
     * @param tables the number of rows in each of the user's tables that has any
     * @param digest see {@link Rows#digest}
     */
    public record Totals(int version, SortedMap<String, Long> tables, long timers, boolean isSuspended, long digest) {}
}
