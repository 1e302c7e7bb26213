package dev.seaworthy.cli;

import java.io.File;
import java.util.stream.Stream;

/** Compares the times of files for {@code seaworthy.cmd}, because a batch file cannot. */
public final class StaleBuildCheck {
    /** Modules are at most this deep in a checkout. */
    private static final int MODULE_DEPTH = 2;

    private StaleBuildCheck() {}

    /** Exits with 1 if a source of a checkout, the first argument, is newer than a file, the second. */
    public static void main(String[] arguments) {
        System.exit(
                hasNewerModule(new File(arguments[0]), new File(arguments[1]).lastModified(), MODULE_DEPTH) ? 1 : 0);
    }

    private static boolean hasNewerModule(File folder, long millis, int depth) {
        return isNewer(new File(folder, "pom.xml"), millis)
                || isNewer(new File(folder, "src/main"), millis)
                || depth > 0
                        && children(folder)
                                .filter(child -> !child.getName().equals("examples"))
                                .anyMatch(child -> hasNewerModule(child, millis, depth - 1));
    }

    /** Removing a file makes its folder newer. */
    private static boolean isNewer(File file, long millis) {
        return file.lastModified() > millis || children(file).anyMatch(child -> isNewer(child, millis));
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }
}
