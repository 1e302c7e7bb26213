package dev.seaworthy.typed.store;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.leveldb.LevelDbAudit;
import dev.seaworthy.storage.leveldb.LevelDbFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;

/** Verifies the files of a {@link TableDatabase} that is not open. It writes nothing, and needs no rules. Stateless. */
public final class DatabaseVerifier {
    private DatabaseVerifier() {}

    /**
     * Reads the tables, and the files of a checkpoint that have yet to be imported.
     *
     * @param progress gets the number of bytes that were read since its last call
     * @return false if the directory has no files of a typed service
     * @throws DamagedStoreException for the first damage
     */
    public static boolean verify(Path directory, LongConsumer progress) throws IOException {
        Path tables = directory.resolve(TableDatabase.FOLDER);
        boolean hasTables = isLevelDb(tables);
        if (hasTables) {
            LevelDbFiles.verify(tables, progress);
        }
        List<Path> checkpoint = Checkpoints.filesIn(directory);
        if (hasTables && checkpoint.isEmpty()) {
            verifyDigest(tables);
        }
        for (Path file : checkpoint) {
            try {
                Checkpoints.read(file, (key, value) -> progress.accept((long) key.length + value.length));
            } catch (IOException e) {
                if (e.getCause() instanceof FileSystemException) {
                    throw e;
                }
                throw new DamagedStoreException(
                        file, DamagedStoreException.WHOLE_FILE, "is damaged (" + e.getCause() + ")", null);
            }
        }
        return hasTables || !checkpoint.isEmpty();
    }

    private static void verifyDigest(Path tables) throws IOException {
        StateVerifier verifier = new StateVerifier();
        try {
            var _ = LevelDbAudit.run(tables, verifier);
        } catch (DamagedStoreException compressed) {
            // All checksums are right, so these are the tables of another state machine.
            return;
        }
        if (verifier.hasHeader()) {
            verifier.requireComplete(tables);
        }
    }

    /** Another state machine may have a folder of this name, with RocksDB or a LevelDB whose tables differ. */
    private static boolean isLevelDb(Path folder) throws IOException {
        List<String> names = Files.isDirectory(folder)
                ? Folders.list(folder).stream()
                        .map(it -> it.getFileName().toString())
                        .toList()
                : List.of();
        return names.stream().anyMatch(it -> it.matches("CURRENT|MANIFEST-\\d+"))
                && names.stream().noneMatch(it -> it.matches("IDENTITY|\\d+\\.ldb"));
    }
}
