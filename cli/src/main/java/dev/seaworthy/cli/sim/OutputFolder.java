package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.Finding;
import dev.seaworthy.sim.campaign.Simulator;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sweep.SweepStep;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;

/** The folder into which a campaign writes what it found. */
final class OutputFolder {
    private final Path folder;

    private OutputFolder(Path folder) {
        this.folder = folder;
    }

    /**
     * The folder at this path, made if there is none.
     *
     * @throws BadInputException if that is impossible
     */
    static OutputFolder create(Path path) {
        Folders.create(path);
        return new OutputFolder(path);
    }

    /**
     * Writes {@code summary.json} and, of each finding, the scenario and the timeline. The timeline is that of another
     * run of the same seed, which is the same run.
     *
     * @throws BadInputException if the files cannot be written
     */
    void write(
            CampaignResult result,
            List<String> missing,
            Simulator simulator,
            Portfolio portfolio,
            LongFunction<String> replay) {
        writeFile("summary.json", Json.text(CampaignJson.of(result, missing, replay)) + "\n");
        writeFindings(result, simulator, portfolio);
    }

    /**
     * Writes the scenario and the timeline of each finding.
     *
     * @throws BadInputException if the files cannot be written
     */
    void writeFindings(CampaignResult result, Simulator simulator, Portfolio portfolio) {
        for (Finding finding : ofScenarios(result)) {
            write(finding, simulator, portfolio);
        }
    }

    /**
     * Writes the scenario of each finding, which says how it fails.
     *
     * @throws BadInputException if the files cannot be written
     */
    void save(CampaignResult result, Simulator simulator, Portfolio portfolio) {
        for (Finding finding : ofScenarios(result)) {
            save(finding, simulator.scenario(finding.seed(), portfolio));
        }
    }

    /** A step of a sweep has neither a scenario nor a timeline. */
    private static List<Finding> ofScenarios(CampaignResult result) {
        return result.findings().stream()
                .filter(finding -> SweepStep.of(finding.violation()).isEmpty())
                .toList();
    }

    private void save(Finding finding, Scenario scenario) {
        Scenario expecting = scenario.expecting(finding.violation().signature());
        writeFile("seed-" + finding.seed() + ".json", ScenarioJson.write(expecting));
    }

    private void write(Finding finding, Simulator simulator, Portfolio portfolio) {
        StringWriter text = new StringWriter();
        PrintWriter lines = new PrintWriter(text);
        try {
            Scenario scenario = simulator.scenario(finding.seed(), portfolio);
            save(finding, scenario);
            if (!finding.isEndless()) {
                simulator.run(scenario, new Timeline(lines, new TerminalEscaper(false)));
            }
        } catch (BadInputException unwritable) {
            throw unwritable;
        } catch (RuntimeException | AssertionError | StackOverflowError crash) {
            // The crash is the finding; what led to it is in the timeline, and here is how it ended.
            crash.printStackTrace(lines);
        }
        lines.println(
                finding.violation().property() + ": " + finding.violation().story());
        lines.flush();
        writeFile("seed-" + finding.seed() + ".trace", text.toString());
    }

    private void writeFile(String name, String text) {
        try {
            Files.writeString(folder.resolve(name), text);
        } catch (IOException failure) {
            throw new BadInputException("cannot write to " + folder + ": " + failure.getMessage(), failure);
        }
    }
}
