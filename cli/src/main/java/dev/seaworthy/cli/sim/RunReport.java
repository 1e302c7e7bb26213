package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.zoo.ZooOption;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.report.ReportPage;
import dev.seaworthy.sim.report.RunFindings;
import dev.seaworthy.sim.report.RunRecorder;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.shrink.FaultNecessity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Writes a run as one HTML file.
 *
 * @param page where to
 * @param zoo which engine runs
 * @param runs that engine
 */
record RunReport(Path page, ZooOption zoo, Runs runs) {
    /**
     * Writes the page of a run that was recorded. If the run failed, its faults are tried one by one.
     *
     * @param before what was shrunk to this scenario; null where nothing was
     * @throws BadInputException if the file cannot be written
     */
    void write(Scenario scenario, RunRecorder recorder, Optional<Violation> violation, Scenario before) {
        List<FaultNecessity> needs = violation
                .map(found -> FaultNecessity.ofFaults(runs, scenario, found))
                .orElse(List.of());
        String command = "./seaworthy replay " + page + zoo.asArguments();
        RunFindings findings =
                new RunFindings(scenario, violation, command, zoo.bug(), needs, removedFaults(before, scenario));
        Folders.write(page, ReportPage.of(recorder.recording(), findings));
    }

    private static List<String> removedFaults(Scenario before, Scenario after) {
        if (before == null) {
            return List.of();
        }
        List<Integer> kept = after.faults().stream().map(Fault::id).toList();
        return before.faults().stream()
                .filter(fault -> !kept.contains(fault.id()))
                .map(ReportPage::describe)
                .toList();
    }
}
