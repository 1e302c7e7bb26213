package dev.seaworthy.cli.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.campaign.TaskKind;
import dev.seaworthy.campaign.TaskResult;
import dev.seaworthy.campaign.shard.ShardLines;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.sim.CampaignJson;
import dev.seaworthy.cli.sim.CampaignSummary;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What some tasks came to together.
 *
 * @param results in the order of the tasks, so that it does not matter where and when each has run
 * @param folder the campaign's
 */
record CampaignReport(List<TaskResult> results, Path folder) {
    /** The tasks that shrink the lowest seed of each different failure. */
    List<String> shrinkTasks() {
        Map<String, String> bySignature = new LinkedHashMap<>();
        elements(TaskKind.SEEDS, "findings")
                .filter(finding -> finding.has("signature"))
                .forEach(finding -> bySignature.putIfAbsent(
                        finding.get("signature").asText(),
                        finding.get("scenario").asText()));
        return bySignature.values().stream().map(TaskKind.SHRINK::task).toList();
    }

    /** The files of shrunk scenarios and of counterexamples, with their contents. */
    Map<Path, String> files() {
        Map<Path, String> files = new LinkedHashMap<>();
        answered(TaskKind.SHRINK)
                .forEach(result -> files.put(
                        file(result),
                        ScenarioJson.write(ScenarioJson.read(result.output().toString(), result.task()))));
        answered(TaskKind.EXPLORE)
                .filter(result -> result.code() == ExitCode.FOUND)
                .forEach(result ->
                        files.put(file(result), Json.text(result.output().get("counterexample")) + "\n"));
        return files;
    }

    private Path file(TaskResult result) {
        String arguments = TaskKind.arguments(result.task());
        return folder.resolve(
                TaskKind.of(result.task()) == TaskKind.SHRINK
                        ? "seed-" + arguments.split(" ")[0] + "-shrunk.json"
                        : "schedule" + arguments.replaceAll("\\W+", "-") + ".json");
    }

    int exitCode() {
        if (results.stream().anyMatch(result -> result.code() == ExitCode.FOUND)) {
            return ExitCode.FOUND;
        }
        return results.stream().allMatch(TaskResult::isFinal) ? ExitCode.CLEAN : ExitCode.UNKNOWN;
    }

    ObjectNode toJson() {
        List<String> missing = results.stream()
                .filter(result -> !result.isFinal())
                .map(TaskResult::task)
                .toList();
        ObjectNode json = CampaignJson.of(seeds(), missing, this::replay);
        elements(TaskKind.ZOO, "bugs").forEach(json.putArray("bugs")::add);
        elements(TaskKind.MUTANTS, "mutants").forEach(json.putArray("mutants")::add);
        ObjectNode bounds = json.putObject("bounds");
        answered(TaskKind.EXPLORE).forEach(result -> bounds.set(TaskKind.arguments(result.task()), result.output()));
        files().keySet().stream().map(Path::toString).forEach(json.putArray("files")::add);
        ObjectNode failed = json.putObject("failed");
        results.stream().filter(TaskResult::hasFailed).forEach(result -> failed.set(result.task(), result.output()));
        return json;
    }

    /** Prints the totals, and what needs attention. */
    void print(PrintWriter out, AnsiStyle paint) {
        out.println(paint.bold(NumberFormats.count(results.size(), "task")) + ":");
        CampaignResult seeds = seeds();
        if (seeds.totals().seeds() > 0) {
            CampaignSummary summary = new CampaignSummary(out, paint);
            summary.printSum(seeds);
            // Otherwise "No violation" would be reported for seeds that have not run.
            if (!seeds.isClean() || results.stream().noneMatch(TaskResult::hasFailed)) {
                summary.printFindings(seeds, this::replay);
            }
        }
        printShare(
                out, elements(TaskKind.ZOO, "bugs").map(bug -> bug.get("found").asBoolean()), "bug", "found");
        printShare(
                out,
                elements(TaskKind.MUTANTS, "mutants").map(mutant -> mutant.hasNonNull("killedBy")),
                "mutant",
                "killed");
        printShare(
                out,
                answered(TaskKind.EXPLORE).map(result -> result.code() == ExitCode.CLEAN),
                "exploration",
                "complete");
        remarks().forEach(out::println);
    }

    private static void printShare(PrintWriter out, Stream<Boolean> outcomes, String noun, String good) {
        List<Boolean> all = outcomes.toList();
        if (!all.isEmpty()) {
            out.println(Collections.frequency(all, true) + " of " + NumberFormats.count(all.size(), noun) + " " + good
                    + ".");
        }
    }

    /** Prints only what needs attention, with every violation. */
    void printAlerts(PrintWriter out) {
        CampaignSummary summary = new CampaignSummary(out, new AnsiStyle(false));
        seeds().findings().forEach(finding -> summary.printFinding(finding, this::replay));
        remarks().forEach(out::println);
    }

    private List<String> remarks() {
        List<String> lines = new ArrayList<>();
        elements(TaskKind.ZOO, "bugs")
                .filter(bug -> !bug.get("found").asBoolean())
                .forEach(bug -> lines.add("Not found: " + bug.get("name").asText()));
        elements(TaskKind.MUTANTS, "mutants")
                .filter(mutant -> !mutant.hasNonNull("killedBy")
                        && !mutant.get("equivalent").asBoolean())
                .forEach(mutant -> lines.add("Survived: " + mutant.get("name").asText()));
        answered(TaskKind.EXPLORE)
                .filter(result -> result.code() != ExitCode.CLEAN)
                .forEach(result -> lines.add(
                        result.code() == ExitCode.FOUND
                                ? "VIOLATION "
                                        + result.output()
                                                .at("/violation/property")
                                                .asText() + " in " + result.task()
                                : "Out of memory: " + result.task()));
        files().keySet().forEach(file -> lines.add("Smallest failing run: ./seaworthy replay " + file));
        results.stream()
                .filter(TaskResult::hasFailed)
                .forEach(result -> lines.add(
                        "Failed: " + result.task() + ": " + result.output().asText()));
        return lines.stream().map(TerminalEscaper.onOutput()::text).toList();
    }

    private CampaignResult seeds() {
        return CampaignResult.sum(answered(TaskKind.SEEDS)
                .map(result -> ShardLines.chunk(result.output().toString()).result())
                .toList());
    }

    private String replay(long seed) {
        return elements(TaskKind.SEEDS, "findings")
                .filter(finding ->
                        finding.has("scenario") && finding.get("seed").asLong() == seed)
                .map(finding -> "./seaworthy replay " + finding.get("scenario").asText())
                .findFirst()
                .orElseThrow();
    }

    private Stream<JsonNode> elements(TaskKind kind, String array) {
        return answered(kind).flatMap(result -> result.output().get(array).valueStream());
    }

    private Stream<TaskResult> answered(TaskKind kind) {
        return results.stream().filter(result -> !result.hasFailed() && TaskKind.of(result.task()) == kind);
    }
}
