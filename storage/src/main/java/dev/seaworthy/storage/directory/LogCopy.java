package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.files.TempDirectories;
import dev.seaworthy.storage.leveldb.FreeSpaceGuard;
import dev.seaworthy.storage.leveldb.LevelDbHardLinks;
import dev.seaworthy.storage.leveldb.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** A temporary copy of a log and its slots, for readers: opening a store writes to it. Stateless. */
public final class LogCopy {
    /** Small buffers, because the copy is never written to, and the disk may be full. */
    private static final LevelDbOptions OPTIONS = new LevelDbOptions(1 << 20, LevelDbOptions.DEFAULT.blockBytes(), 0);

    private static final SegmentOptions SEGMENTS = new SegmentOptions(SegmentOptions.DEFAULT.segmentBytes(), 0, 0);

    private LogCopy() {}

    public static <T> T withCopy(LogFolder log, Function<LogFolder, T> reader) {
        Path directory = log.data();
        OwnerMarkers.require(directory);
        LogStoreKind kind = log.kind();
        Path copy = null;
        try {
            copy = TempDirectories.create(
                    FreeSpaceGuard.forCopy(copiedBytes(Layout.logIn(directory, kind)), OPTIONS), directory);
            copy(directory, copy, kind);
            return reader.apply(new LogFolder(copy, kind, log.format(), OPTIONS, SEGMENTS));
        } catch (IOException e) {
            throw new StoreException("the data directory " + directory + " could not be copied to be looked at", e);
        } finally {
            clear(copy);
        }
    }

    public static LogFolder.OpenedStore openCopy(LogFolder copy, SlotStore slots, Path original) {
        if (!Files.exists(copy.path())) {
            throw new AmnesiaException("the directory '" + copy.path().getFileName() + "' is missing");
        }
        if (copy.kind() == LogStoreKind.LEVELDB) {
            NativeLibrary.ensureUnpacked(copy.data().resolve(Layout.NATIVE), original.resolve(Layout.NATIVE));
        }
        return copy.open(slots);
    }

    private static long copiedBytes(Path log) throws IOException {
        long bytes = 0;
        if (Files.exists(log)) {
            for (Path file : Directories.files(log.toRealPath(), LogCopy::isCopied)) {
                bytes += Files.size(file);
            }
        }
        return bytes;
    }

    private static boolean isCopied(Path file) {
        return !LevelDbHardLinks.isRedundant(file);
    }

    private static void copy(Path directory, Path copy, LogStoreKind kind) throws IOException {
        for (Slot slot : Slot.values()) {
            Path file = directory.resolve(slot.fileName());
            if (Files.exists(file)) {
                Files.copy(file, copy.resolve(slot.fileName()));
            }
        }
        if (Files.exists(Layout.logIn(directory, kind))) {
            // The folder may be a link to another disk.
            Directories.copy(Layout.logIn(directory, kind).toRealPath(), Layout.logIn(copy, kind), LogCopy::isCopied);
        }
    }

    private static void clear(Path copy) {
        if (copy != null) {
            try {
                Directories.delete(copy);
            } catch (IOException e) {
                throw new StoreException("the temporary copy " + copy + " could not be removed: remove it", e);
            }
        }
    }
}
