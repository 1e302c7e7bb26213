package dev.seaworthy.cli.doctor;

import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.sim.PortfolioOptions;
import dev.seaworthy.cli.sim.SeedRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy sim doctor}: proves that a seed means one run, whatever JVM runs it. */
@Command(
        name = "doctor",
        description = {
            "Check that seeds give the same runs in other JVMs.",
            "The JVMs differ in compilers, garbage collectors, identity hashes, locales and "
                    + "releases. All runs must be the same, event for event.",
            "The JVM without a compiler takes several seconds per seed."
        },
        footer = "0 all runs are the same, 1 they are not, 2 bad usage, or a JVM does not start.")
public final class DoctorCommand implements Callable<Integer> {
    private final CommandContext commandContext;
    private final ForkedJvm jvm;
    private final Function<List<Path>, List<JvmConfiguration>> matrix;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--seeds",
            paramLabel = "FROM..TO",
            converter = SeedRange.Converter.class,
            description = "The seeds to run, inclusive; default 1..20.")
    private SeedRange seeds = new SeedRange(1, 20);

    @Mixin
    private PortfolioOptions options;

    @Option(
            names = "--jdk",
            paramLabel = "DIR",
            split = ",",
            description = "The home directory of another JDK. Those installed beside the current one are found "
                    + "automatically.")
    private List<Path> jdks = new ArrayList<>();

    @Option(
            names = "--jobs",
            paramLabel = "J",
            description = "Number of JVMs that run at a time; default: one per core.")
    private Integer jobs;

    /** A doctor whose JVMs begin in this class. */
    public DoctorCommand(CommandContext commandContext, Class<?> main) {
        this(commandContext, main, JvmConfiguration::matrix);
    }

    /** One that compares these JVMs, given the homes of further JDKs. */
    DoctorCommand(CommandContext commandContext, Class<?> main, Function<List<Path>, List<JvmConfiguration>> matrix) {
        this.commandContext = commandContext;
        this.matrix = matrix;
        jvm = new ForkedJvm(main);
    }

    @Override
    public Integer call() throws InterruptedException {
        options.portfolio(spec.commandLine());
        if (jobs != null && jobs < 1) {
            throw new ParameterException(spec.commandLine(), "--jobs must be at least 1, not " + jobs);
        }
        for (Path jdk : jdks) {
            if (!JvmConfiguration.hasJava(jdk)) {
                throw new BadInputException("there is no bin/java in " + jdk);
            }
        }
        List<JvmConfiguration> jvms = matrix.apply(jdks);
        try {
            return examine(jvms, hashes(jvms));
        } catch (IOException failure) {
            throw new BadInputException(failure.getMessage(), failure);
        }
    }

    /** Returns for each configuration the hash of each seed, followed by the hash of all. */
    private List<List<String>> hashes(List<JvmConfiguration> matrix) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("hash", "--seeds", seeds.toString(), "--each"));
        command.addAll(portfolio());
        ExecutorService threads = Executors.newFixedThreadPool(jobs == null ? commandContext.cores() : jobs);
        try {
            List<Future<List<String>>> futures = new ArrayList<>();
            for (int i = 0; i < matrix.size(); i++) {
                JvmConfiguration configuration = matrix.get(i);
                String progress = "Starting JVM " + (i + 1) + " of " + matrix.size() + ": " + configuration.name();
                futures.add(threads.submit(() -> {
                    printProgress(progress);
                    return jvm.lines(configuration, command);
                }));
            }
            List<List<String>> hashes = new ArrayList<>();
            for (Future<List<String>> future : futures) {
                hashes.add(future.get());
            }
            return hashes;
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof IOException known) {
                throw known;
            }
            throw new IllegalStateException("running the seeds in another JVM failed", failure.getCause());
        } finally {
            threads.shutdownNow();
        }
    }

    private synchronized void printProgress(String line) {
        spec.commandLine().getErr().println(line);
        spec.commandLine().getErr().flush();
    }

    private List<String> portfolio() {
        String given = options.asArguments().strip();
        return given.isEmpty() ? List.of() : List.of(given.split(" "));
    }

    private int examine(List<JvmConfiguration> matrix, List<List<String>> hashes)
            throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        AnsiStyle style = new AnsiStyle(commandContext.colours());
        out.println(style.bold("Seeds " + seeds + " in " + matrix.size() + " JVMs") + ":");
        List<String> expected = hashes.get(0);
        int differing = 0;
        for (int i = 0; i < matrix.size(); i++) {
            boolean same = hashes.get(i).equals(expected);
            differing = differing == 0 && !same ? i : differing;
            String hash = hashes.get(i).get(hashes.get(i).size() - 1);
            out.println("  " + (same ? hash : style.red(hash)) + "  "
                    + matrix.get(i).name());
        }
        out.println();
        if (differing == 0) {
            out.println(style.green("All runs are the same."));
            return ExitCode.CLEAN;
        }
        long firstSeed = seeds.from()
                + Arrays.mismatch(expected.toArray(), hashes.get(differing).toArray());
        printDivergence(out, matrix.get(0), matrix.get(differing), firstSeed);
        return ExitCode.FOUND;
    }

    private void printDivergence(PrintWriter out, JvmConfiguration one, JvmConfiguration other, long seed)
            throws IOException, InterruptedException {
        List<String> argument = new ArrayList<>(List.of(Long.toString(seed)));
        argument.addAll(portfolio());
        Divergence divergence = Divergence.find(jvm, one, other, argument);
        out.println("Seed " + seed + " runs differently with " + other.name() + ". The first difference: "
                + divergence.what() + ".");
        printDivergence(out, "both", divergence.before());
        printDivergence(out, one.name(), divergence.expected());
        printDivergence(out, other.name(), divergence.actual());
    }

    private static void printDivergence(PrintWriter out, String who, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println();
            out.println(who + ":");
            lines.forEach(line -> out.println("  " + line));
        }
    }
}
