package dev.seaworthy.cli.sim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.campaign.shard.ChunkResult;
import dev.seaworthy.campaign.shard.CodeIdentity;
import dev.seaworthy.campaign.shard.ShardException;
import dev.seaworthy.campaign.shard.ShardFile;
import dev.seaworthy.campaign.shard.ShardPlan;
import dev.seaworthy.campaign.shard.ShardRun;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.JobsOption;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.disk.DirectoryCounts;
import dev.seaworthy.cli.disk.RunStorage;
import dev.seaworthy.cli.disk.StorageOption;
import dev.seaworthy.cli.shard.ShardNumber;
import dev.seaworthy.sim.campaign.Campaign;
import dev.seaworthy.sim.campaign.CampaignPlan;
import dev.seaworthy.sim.campaign.CampaignProgress;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.scenario.Profile;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy sim}: runs many seeds and says what they came to. */
@Command(
        name = "sim",
        description = "Run many seeded simulations of a whole cluster under faults, and check each of them.",
        footer = {
            "0 no violation, 1 a property was violated, 2 bad usage, 3 no violation, but --time was up before the "
                    + "last seed, or before the first.",
            "",
            "Events per second and core are events divided by the CPU time of the threads that "
                    + "ran them, including generating and checking scenarios, but not other work of the "
                    + "JVM such as compilation."
        })
public final class SimCommand implements Callable<Integer> {
    private static final long TIMED_SEED_MAX = Long.MAX_VALUE - 1;
    private static final int CHUNK_SEEDS = 256;
    private static final List<String> SWEEP_OPTIONS =
            List.of("--sweeps", "--seeds", "--time", "--jobs", "--json", "--violation-exit-code");
    private static final String NO_SEED = "the time was up before the first seed";

    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--seeds",
            paramLabel = "FROM..TO",
            converter = SeedRange.Converter.class,
            description = "The seeds to run, inclusive; default 1..1000. With --time, FROM is the first one.")
    private SeedRange seeds;

    @Mixin
    private PortfolioOptions options;

    @Mixin
    private JobsOption jobs;

    @Option(
            names = "--time",
            paramLabel = "60s",
            converter = DurationConverter.class,
            description = "Start new seeds until this much time has passed (ms, s, m, h). Without TO, there is "
                    + "no last seed. Every 50th default seed is followed by one seed of the sweeps.")
    private Duration time;

    @Option(names = "--sweeps", description = "Run only the sweeps of the simulated file system; default seeds: 1..10.")
    private boolean sweeps;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write the scenario and timeline of each violation, and summary.json, to this folder.")
    private Path out;

    @Option(
            names = "--save",
            paramLabel = "DIR",
            description = "Write only the scenario of each violation, including how it fails, to this folder.")
    private Path save;

    @Mixin
    private StorageOption storage;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            converter = ShardNumber.Converter.class,
            description = "Run only part I of N of the seeds, and record the results in --out DIR. After an "
                    + "interruption, the same command continues where it stopped; 'sim merge' combines the "
                    + "parts.")
    private ShardNumber shard;

    @Option(
            names = "--chunk",
            paramLabel = "SEEDS",
            description = "With --shard: number of seeds recorded at a time; default: 256.")
    private int chunk = CHUNK_SEEDS;

    @Option(
            names = "--profile-cost",
            description = "Print the share of time that each oracle, the checker and each module took, from "
                    + "samples of the threads' stacks.")
    private boolean profileCost;

    @Option(
            names = "--cases",
            description = "Print how many cases each check with exemptions has judged, and why it has excused others.")
    private boolean cases;

    @Mixin
    private ViolationCode violationCode;

    public SimCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() throws InterruptedException {
        CampaignPlan plan = plan();

        if (plan.portfolio().profile() == Profile.GROUPS && storage.isGiven()) {
            throw new ParameterException(spec.commandLine(), "--groups cannot be combined with --storage or --data");
        }
        if (sweeps) {
            return runSweeps(plan);
        }
        if (shard != null) {
            return runShard(plan);
        }
        OutputFolder folder = out == null ? null : OutputFolder.create(out);
        OutputFolder scenarios = save == null ? null : OutputFolder.create(save);
        CostProfile cost = profileCost && !json ? CostProfile.begin() : null;
        try (RunStorage disks = storage.open(commandContext, spec.commandLine())) {
            Simulator simulator = disks.simulator();
            CampaignResult result = run(
                    plan,
                    progress -> new Campaign(
                                    simulator, plan, commandContext.nanoTime(), commandContext.threadNanos(), progress)
                            .followingSeedsWith(
                                    time == null
                                            ? seed -> Optional.empty()
                                            : Sweeps.shareOf(simulator, plan.portfolio())));
            // What follows runs what failed again, to write it down.
            Optional<DirectoryCounts> counts = disks.counts();
            if (scenarios != null) {
                scenarios.save(result, disks.simulator(), plan.portfolio());
            }
            LongFunction<String> replay = this::replay;
            List<String> missing = missing(plan, result);
            if (folder != null) {
                folder.write(result, missing, disks.simulator(), plan.portfolio(), replay);
            }
            if (json) {
                ObjectNode object = CampaignJson.of(result, missing, replay);
                disks.addTo(object, counts);
                Json.print(spec.commandLine().getOut(), object);
            } else {
                print(plan, result, counts, replay);
                disks.printKept(spec.commandLine().getOut());
            }
            if (cost != null) {
                spec.commandLine().getOut().println();
                cost.print(spec.commandLine().getOut());
            }
            return violationCode.exitCode(result, missing);
        }
    }

    static void requireSweeps() {
        if (!Sweeps.areSupported()) {
            throw new BadInputException("the sweeps do not run on Windows, which cannot sync directories");
        }
    }

    private int runSweeps(CampaignPlan plan) throws InterruptedException {
        requireSweeps();
        for (OptionSpec given : spec.commandLine().getParseResult().matchedOptions()) {
            if (!SWEEP_OPTIONS.contains(given.longestName())) {
                throw new ParameterException(
                        spec.commandLine(), "--sweeps cannot be combined with " + given.longestName());
            }
        }
        CampaignResult result = run(
                plan,
                progress -> new Campaign(
                        seed -> Sweeps.run(SweepStep.all(seed)),
                        plan,
                        commandContext.nanoTime(),
                        commandContext.threadNanos(),
                        progress));
        List<String> missing = missing(plan, result);
        LongFunction<String> replay = seed -> SweepStep.all(seed).replayCommand();
        PrintWriter lines = spec.commandLine().getOut();
        if (json) {
            Json.print(lines, CampaignJson.of(result, missing, replay));
        } else {
            AnsiStyle paint = new AnsiStyle(commandContext.colours());
            CampaignSummary summary = new CampaignSummary(lines, paint);
            lines.println(paint.bold(
                            "Sweeps of " + NumberFormats.count(result.totals().seeds(), "seed")) + " from "
                    + plan.fromSeed() + ":");
            summary.printSweeps(result);
            summary.printVerdict(result, missing, replay);
        }
        return violationCode.exitCode(result, missing);
    }

    /** The requested work that was not done, in words. Without a last seed, the request is to run for some time. */
    private static List<String> missing(CampaignPlan plan, CampaignResult result) {
        long done = result.totals().seeds();
        if (plan.toSeed() == TIMED_SEED_MAX) {
            return done == 0 ? List.of(NO_SEED) : List.of();
        }
        long next = plan.fromSeed() + done;
        return next > plan.toSeed()
                ? List.of()
                : List.of("the time was up before seeds " + new SeedRange(next, plan.toSeed()));
    }

    private static List<String> missing(ShardPlan part, int chunksDone) {
        if (part.toSeed() == TIMED_SEED_MAX) {
            return chunksDone == 0 ? List.of(NO_SEED) : List.of();
        }
        long left = part.ownChunks() - chunksDone;
        return left == 0
                ? List.of()
                : List.of("the time was up with " + NumberFormats.count(left, "chunk")
                        + " left; the same command continues");
    }

    private String replay(long seed) {
        return "./seaworthy replay " + seed + options.asArguments() + storage.asArguments();
    }

    private int runShard(CampaignPlan plan) throws InterruptedException {
        if (out == null || save != null) {
            throw new ParameterException(
                    spec.commandLine(), "--shard needs --out DIR, and cannot be combined with --save");
        }
        if (storage.isGiven()) {
            throw new ParameterException(spec.commandLine(), "--shard cannot be combined with --storage or --data");
        }
        OutputFolder folder = OutputFolder.create(out);
        ShardPlan part = new ShardPlan(
                CodeIdentity.of(commandContext.home()),
                options.asArguments(),
                plan.fromSeed(),
                plan.toSeed(),
                chunk,
                shard.shard(),
                shard.shards());
        ShardRun run = new ShardRun(
                part,
                commandContext.simulator(),
                plan.portfolio(),
                plan.jobs(),
                commandContext.nanoTime(),
                commandContext.threadNanos());
        List<ChunkResult> done;
        try (ShardFile file = ShardFile.open(out, part)) {
            ProgressBar bar = bar(ShardRun.seedsLeft(part, file), plan.wallNanosMax());
            try {
                run.run(
                        file,
                        plan.wallNanosMax(),
                        json ? CampaignProgress.NONE : bar,
                        one -> folder.writeFindings(one.result(), commandContext.simulator(), plan.portfolio()));
            } finally {
                bar.erase();
            }
            done = file.chunks();
        } catch (ShardException unusable) {
            throw new BadInputException(unusable.getMessage(), unusable);
        }
        CampaignResult result =
                CampaignResult.sum(done.stream().map(ChunkResult::result).toList());
        print(part, done.size(), result);
        return violationCode.exitCode(result, missing(part, done.size()));
    }

    private void print(ShardPlan part, int chunksDone, CampaignResult result) {
        PrintWriter lines = spec.commandLine().getOut();
        List<String> missing = missing(part, chunksDone);
        if (json) {
            ObjectNode object = CampaignJson.of(result, missing, this::replay);
            object.put("chunks", part.ownChunks());
            object.put("chunksDone", chunksDone);
            Json.print(lines, object);
            return;
        }
        AnsiStyle paint = new AnsiStyle(commandContext.colours());
        CampaignSummary summary = new CampaignSummary(lines, paint);
        lines.println(paint.bold("Shard " + part.shard() + " of " + part.shards()) + ", seeds " + part.fromSeed()
                + ".." + part.toSeed() + ", " + NumberFormats.count(chunksDone) + " of "
                + NumberFormats.count(part.ownChunks(), "chunk") + " done:");
        summary.printSum(result);
        if (cases) {
            summary.printCases(result.totals());
        }
        summary.printVerdict(result, missing, this::replay);
        lines.println();
        lines.println("Written to " + out.resolve(part.fileName()) + ".");
    }

    private ProgressBar bar(long seedsMax, long nanosMax) {
        return new ProgressBar(
                spec.commandLine().getErr(),
                commandContext.nanoTime(),
                commandContext.errorIsTerminal(),
                Math.max(1, seedsMax),
                nanosMax);
    }

    private CampaignPlan plan() {
        if (chunk < 1) {
            throw new ParameterException(spec.commandLine(), "--chunk must be at least 1, not " + chunk);
        }
        int threads = jobs.threads(commandContext);
        boolean hasLastSeed = seeds != null
                && spec.findOption("--seeds").originalStringValues().getFirst().contains("..");
        if (seeds != null && seeds.from() > 1 && time == null && !hasLastSeed) {
            spec.commandLine()
                    .getErr()
                    .println("seaworthy: this runs only seed " + seeds.from() + "; for so many seeds, give --seeds 1.."
                            + seeds.from());
        }
        SeedRange range = seeds != null ? seeds : new SeedRange(1, sweeps ? 10 : 1_000);
        long last = time != null && !hasLastSeed ? TIMED_SEED_MAX : range.to();
        return new CampaignPlan(
                range.from(),
                last,
                options.portfolio(spec.commandLine()),
                threads,
                time == null ? CampaignPlan.NO_END : time.toNanos());
    }

    private CampaignResult run(CampaignPlan plan, Function<CampaignProgress, Campaign> campaign)
            throws InterruptedException {
        if (json) {
            return campaign.apply(CampaignProgress.NONE).run();
        }
        ProgressBar bar = bar(plan.toSeed() - plan.fromSeed() + 1, plan.wallNanosMax());
        try {
            return campaign.apply(bar).run();
        } finally {
            bar.erase();
        }
    }

    private void print(
            CampaignPlan plan, CampaignResult result, Optional<DirectoryCounts> counts, LongFunction<String> replay) {
        PrintWriter lines = spec.commandLine().getOut();
        AnsiStyle paint = new AnsiStyle(commandContext.colours());
        CampaignSummary summary = new CampaignSummary(lines, paint);
        long last = plan.fromSeed() + result.totals().seeds() - 1;
        String range = last < plan.fromSeed() ? "No seeds" : "Seeds " + plan.fromSeed() + ".." + last;
        lines.println(paint.bold(range) + " on " + NumberFormats.count(plan.jobs(), "thread") + ":");
        summary.printTotals(result, counts);
        summary.hash(result.totals().hash());
        if (cases) {
            summary.printCases(result.totals());
        }
        summary.printVerdict(result, missing(plan, result), replay);
        if (out != null) {
            lines.println();
            lines.println("Written to " + out + ".");
        }
    }
}
