package dev.seaworthy.spring;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/** Recognizes a process in which temporary data does no harm: a test, or an application that runs from its project. */
final class DevelopmentMode {
    private static final List<String> TEST_PACKAGES = List.of("org.junit.", "org.testng.", "org.springframework.test.");
    private static final List<String> BUILD_FILES = List.of("pom.xml", "build.gradle", "build.gradle.kts");

    /** As far as from Gradle's {@code build/classes/java/main} to its project. */
    private static final int LEVELS_MAX = 4;

    private DevelopmentMode() {}

    /** An active profile is meant to have settings, and its name may be mistyped. */
    static boolean isDetected(Environment environment) {
        return isInTest()
                || environment.getActiveProfiles().length == 0
                        && hasClassesOfAProject(System.getProperty("java.class.path", ""));
    }

    private static boolean isInTest() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> TEST_PACKAGES.stream().anyMatch(frame.getClassName()::startsWith)));
    }

    /** Container images also run from folders of classes, but have no build file above them. */
    static boolean hasClassesOfAProject(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .filter(Files::isDirectory)
                .flatMap(folder -> Stream.iterate(folder.getParent(), Objects::nonNull, Path::getParent)
                        .limit(LEVELS_MAX))
                .flatMap(project -> BUILD_FILES.stream().map(project::resolve))
                .anyMatch(Files::exists);
    }
}
