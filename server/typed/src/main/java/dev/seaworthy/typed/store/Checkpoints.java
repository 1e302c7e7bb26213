package dev.seaworthy.typed.store;

import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checkpoints as numbered files of sorted pairs. LevelDB's own files cannot be linked, because its compactions cannot
 * be paused. The receiver deletes each file when it has imported it, so it needs little more space than the state.
 * Stateless.
 */
public final class Checkpoints {
    static final String SUFFIX = ".pairs";
    private static final String DAMAGE = "damage";
    private static final long FILE_BYTES = 16 << 20;

    /** The database from which a checkpoint was to be written is damaged, and not only the checkpoint. */
    private static final class DamagedTables extends IOException implements DataCorruption {
        private static final long serialVersionUID = 1L;

        DamagedTables(String evidence) {
            super(evidence);
        }

        @Override
        public String evidence() {
            return getMessage();
        }
    }

    private Checkpoints() {}

    /** Leaves damage for {@link #verify} to report. */
    public static void write(LevelDbSnapshot stored, Path directory) throws IOException {
        try {
            copy(stored, directory);
        } catch (DamagedStoreException e) {
            Files.writeString(directory.resolve(DAMAGE), e.evidence());
        }
    }

    private static void copy(LevelDbSnapshot stored, Path directory) throws IOException {
        RowCursor pairs = PairStream.allOf(State.of(stored).rows());
        StateVerifier verifier = new StateVerifier();
        Supplier<Map.Entry<byte[], byte[]>> verified = () -> {
            Map.Entry<byte[], byte[]> pair = pairs.next();
            if (pair != null) {
                verifier.accept(pair.getKey(), pair.getValue());
            } else if (!verifier.isComplete()) {
                throw stored.damaged(StateVerifier.MISMATCH);
            }
            return pair;
        };
        boolean hasMore = true;
        for (int number = 1; hasMore; number++) {
            try (OutputStream out =
                    Files.newOutputStream(directory.resolve(String.format(Locale.ROOT, "%08d%s", number, SUFFIX)))) {
                hasMore = PairStream.write(verified, out, FILE_BYTES);
            }
        }
    }

    public static void verify(Path directory) throws IOException {
        if (Files.exists(directory.resolve(DAMAGE))) {
            throw new DamagedTables(Files.readString(directory.resolve(DAMAGE)));
        }
        StateVerifier verifier = new StateVerifier();
        for (Path file : filesIn(directory)) {
            read(file, verifier);
        }
        verifier.requireComplete();
    }

    /** Moves the checkpoint in a directory, if there is one, into its database. Can be repeated after a crash. */
    static void importInto(TableDatabase database, Path directory) throws IOException {
        for (Iterator<Path> files = filesIn(directory).iterator(); files.hasNext(); ) {
            Path file = files.next();
            read(file, database::put);
            database.sync();
            if (!files.hasNext()) {
                verify(database);
            }
            Files.delete(file);
            // If the file came back, it would overwrite later changes.
            Directories.sync(directory);
        }
    }

    private static void verify(TableDatabase database) throws IOException {
        try (LevelDbSnapshot stored = database.snapshot()) {
            StateVerifier verifier = new StateVerifier();
            RowCursor pairs = PairStream.allOf(State.of(stored).rows());
            Stream.generate(pairs::next)
                    .takeWhile(Objects::nonNull)
                    .forEach(it -> verifier.accept(it.getKey(), it.getValue()));
            verifier.requireComplete();
        }
    }

    static List<Path> filesIn(Path directory) throws IOException {
        return Folders.list(directory).stream()
                .filter(it -> it.toString().endsWith(SUFFIX))
                .sorted()
                .toList();
    }

    static void read(Path file, BiConsumer<byte[], byte[]> pairs) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            PairStream.read(in, pairs);
        } catch (IOException e) {
            throw new IOException(file + " cannot be read: " + e, e);
        }
    }
}
