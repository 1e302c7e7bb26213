package dev.seaworthy.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.cli.ClassCache;
import dev.seaworthy.cli.Main;
import dev.seaworthy.engine.core.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The states in which a kill could leave a directory that a command changes; see {@code images.c}. */
final class KillImages {
    private KillImages() {}

    /**
     * Runs a command to its end, and returns a copy of {@code root} for each step that has changed it. Skips the test
     * without gcc.
     */
    static List<Path> of(Path root, Path scratch, String... arguments) throws IOException, InterruptedException {
        Path images = Files.createDirectory(scratch.resolve("images"));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                ClassCache.jvmOption(),
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("LD_PRELOAD", compile(scratch).toString());
        builder.environment().put("SEAWORTHY_IMAGE_ROOT", root.toString());
        builder.environment().put("SEAWORTHY_IMAGES", images.toString());
        run(builder);
        Map<String, Path> byContent = new LinkedHashMap<>();
        try (Stream<Path> all = Files.list(images)) {
            for (Path image : all.sorted().toList()) {
                byContent.putIfAbsent(digestOf(image), image);
            }
        }
        return List.copyOf(byContent.values());
    }

    private static String digestOf(Path image) throws IOException {
        Digest digest = new Digest();
        try (Stream<Path> tree = Files.walk(image)) {
            for (Path file : tree.sorted().toList()) {
                digest.add(image.relativize(file).toString().getBytes(UTF_8));
                digest.add(Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0]);
            }
        }
        return digest.hex();
    }

    private static Path compile(Path scratch) throws IOException, InterruptedException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "file calls are intercepted on Linux only");
        Path source = scratch.resolve("images.c");
        Path library = scratch.resolve("images.so");
        try (InputStream in = KillImages.class.getResourceAsStream("images.c")) {
            Files.copy(in, source);
        }
        try {
            run(new ProcessBuilder("gcc", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl"));
        } catch (IOException missing) {
            abort("gcc is not installed");
        }
        return library;
    }

    private static void run(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), output);
    }
}
