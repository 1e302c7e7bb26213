package dev.seaworthy.storage.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps files that no record accounts for. After a loss of log writes, they may be the only copy of acknowledged data.
 * They get a suffix, with which only a repair reads them, and nothing deletes them. Stateless. Internal: not part of
 * the supported API.
 */
public final class SetAside {
    public static final String SUFFIX = ".set-aside";

    private SetAside() {}

    /** Durably renames a file or a folder, and returns its new path. */
    public static Path move(Path path) throws IOException {
        Path target = nextPathOf(path);
        Directories.rename(path, target);
        return target;
    }

    /** Where {@link #move} would put it. */
    public static Path nextPathOf(Path path) {
        Path target = path.resolveSibling(path.getFileName() + SUFFIX);
        for (int number = 2; Files.exists(target); number++) {
            target = path.resolveSibling(path.getFileName() + "." + number + SUFFIX);
        }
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

    public static boolean is(Path path) {
        return path.getFileName().toString().endsWith(SUFFIX);
    }

    /** The name of a file or a folder, or the one that it had before it was set aside. */
    public static String originalName(Path path) {
        return path.getFileName().toString().replaceFirst("(\\.[0-9]+)?" + Pattern.quote(SUFFIX) + "$", "");
    }

    /** What was set aside from this path. */
    public static List<Path> copiesOf(Path path) {
        return Folders.namesIn(path.toAbsolutePath().getParent())
                .map(path::resolveSibling)
                .filter(it -> is(it) && path.endsWith(originalName(it)))
                .toList();
    }
}
