package dev.seaworthy.checker.knossos;

import dev.seaworthy.checker.OutsideTheWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs {@link KnossosMain} in a JVM of its own, which has always ended when {@link #run} returns. Stateless. */
@OutsideTheWorld
final class KnossosProcess {
    private static final int OUTPUT_SHOWN_MAX = 500;

    /**
     * The answers, and how the JVM ended.
     *
     * @param answers the lines of the answer file
     * @param killed whether the JVM was killed at its time limit
     * @param output the end of its output
     */
    record ProcessResult(List<String> answers, boolean killed, String output) {}

    private KnossosProcess() {}

    /**
     * Runs Knossos on these lines of histories.
     *
     * @throws UncheckedIOException if the JVM cannot be started or a file cannot be written
     */
    static ProcessResult run(List<String> histories, KnossosSettings settings) {
        try {
            Path folder = Files.createTempDirectory("knossos");
            try {
                return run(histories, settings, folder);
            } finally {
                for (String file : List.of("histories", "answers", "output")) {
                    Files.deleteIfExists(folder.resolve(file));
                }
                Files.deleteIfExists(folder);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static ProcessResult run(List<String> histories, KnossosSettings settings, Path folder) throws IOException {
        Path answers = folder.resolve("answers");
        Path output = folder.resolve("output");
        Files.write(folder.resolve("histories"), histories, StandardCharsets.UTF_8);
        Process process = new ProcessBuilder(command(settings, folder))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = false;
        try {
            ended = process.waitFor(settings.timeMaxMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            terminate(process);
        }
        List<String> lines = Files.exists(answers) ? Files.readAllLines(answers, StandardCharsets.UTF_8) : List.of();
        String printed = new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip();
        return new ProcessResult(lines, !ended, printed.substring(Math.max(0, printed.length() - OUTPUT_SHOWN_MAX)));
    }

    private static void terminate(Process process) {
        process.destroyForcibly();
        // Its files can be removed only after it has ended, even if this thread was interrupted.
        process.onExit().join();
    }

    private static List<String> command(KnossosSettings settings, Path folder) {
        String separator = System.getProperty("path.separator");
        String classPath = System.getProperty("java.class.path");
        if (!settings.classPath().isEmpty()) {
            classPath = settings.classPath() + separator + classPath;
        }
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + settings.heapMaxMegabytes() + "m",
                "-Dfile.encoding=UTF-8",
                "-cp",
                classPath,
                KnossosMain.class.getName(),
                folder.resolve("histories").toString(),
                folder.resolve("answers").toString(),
                settings.algorithm().name(),
                Long.toString(settings.timeMaxMillis()));
    }
}
