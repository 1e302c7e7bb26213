package dev.seaworthy.cli.coverage;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sweep.Sweeps;
import dev.seaworthy.zoo.coverage.CoverageRun;
import dev.seaworthy.zoo.coverage.ModuleCoverage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

/** Runs the default seeds and a sample of the sweeps. They must be clean, and their branch coverage must not fall. */
@Tag("e2e")
@Tag("release")
class CoverageFloorsTest {
    private static final int SWEEP_SEEDS = 12;

    /** Those of the seeds alone. The procedures do not count as part of their modules. */
    private static final Map<String, Double> FLOORS = Map.of("engine", 86.5, "kv", 90.5, "server", 94.5, "retry", 93.5);

    private static final double STORAGE_FLOOR = 78;
    private static final double PROCEDURES_FLOOR = 80;
    private static final Predicate<String> IS_PROCEDURE =
            Pattern.compile("\\.(repair|recovery)\\.").asPredicate();

    @Test
    void seedsAndSweepsAreCleanAndTheirCoverageDoesNotFall(@TempDir Path scratch) throws Exception {
        System.out.println(
                Shell.runCampaign(scratch, CoverageFloorsTest.class).expect(0).out());
    }

    /** In a process with the options for campaigns. Takes the options of {@code sim coverage}. */
    public static void main(String[] arguments) throws IOException {
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("dev.seaworthy"))
                .setLevel(ch.qos.logback.classic.Level.OFF);
        CommandContext context = new CommandContext(
                RaftSimulator::new,
                System::nanoTime,
                System::nanoTime,
                Runtime.getRuntime().availableProcessors(),
                Optional.empty(),
                false,
                false);
        List<Executable> checks = new ArrayList<>();
        try (CoverageRun run = new CoverageRun()) {
            assertTrue(CommandLine.populateCommand(new CoverageCommand(context), arguments)
                    .runSeeds(run));
            for (Map.Entry<String, Double> floor : new TreeMap<>(FLOORS).entrySet()) {
                checks.add(
                        atLeast(floor.getValue(), floor.getKey(), run.coverage(floor.getKey(), IS_PROCEDURE.negate())));
            }
            LongStream.rangeClosed(1, SWEEP_SEEDS)
                    .parallel()
                    .forEach(run.loaderWith(Sweeps.PACKAGES).instanceOf(Sweeps.class, LongConsumer.class));
            checks.add(atLeast(STORAGE_FLOOR, "storage", run.coverage("storage", name -> true)));
            checks.add(atLeast(
                    PROCEDURES_FLOOR,
                    "procedures",
                    run.coverage("server", IS_PROCEDURE),
                    run.coverage("service", IS_PROCEDURE)));
        }
        assertAll(checks);
    }

    private static Executable atLeast(double floor, String name, ModuleCoverage... parts) {
        ModuleCoverage all = ModuleCoverage.total(List.of(parts));
        System.out.printf(
                Locale.ROOT, "%s: %d of %d branches, %.1f %%%n", name, all.executed(), all.branches(), all.percent());
        Map<String, Integer> missed = new TreeMap<>();
        Stream.of(parts)
                .flatMap(it -> it.missed().stream())
                .forEach(it -> missed.merge(
                        it.file().replaceAll(".*/|\\.java", ""), it.branches() - it.executed(), Integer::sum));
        return () -> assertTrue(all.percent() >= floor, name + " is below " + floor + " %; missed branches: " + missed);
    }
}
