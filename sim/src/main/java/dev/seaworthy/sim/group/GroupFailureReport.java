package dev.seaworthy.sim.group;

import dev.seaworthy.checker.History;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.group.scenario.GroupScenario;
import dev.seaworthy.sim.group.scenario.HostStep;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.shrink.UnrepeatableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains a failure: drops every step that it does not need, and shows the remaining ones and the end of the timeline.
 *
 * @param reduced a scenario that fails in the same way, and does not without any one of its steps
 * @param violation that of the reduced scenario
 * @param history the calls to the group that the violation concerns
 * @param text several lines
 */
public record GroupFailureReport(GroupScenario reduced, Violation violation, History history, String text) {
    private static final int LINES_MAX = 60;

    /** Empty if the scenario does not fail. Runs it a few times for each of its steps. */
    public static Optional<GroupFailureReport> of(GroupScenario scenario, Subject subject) {
        return violationOf(new GroupRun(scenario, subject))
                .map(violation -> explain(reduce(scenario, subject, violation.signature()), scenario, subject));
    }

    private static Optional<Violation> violationOf(GroupRun run) {
        return CrashViolation.orViolation(run::run);
    }

    private static GroupScenario reduce(GroupScenario scenario, Subject subject, FailureSignature failure) {
        GroupScenario small = scenario;
        for (int before = -1; before != small.steps().size(); ) {
            before = small.steps().size();
            for (int i = before - 1; i >= 0; i--) {
                List<HostStep> fewer = new ArrayList<>(small.steps());
                fewer.remove(i);
                GroupScenario candidate = small.withSteps(fewer);
                if (violationOf(new GroupRun(candidate, subject))
                        .filter(it -> it.isAs(failure))
                        .isPresent()) {
                    small = candidate;
                }
            }
        }
        return small;
    }

    private static GroupFailureReport explain(GroupScenario small, GroupScenario whole, Subject subject) {
        List<TraceLine> lines = new ArrayList<>();
        GroupRun run = new GroupRun(small, subject, lines::add);
        Violation violation = violationOf(run).orElseThrow(() -> new UnrepeatableException(small.seed()));
        long groupId = run.world().violatedGroupId();
        lines.removeIf(line ->
                groupId != GroupWorld.NO_GROUP && line.groupId() != GroupWorld.NO_GROUP && line.groupId() != groupId);
        StringBuilder text = new StringBuilder("On " + small.hosts() + " hosts, it takes "
                + small.steps().size() + " of the " + whole.steps().size() + " steps:\n");
        small.steps().forEach(step -> text.append("  ").append(step).append('\n'));
        text.append("\nThe end of that run").append(groupId == GroupWorld.NO_GROUP ? "" : ", without the other groups");
        text.append(":\n").append(TraceLine.HEADER);
        lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size())
                .forEach(line -> text.append('\n').append(line));
        return new GroupFailureReport(small, violation, run.violatedHistory(), text.toString());
    }
}
