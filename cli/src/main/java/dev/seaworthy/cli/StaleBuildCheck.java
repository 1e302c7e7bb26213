package dev.seaworthy.cli;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** Decides whether {@code seaworthy.cmd} must build. A batch file cannot compare times, or text with quotes. */
public final class StaleBuildCheck {
    /** Modules are at most this deep in a checkout. */
    private static final int MODULE_DEPTH = 2;

    private StaleBuildCheck() {}

    /**
     * With {@code --record FILE}, saves {@code MAVEN_ARGS}. With {@code CHECKOUT STAMP FILE}, exits with 1 if the
     * variable has changed since then, or if a source is newer than the stamp.
     */
    public static void main(String[] arguments) throws IOException {
        String mavenArgs = Objects.requireNonNullElse(System.getenv("MAVEN_ARGS"), "");
        if (arguments[0].equals("--record")) {
            Files.writeString(Path.of(arguments[1]), mavenArgs);
            return;
        }
        File checkout = new File(arguments[0]);
        long builtMillis = new File(arguments[1]).lastModified();
        Path recorded = Path.of(arguments[2]);
        boolean stale = !Files.exists(recorded)
                || !Files.readString(recorded).equals(mavenArgs)
                || isNewer(new File(checkout, ".mvn/maven.config"), builtMillis)
                || hasNewerModule(checkout, builtMillis, MODULE_DEPTH);
        System.exit(stale ? 1 : 0);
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
