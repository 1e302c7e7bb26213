package dev.seaworthy.zoo.mutation;

import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.scenario.Portfolio;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Tests that mutants may fail, and the program that runs them.
 *
 * @param main a class whose {@code main} calls {@link #serve}
 * @param classPath what it needs besides this process's class path
 * @param directory where it runs
 * @param tests their names, each on one line
 */
public record Suite(Class<?> main, List<Path> classPath, Path directory, List<String> tests) {
    /** Begins the line with a test's outcome, which sets it apart from whatever else is printed. */
    static final String OUTCOME = "outcome of the test:";

    private static final String OF_GROUPS = " of groups";

    /** The simulator's seeds from 1 to {@code count}. */
    public static Suite seeds(int count) {
        return ofSeeds(count, "");
    }

    /** The same with hosts of many groups. */
    public static Suite groupSeeds(int count) {
        return ofSeeds(count, OF_GROUPS);
    }

    private static Suite ofSeeds(int count, String suffix) {
        List<String> seeds =
                IntStream.rangeClosed(1, count).mapToObj(seed -> seed + suffix).toList();
        return new Suite(Suite.class, List.of(), Path.of("."), seeds);
    }

    /** Runs the tests of {@link #seeds}. */
    public static void main(String[] arguments) throws IOException {
        Simulator simulator = new RaftSimulator();
        serve(seed -> CrashViolation.orViolation(
                        simulator,
                        simulator.scenario(
                                Long.parseLong(seed.replace(OF_GROUPS, "")),
                                seed.endsWith(OF_GROUPS) ? Portfolio.GROUPS : Portfolio.DEFAULT),
                        null)
                .map(violation -> violation.property() + " in seed " + seed));
    }

    /**
     * Runs each test that is named on the standard input, and prints its outcome. Ends the process with the input.
     *
     * @param run returns how the test failed, on one line, if it did
     */
    public static void serve(Function<String, Optional<String>> run) throws IOException {
        // A test that hangs does not notice the end of its input.
        ProcessHandle.current().parent().ifPresent(parent -> {
            CompletableFuture<Void> _ =
                    parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String test = in.readLine(); test != null; test = in.readLine()) {
            String failure;
            try {
                failure = run.apply(test).orElse("");
            } catch (RuntimeException | Error thrown) {
                failure = thrown.getClass().getSimpleName() + " in " + test;
            }
            System.out.println("\n" + OUTCOME + failure);
        }
        System.exit(0);
    }
}
