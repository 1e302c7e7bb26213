package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.platform.OperatingSystem;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The steps that members and hosts take around opening their data directory. */
public final class DirectoryStartup {

    private DirectoryStartup() {}

    /** Opens a directory unless it belongs to another runtime, and reserves it for this one. */
    public static <D> D open(
            Path path, String runtime, Supplier<D> opening, Consumer<D> closing, Consumer<String> warnings) {
        RuntimeMarker.require(path, runtime);
        D directory;
        try {
            directory = opening.get();
        } catch (DiskFullException full) {
            SetAside.list(path)
                    .forEach(data -> warnings.accept(data + " was set aside: move it to another disk to free space"));
            throw full;
        }
        try {
            RuntimeMarker.claim(path, runtime);
            OwnerMarkers.mark(path);
            return directory;
        } catch (RuntimeException | Error e) {
            closing.accept(directory);
            throw e;
        }
    }

    /** Call it once the storage is open, which may set data aside. */
    public static void logWarnings(Path path, boolean usesLevelDb, Consumer<String> warnings) {
        SetAside.list(path).forEach(data -> warnings.accept(SetAside.describe(data)));
        OperatingSystem.CURRENT.durabilityWarning(usesLevelDb).ifPresent(warnings);
    }
}
