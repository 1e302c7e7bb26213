package dev.seaworthy.zoo.mutation;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The process that runs the tests of a suite on mutants. It is started whenever it is needed. Not thread safe. */
final class SuiteProcess implements AutoCloseable {
    private final ProcessBuilder builder;
    private final MutantSwitch mutants;
    private Process process;

    SuiteProcess(MutantBuild build, Suite suite) throws IOException {
        Path folder = Files.createTempDirectory(build.folder(), "process");
        mutants = new MutantSwitch(folder.resolve("switch"), build.mutants().size());
        StringJoiner classPath =
                new StringJoiner(File.pathSeparator).add(build.classes().toString());
        suite.classPath().forEach(entry -> classPath.add(entry.toString()));
        classPath.add(System.getProperty("java.class.path"));
        builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-ea",
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        // A simulation spreads its time over thousands of methods, which compile faster with little
                        // inlining.
                        "-XX:MaxInlineLevel=3",
                        "-XX:FreqInlineSize=50",
                        "-XX:InlineSmallCode=500",
                        "-XX:-CreateCoredumpOnCrash",
                        "-XX:ErrorFile=" + folder.resolve("crash.log"),
                        "--enable-native-access=ALL-UNNAMED",
                        "-Dfile.encoding=UTF-8",
                        "-Djava.io.tmpdir=" + folder,
                        "-Dlibrary.leveldbjni.path=" + folder.resolve("native"),
                        "-cp",
                        classPath.toString(),
                        suite.main().getName())
                .directory(suite.directory().toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment()
                .put(MutantSwitch.VARIABLE, folder.resolve("switch").toString());
    }

    /** How a test fails with this mutant, if it does. One that takes too long fails, and ends with its process. */
    Optional<String> run(String test, int mutant, long nanosMax) throws IOException {
        mutants.turnOn(mutant);
        if (process == null || !process.isAlive()) {
            process = builder.start();
        }
        Process running = process;
        CompletableFuture<Void> limit = CompletableFuture.runAsync(
                () -> terminate(running), CompletableFuture.delayedExecutor(nanosMax, TimeUnit.NANOSECONDS));
        try {
            new PrintStream(running.getOutputStream(), true, StandardCharsets.UTF_8).println(test);
            BufferedReader out = running.inputReader(StandardCharsets.UTF_8);
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.startsWith(Suite.OUTCOME)) {
                    return Optional.of(line.substring(Suite.OUTCOME.length())).filter(failure -> !failure.isEmpty());
                }
            }
            close();
            return Optional.of("the process hangs or dies in " + test);
        } finally {
            limit.cancel(false);
        }
    }

    /** The mutants that the last test has reached. */
    BitSet reached() {
        return mutants.reached();
    }

    private static void terminate(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.toHandle().destroyForcibly();
    }

    /** Ends the process; the next test gets a new one. */
    @Override
    public void close() {
        if (process != null) {
            terminate(process);
            process.onExit().join();
            process = null;
        }
    }
}
