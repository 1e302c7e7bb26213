package dev.seaworthy.sim.group;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.GroupRunner;
import dev.seaworthy.sim.campaign.ScenarioVerdict;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.group.scenario.GroupScenario;
import java.util.function.Consumer;

/** Runs the multi-group scenarios of seeds, with the key-value store as every group's state machine. Thread safe. */
public final class GroupSimulator implements GroupRunner {
    private final Subject subject = new StoreSubject();

    /** Creates a simulator. */
    public GroupSimulator() {}

    /** Runs a seed. Exceptions of the code under test pass through. */
    public RunResult run(long seed) {
        return new GroupRun(scenario(seed), subject).run();
    }

    private static GroupScenario scenario(long seed) {
        return GroupScenario.of(seed, GroupScenario.GROUPS_MAX);
    }

    @Override
    public ScenarioVerdict verdict(long seed, Consumer<String> timeline) {
        if (timeline != null) {
            timeline.accept(TraceLine.HEADER);
        }
        GroupRun run = new GroupRun(
                scenario(seed), subject, timeline == null ? null : line -> timeline.accept(line.toString()));
        return CrashViolation.orViolation(run::run)
                .map(violation -> new ScenarioVerdict(violation.violated(), violation.atNanos()))
                .orElse(ScenarioVerdict.CLEAN);
    }

    @Override
    public String explain(long seed) {
        return GroupFailureReport.of(scenario(seed), subject)
                .map(GroupFailureReport::text)
                .orElse("");
    }
}
