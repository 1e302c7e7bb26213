package dev.seaworthy.cli.sim;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.Finding;
import dev.seaworthy.sim.campaign.Totals;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** A campaign's result for programs. The names of fields are a promise; {@code docs/testers/cli.md} lists them. */
public final class CampaignJson {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double TENTHS = 10;

    private CampaignJson() {}

    /** The fields of a result, and the requested work that it lacks, in words. */
    public static ObjectNode of(CampaignResult result, List<String> missing, LongFunction<String> replay) {
        ObjectNode json = of(result, replay);
        missing.forEach(json.putArray("missing")::add);
        return json;
    }

    /** The fields of a result; {@code replay} gives the command that shows a seed's run again. */
    public static ObjectNode of(CampaignResult result, LongFunction<String> replay) {
        Totals totals = result.totals();
        ObjectNode json = Json.object();
        json.put("seeds", totals.seeds());
        ArrayNode violations = json.putArray("violations");
        for (Finding finding : result.findings()) {
            Optional<SweepStep> step = SweepStep.of(finding.violation());
            ObjectNode violation = violations
                    .addObject()
                    .put("seed", step.map(SweepStep::seed).orElse(finding.seed()))
                    .put("property", finding.violation().property())
                    .put("story", finding.violation().story())
                    .put("replay", replayOf(finding, replay));
            step.ifPresent(it -> violation.put("sweep", it.sweep()).put("step", it.toString()));
        }
        json.put("violationsFound", result.violations());
        json.put("events", totals.events());
        json.put("virtualSeconds", totals.virtualNanos() / NANOS_PER_SECOND);
        json.put("wallSeconds", result.wallNanos() / NANOS_PER_SECOND);
        json.put("eventsPerSecond", Math.round(result.eventsPerSecond()));
        json.put("eventsPerSecondPerCore", Math.round(result.eventsPerSecondPerCore()));
        json.put("seedsPerSecondPerCore", Math.round(result.seedsPerSecondPerCore() * TENTHS) / TENTHS);
        json.put("elections", totals.elections());
        json.put("commits", totals.commits());
        json.put("operationsChecked", totals.operations());
        json.put("operationsUnknown", totals.unknownOperations());
        ObjectNode faults = json.putObject("faults");
        totals.faults().forEach(faults::put);
        ObjectNode probes = json.putObject("probes");
        totals.probes().forEach(probes::put);
        ObjectNode cases = json.putObject("cases");
        totals.cases().forEach(cases::put);
        Sweeps.stepsIn(totals).forEach(json.putObject("sweeps")::put);
        json.put("hash", totals.hash());
        return json;
    }

    /** The command that repeats a finding: its step of a sweep, or else its seed. */
    static String replayOf(Finding finding, LongFunction<String> replay) {
        return SweepStep.of(finding.violation())
                .map(SweepStep::replayCommand)
                .orElseGet(() -> replay.apply(finding.seed()));
    }
}
