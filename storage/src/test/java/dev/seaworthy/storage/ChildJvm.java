package dev.seaworthy.storage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a test class in a separate JVM. */
public final class ChildJvm {
    private ChildJvm() {}

    /** A process that has yet to be started, with its error output inherited. */
    public static ProcessBuilder of(Class<?> type, List<String> options, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        command.addAll(options);
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add(type.getName());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
