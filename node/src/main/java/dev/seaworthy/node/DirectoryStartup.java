package dev.seaworthy.node;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.directory.OwnerMarkers;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.platform.OperatingSystem;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps that members and hosts take around opening their data directory. */
final class DirectoryStartup {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryStartup.class);

    private DirectoryStartup() {}

    /** Opens a directory unless it belongs to another runtime, and reserves it for this one. */
    static <D> D open(Path path, String runtime, Supplier<D> opening, Consumer<D> closing) {
        RuntimeMarker.require(path, runtime);
        D directory;
        try {
            directory = opening.get();
        } catch (DiskFullException full) {
            SetAside.list(path)
                    .forEach(data -> LOG.warn("{} was set aside: move it to another disk to free space", data));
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
    static void logWarnings(Path path, String process, boolean usesLevelDb) {
        SetAside.list(path).forEach(data -> LOG.warn("{}: {}", process, SetAside.describe(data)));
        OperatingSystem.CURRENT
                .durabilityWarning(usesLevelDb)
                .ifPresent(warning -> LOG.warn("{}: {}", process, warning));
    }
}
