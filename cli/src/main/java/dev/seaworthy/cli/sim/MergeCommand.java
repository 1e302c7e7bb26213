package dev.seaworthy.cli.sim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.campaign.shard.CodeIdentity;
import dev.seaworthy.campaign.shard.ShardException;
import dev.seaworthy.campaign.shard.ShardMerger;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.sim.campaign.CampaignResult;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy sim merge}: what the shards of a campaign came to together. */
@Command(
        name = "merge",
        description = "Combine the results of shards, as if one machine had run all their seeds.",
        footer = "0 complete and no violation, 1 a property was violated, 2 the files do not belong "
                + "together, 3 no violation, but seeds are missing.")
public final class MergeCommand implements Callable<Integer> {
    private static final long POLL_MILLIS = 2_000;

    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "DIR",
            arity = "1..*",
            description = "Folders written by 'seaworthy sim --shard I/N --out DIR'.")
    private List<Path> folders;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Wait at most this long, such as 12h, until all shards are done.")
    private Duration timeout = Duration.ZERO;

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            converter = SeedRange.Converter.class,
            description = "Refuse files that are not of a campaign of these seeds, with this command's own code.")
    private SeedRange seeds;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    @Mixin
    private ViolationCode violationCode;

    public MergeCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() throws InterruptedException {
        ShardMerger merge;
        try {
            awaitShards();
            if (seeds != null) {
                ShardMerger.requireOf(folders, seeds.from(), seeds.to(), CodeIdentity.of(commandContext.home()));
            }
            merge = ShardMerger.of(folders);
        } catch (ShardException unusable) {
            throw new BadInputException(unusable.getMessage(), unusable);
        }
        LongFunction<String> replay = seed -> "./seaworthy replay " + seed + merge.options();
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            ObjectNode object = CampaignJson.of(merge.result(), merge.missing(), replay);
            object.put("code", merge.code());
            Json.print(out, object);
        } else {
            print(out, merge, replay);
        }
        return violationCode.exitCode(merge.result(), merge.missing());
    }

    /** Polls, because file systems that machines share do not announce changes. */
    private void awaitShards() throws ShardException, InterruptedException {
        long start = commandContext.nanoTime().getAsLong();
        while (Duration.ofNanos(commandContext.nanoTime().getAsLong() - start).compareTo(timeout) < 0
                && !ShardMerger.isComplete(folders)) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private void print(PrintWriter out, ShardMerger merge, LongFunction<String> replay) {
        AnsiStyle paint = new AnsiStyle(commandContext.colours());
        CampaignResult result = merge.result();
        out.println(paint.bold(NumberFormats.count(merge.files(), "shard")) + " of code " + merge.code()
                + (merge.options().isEmpty() ? "" : "," + merge.options()) + ":");
        CampaignSummary summary = new CampaignSummary(out, paint);
        summary.printSum(result);
        summary.printVerdict(result, merge.missing(), replay);
    }
}
