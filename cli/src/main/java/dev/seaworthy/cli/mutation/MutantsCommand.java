package dev.seaworthy.cli.mutation;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.shard.ShardNumber;
import dev.seaworthy.zoo.ZooPatchException;
import dev.seaworthy.zoo.mutation.Mutant;
import dev.seaworthy.zoo.mutation.MutantBuild;
import dev.seaworthy.zoo.mutation.MutantRunner;
import dev.seaworthy.zoo.mutation.MutationScore;
import dev.seaworthy.zoo.mutation.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy zoo mutants}: the mutation score of the simulator. */
@Command(
        name = "mutants",
        description = "Make small mistakes in engine, storage, store and server, drawn at random, and count "
                + "how many of them the simulator finds.",
        footer = "0 all killed or equivalent, 1 a mutant survived, 2 bad usage.")
public final class MutantsCommand implements Callable<Integer> {
    private static final int SEEDS_MAX = 1_000_000;

    /** The code that only hosts of many groups run. */
    private static final String OF_HOSTS = "server/group";

    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--sample",
            paramLabel = "N",
            description = "Number of mutants to draw; default: all, which takes hours.")
    private int sample = Integer.MAX_VALUE;

    @Option(names = "--draw", paramLabel = "N", description = "Another number gives another sample; default: 1.")
    private long draw = 1;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            converter = ShardNumber.Converter.class,
            description = "Only part I of N of the sample.")
    private ShardNumber shard = new ShardNumber(1, 1);

    @Option(
            names = "--only",
            paramLabel = "TEXT",
            description = "Only mutants of a part, such as engine/core, server or retry, or with this in their "
                    + "names, such as Elections.onPreVote.")
    private String only = "";

    @Option(
            names = "--guards",
            description =
                    "Instead of small mistakes, make each guard of the server and the client always or never reject.")
    private boolean guards;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of seeds to try for each mutant; default: 300.")
    private int seeds = 300;

    @Option(names = "--jobs", paramLabel = "J", description = "Number of processes; default: one per core.")
    private Integer jobs;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    /** The command in these surroundings. */
    public MutantsCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (sample < 1 || seeds < 1 || seeds > SEEDS_MAX || jobs != null && jobs < 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--sample, --seeds and --jobs must be at least 1, and --seeds at most "
                            + NumberFormats.count(SEEDS_MAX));
        }
        MutationScore score;
        try {
            score = runMutants(commandContext.requireHome());
        } catch (IOException | ZooPatchException failure) {
            throw new BadInputException("cannot run the mutants: " + failure.getMessage(), failure);
        }
        if (json) {
            Json.print(spec.commandLine().getOut(), score.toJson());
        } else {
            score.print(spec.commandLine().getOut());
        }
        return score.survivors().isEmpty() ? ExitCode.CLEAN : ExitCode.FOUND;
    }

    private MutationScore runMutants(Path home) throws IOException, ZooPatchException, InterruptedException {
        Set<String> equivalents = MutationScore.equivalentsIn(home);
        List<Mutant> mutants =
                guards ? MutantBuild.drawGuards(home, only, sample, draw) : MutantBuild.draw(home, only, sample, draw);
        if (mutants.isEmpty()) {
            throw new BadInputException(
                    "no mutant has '" + only + "' in its name, which begins like Elections.onPreVote, with a class of "
                            + String.join(", ", Mutant.PARTS));
        }
        List<Mutant> part = shard.partOf(mutants);
        if (part.isEmpty()) {
            return new MutationScore(part, Map.of(), Set.of(), equivalents);
        }
        try (MutantBuild build = MutantBuild.of(part, home)) {
            MutantRunner runner = new MutantRunner(
                    build,
                    jobs == null ? commandContext.cores() : jobs,
                    MutantRunner.EXTRA_TIMEOUT,
                    this::printMessage);
            runner.run(Suite.seeds(seeds), mutant -> !mutant.isIn(OF_HOSTS));
            runner.run(Suite.groupSeeds(seeds), mutant -> mutant.isIn(OF_HOSTS));
            return runner.score(equivalents);
        }
    }

    private void printMessage(String line) {
        if (!json) {
            spec.commandLine().getErr().println(line);
            spec.commandLine().getErr().flush();
        }
    }
}
