package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.platform.LevelDbPaths;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;

/** Has LevelDB open a database, and explains its errors. Stateless. */
public final class LevelDbOpener {
    private LevelDbOpener() {}

    /** @throws StoreException if it cannot be opened */
    public static DB open(Path directory, LevelDbOptions options, boolean create) {
        // Options.verifyChecksums never reaches the native side; only that of ReadOptions does.
        Options strict = new Options()
                .createIfMissing(create)
                .errorIfExists(create)
                .paranoidChecks(true)
                .compressionType(CompressionType.NONE)
                .writeBufferSize(options.writeBufferBytes())
                .blockSize(options.blockBytes());
        try {
            return directory.getFileSystem() instanceof LevelDbProvider provider
                    ? provider.open(directory, strict)
                    : LevelDbFirstUse.open(prepareNative(directory), strict);
        } catch (LinkageError e) {
            throw NativeLibrary.loadFailure(e);
        } catch (StoreException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            String reason = String.valueOf(e.getMessage());
            throw reason.contains("IO error: lock ")
                    ? LevelDbLock.inUse(directory, reason)
                    : failure("could not be opened", directory, e);
        }
    }

    private static File prepareNative(Path directory) {
        try {
            File path = LevelDbPaths.of(directory);
            NativeLibrary.ensureUnpacked(directory.toAbsolutePath().resolveSibling(Layout.NATIVE));
            return path;
        } catch (IOException e) {
            throw new StoreException(directory + " cannot be used: " + e.getMessage() + ". Name another directory, or "
                    + NativeLibrary.USE_SEGMENTS);
        }
    }

    /** Reports damage if LevelDB does, otherwise a failure of the disk or of the system. */
    public static StoreException failure(String what, Path directory, Exception e) {
        String reason = String.valueOf(e.getMessage());
        // Match LevelDB's own prefix: the rest of the message may name files, and directories can have any name.
        if (reason.contains("Corruption: ")) {
            return new DamagedStoreException(
                    directory, DamagedStoreException.WHOLE_FILE, "holds a store that " + what + " (" + reason + ")", e);
        }
        return new StoreException(
                "the store in " + directory + " " + what + " (" + reason + "): " + OsErrorAdvice.remedy(reason), e);
    }
}
