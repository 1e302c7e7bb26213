package dev.seaworthy.campaign;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs tasks on a Spark cluster. Spark's driver is a process of its own, which starts with the first batch and ends
 * with its input; {@code SparkCampaign} describes what is exchanged.
 */
public final class SparkScheduler implements Scheduler {
    private static final long STOP_SECONDS_MAX = 30;

    private final List<String> command;
    private final String heap;
    private final WorkerBundle bundle;
    private final Path archive;
    private final Path log;
    private final Consumer<String> notes;
    private Process driver;

    /**
     * @param heap the heap of a worker, as {@code -Xmx} takes it
     * @param command the command that submits the Spark application
     * @param folder for Spark's log and, while it runs, the bundle
     * @param notes receives Spark's messages for the user
     */
    public SparkScheduler(String heap, List<String> command, WorkerBundle bundle, Path folder, Consumer<String> notes) {
        this.heap = heap;
        this.command = command;
        archive = folder.resolve("seaworthy-bundle.zip").toAbsolutePath();
        log = folder.resolve("spark.log");
        this.bundle = bundle;
        this.notes = notes;
    }

    @Override
    public void submit(List<String> tasks) throws IOException {
        if (driver == null) {
            bundle.write(archive, heap);
            driver = new ProcessBuilder(Stream.concat(
                                    command.stream(), Stream.of(archive.toUri().toString()))
                            .toList())
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
        }
        // If the driver has ended, this fails in silence, and take() says why.
        new PrintStream(driver.getOutputStream(), true, StandardCharsets.UTF_8)
                .print(String.join("\n", tasks) + "\n\n");
    }

    @Override
    public TaskResult take() throws IOException, InterruptedException {
        BufferedReader out = driver.inputReader(StandardCharsets.UTF_8);
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (!line.startsWith("{\"task\"")) {
                notes.accept(line);
                continue;
            }
            try {
                return TaskResult.parse(line);
            } catch (IllegalArgumentException torn) {
                throw new IOException("Spark broke off in the middle of a result; see " + log, torn);
            }
        }
        throw new IOException("Spark ended with code " + driver.waitFor() + "; see " + log);
    }

    @Override
    public void close() throws IOException {
        if (driver == null) {
            return;
        }
        driver.destroy();
        driver.onExit()
                .completeOnTimeout(driver, STOP_SECONDS_MAX, TimeUnit.SECONDS)
                .join()
                .destroyForcibly();
        Files.deleteIfExists(archive);
    }
}
