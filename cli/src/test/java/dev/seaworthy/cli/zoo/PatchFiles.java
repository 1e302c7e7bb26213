package dev.seaworthy.cli.zoo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes patches for tests. */
public final class PatchFiles {
    private PatchFiles() {}

    /** The header of a patch of this name. */
    public static String header(String name) {
        return """
                # name: %s
                # breaks: a rule
                # source: somewhere
                # shows: somehow
                """.formatted(name);
    }

    /** A patch that replaces one line, or a part of it, in a class. */
    public static Path write(Path folder, String name, String className, String old, String replacement)
            throws IOException {
        return Files.writeString(
                folder.resolve(name),
                header(name.substring(4, name.indexOf(".patch")))
                        + "@@ %s\n-%s\n+%s\n".formatted(className, old, replacement));
    }
}
