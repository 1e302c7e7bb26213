package dev.seaworthy.cli.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.campaign.shard.ChunkResult;
import dev.seaworthy.campaign.shard.ShardLines;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.sim.PortfolioOptions;
import dev.seaworthy.cli.sim.SeedRange;
import dev.seaworthy.sim.campaign.Campaign;
import dev.seaworthy.sim.campaign.CampaignPlan;
import dev.seaworthy.sim.campaign.CampaignProgress;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.Finding;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.campaign.SteeredSimulator;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Runs a chunk of seeds. It prints the line that a shard would write, with two more fields in each finding of a
 * scenario: {@code scenario}, the arguments that name it for {@code replay}, and, if it can be shrunk, its
 * {@code signature}.
 */
final class SeedsTask implements Callable<Integer> {
    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Parameters(converter = SeedRange.Converter.class)
    private SeedRange seeds;

    @Mixin
    private PortfolioOptions options;

    @Option(names = "--steer")
    private boolean steer;

    SeedsTask(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() throws InterruptedException {
        SteeredSimulator steering = new SteeredSimulator();
        Simulator simulator = steer ? steering : commandContext.simulator();
        Portfolio portfolio = options.portfolio(spec.commandLine());
        CampaignResult result = new Campaign(
                        simulator,
                        new CampaignPlan(seeds.from(), seeds.to(), portfolio, 1, CampaignPlan.NO_END),
                        commandContext.nanoTime(),
                        commandContext.threadNanos(),
                        CampaignProgress.NONE)
                .followingSeedsWith(Sweeps.shareOf(simulator, portfolio))
                .run();
        JsonNode chunk = Json.parse(ShardLines.of(new ChunkResult(seeds.from(), seeds.to(), result)));
        for (int i = 0; i < result.findings().size(); i++) {
            Finding finding = result.findings().get(i);
            if (SweepStep.of(finding.violation()).isPresent()) {
                continue;
            }
            String recipe = steer ? " --recipe " + steering.recipe(finding.seed()) : "";
            ObjectNode fields = (ObjectNode) chunk.get("findings").get(i);
            fields.put("scenario", finding.seed() + recipe + options.asArguments());
            if (!finding.isEndless()) {
                fields.put("signature", finding.violation().signature().toString());
            }
        }
        Json.print(spec.commandLine().getOut(), chunk);
        return result.isClean() ? ExitCode.CLEAN : ExitCode.FOUND;
    }
}
