package dev.seaworthy.storage.contract;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts {@link Writer} in a separate JVM that starts fast and stays small. */
final class Child {
    private static final String LIBRARY = "library.leveldbjni.path";

    private Child() {}

    static Process start(Path root, Run run, Map<String, String> more) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xshare:auto",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "-XX:-UsePerfData",
                "-ea",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path")));
        if (System.getProperty(LIBRARY) != null) {
            // Not this JVM's own, which may lie in a crash image that has been torn since.
            command.add(
                    1,
                    "-D" + LIBRARY + "="
                            + Path.of(
                                            "target",
                                            "native-" + ProcessHandle.current().pid())
                                    .toAbsolutePath());
        }
        command.addAll(List.of(Writer.class.getName(), root.toString()));
        command.addAll(run.arguments());
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(more);
        return builder.start();
    }
}
