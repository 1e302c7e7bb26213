package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.scenario.ClientStep;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The removable parts of a scenario as one list: its faults, then the operator's actions, then the client operations,
 * if they are listed individually, or the steps of hosts. Because every draw is keyed, removing one part leaves the
 * others unchanged.
 */
final class RemovableParts {
    private RemovableParts() {}

    static int count(Scenario scenario) {
        return scenario.faults().size()
                + scenario.actions().size()
                + (scenario.hosts() == null
                                ? operations(scenario)
                                : scenario.hosts().steps())
                        .size();
    }

    /** The scenario without the parts from {@code from}, inclusive, to {@code to}, exclusive. */
    static Optional<Scenario> without(Scenario scenario, int from, int to) {
        return without(scenario, from, to, scenario.seed());
    }

    /** Like {@link #without(Scenario, int, int)}, but with another seed, so that everything is drawn anew. */
    static Optional<Scenario> without(Scenario scenario, int from, int to, long seed) {
        ScenarioDraft draft = new ScenarioDraft(scenario);
        draft.seed = seed;
        int begin = 0;
        List<Fault> faults = scenario.faults();
        draft.faults = without(faults, from - begin, to - begin);
        begin += faults.size();
        List<MembershipAction> actions = scenario.actions();
        draft.actions = without(actions, from - begin, to - begin);
        begin += actions.size();
        if (scenario.hosts() != null) {
            draft.hosts = scenario.hosts().withSteps(without(scenario.hosts().steps(), from - begin, to - begin));
        } else if (scenario.operations() != null) {
            draft.operations = without(scenario.operations(), from - begin, to - begin);
        }
        return draft.build();
    }

    private static List<ClientStep> operations(Scenario scenario) {
        return scenario.operations() == null ? List.of() : scenario.operations();
    }

    private static <T> List<T> without(List<T> all, int from, int to) {
        int begin = Math.min(all.size(), Math.max(0, from));
        int end = Math.min(all.size(), Math.max(begin, to));
        List<T> rest = new ArrayList<>(all.subList(0, begin));
        rest.addAll(all.subList(end, all.size()));
        return rest;
    }
}
