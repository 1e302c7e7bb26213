package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.Simulator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Runs commands in this JVM and keeps what they print. */
public final class Shell {
    private static final ObjectMapper STRICT =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private Shell() {}

    /** What a command left behind. */
    public record Outcome(int code, String out, String err) {
        /** The output of a table without the padding of its columns, which depends on the other rows. */
        public String cells() {
            return out.replaceAll(" {3,}", "  ");
        }

        /** Fails the test, with all that was printed, if the code is another one. */
        public Outcome expect(int expected) {
            assertEquals(expected, code, () -> "out: " + out + "\nerr: " + err);
            return this;
        }

        /** The steps whose progress in bytes was shown. */
        public List<String> progressSteps() {
            return err.lines()
                    .filter(line -> line.endsWith(" MiB so far"))
                    .map(line -> line.substring(0, line.indexOf(';')))
                    .distinct()
                    .toList();
        }

        /** Standard output as the one JSON object it must be. */
        public JsonNode json() {
            try {
                return STRICT.readTree(out);
            } catch (JsonProcessingException notJson) {
                throw new AssertionError("not one JSON value: " + out, notJson);
            }
        }
    }

    /** Prepares a command in a new JVM, for tests of signals and the environment. */
    public static ProcessBuilder process(String... arguments) {
        return processWith(List.of(ClassCache.jvmOption()), arguments);
    }

    /** Runs thousands of seeds in a new JVM, which has the second compiler that the tests' own JVM lacks. */
    public static Outcome runCampaign(Path scratch, String... arguments) throws IOException, InterruptedException {
        return runCampaign(scratch, Main.class, arguments);
    }

    /** The same for another program. */
    public static Outcome runCampaign(Path scratch, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        Path err = scratch.resolve("err");
        String options =
                "-ea -XX:+UseParallelGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:disable "
                        + System.getProperty("seaworthy.campaign.jvm", "");
        ProcessBuilder builder = processWith(List.of(options.split(" ")), arguments);
        Collections.replaceAll(builder.command(), Main.class.getName(), main.getName());
        Process process = builder.redirectError(err.toFile()).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), out, Files.readString(err));
    }

    private static ProcessBuilder processWith(List<String> jvmOptions, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /** Runs a command over the real simulator. */
    public static Outcome run(String... arguments) {
        return run(new RaftSimulator(), arguments);
    }

    /** Runs a command with a clock so fast that every report of progress is due. */
    public static Outcome runSlowly(String... arguments) {
        AtomicLong nanos = new AtomicLong();
        return run(surroundings(new RaftSimulator(), () -> nanos.addAndGet(60_000_000_000L)), arguments);
    }

    /** Runs a command over this simulator. */
    public static Outcome run(Simulator simulator, String... arguments) {
        return run(surroundings(simulator, () -> 0), arguments);
    }

    /** Runs a command in these surroundings. */
    public static Outcome run(CommandContext surroundings, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Main.commandLine(surroundings, arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
        return new Outcome(code, out.toString(), err.toString());
    }

    /** Runs a command whose both outputs are one, as on a terminal; it stands as standard output. */
    public static Outcome runOnTerminal(String... arguments) {
        StringWriter both = new StringWriter();
        PrintWriter writer = new PrintWriter(both, true);
        int code = Main.commandLine(surroundings(new RaftSimulator(), () -> 0), arguments)
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        return new Outcome(code, both.toString(), "");
    }

    /**
     * What these arguments mean by themselves, without running them or reading the files that they name.
     *
     * @throws CommandLine.ParameterException if they mean nothing
     */
    public static ParseResult parse(String... arguments) {
        return Main.commandLine(surroundings(new RaftSimulator(), () -> 0), arguments)
                .setDefaultValueProvider(null)
                .parseArgs(arguments);
    }

    /** The command with all its subcommands. */
    public static CommandLine commandLine() {
        return commandLine(surroundings(new RaftSimulator(), () -> 0));
    }

    /** The same, in these surroundings. */
    public static CommandLine commandLine(CommandContext surroundings) {
        return Main.commandLine(surroundings);
    }

    /** Surroundings with two cores, without terminal and colours. */
    public static CommandContext surroundings(Simulator simulator, LongSupplier nanoTime) {
        Optional<Path> home =
                Optional.ofNullable(System.getProperty("seaworthy.home")).map(Path::of);
        return new CommandContext(() -> simulator, nanoTime, nanoTime, 2, home, false, false);
    }
}
