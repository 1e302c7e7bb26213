package dev.seaworthy.zoo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The sources of a checkout that a patch may change, listed once. Paths are from its root. Thread safe. */
public final class PatchableSources {
    private final Path home;
    private final List<String> paths = new ArrayList<>();

    /** Lists the sources of the checkout in {@code home}. */
    public PatchableSources(Path home) {
        this.home = home;
        for (String module : SourceFolders.PATCHABLE) {
            Path folder = home.resolve(SourceFolders.sources(module));
            try (Stream<Path> tree = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
                tree.forEach(path -> paths.add(home.relativize(path).toString().replace('\\', '/')));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    /** The sources of the top-level classes with this simple name. */
    List<String> pathsOf(String className) {
        String file = "/" + className + ".java";
        return paths.stream().filter(path -> path.endsWith(file)).toList();
    }

    String read(String path) throws ZooPatchException {
        try {
            return Files.readString(home.resolve(path));
        } catch (IOException failure) {
            throw new ZooPatchException("cannot read " + home.resolve(path) + ": " + failure, failure);
        }
    }
}
