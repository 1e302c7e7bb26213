package dev.seaworthy.storage.files;

import dev.seaworthy.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps files that no record accounts for. After a loss of log writes, they may be the only copy of acknowledged data.
 * They get a suffix, with which nothing reads or deletes them. Stateless. Internal: not part of the supported API.
 */
public final class SetAside {
    private static final String SUFFIX = ".set-aside";

    private SetAside() {}

    /** Durably renames a file or a folder, and returns its new path. */
    public static Path move(Path path) throws IOException {
        Path target = path.resolveSibling(path.getFileName() + SUFFIX);
        for (int number = 2; Files.exists(target); number++) {
            target = path.resolveSibling(path.getFileName() + "." + number + SUFFIX);
        }
        Directories.rename(path, target);
        return target;
    }

    /** The logs, snapshots and databases of a data directory that were set aside, as far as its folders can be read. */
    public static List<Path> list(Path data) {
        return Stream.of("", Layout.SNAPSHOTS, StateFolders.ROOT)
                .map(data::resolve)
                .flatMap(folder -> Folders.namesIn(folder)
                        .filter(name -> name.endsWith(SUFFIX))
                        .map(folder::resolve))
                .sorted()
                .toList();
    }

    /** A message for the operator about one of these paths. */
    public static String describe(Path path) {
        return path
                + " was set aside because the log does not account for it. It may be the only copy of"
                + " acknowledged writes: delete it once its data is served again, or is not needed";
    }
}
