package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How a failing run changes when one of its faults is left out. */
public enum FaultNecessity {
    /** The run no longer fails: the fault is needed. */
    NEEDED,
    /** The run fails differently. */
    CHANGES_THE_FAILURE,
    /** The run fails the same way: the fault is irrelevant. */
    NOT_NEEDED;

    /**
     * Determines the necessity of every fault of a scenario that fails with this violation, with one run for each
     * fault.
     */
    public static List<FaultNecessity> ofFaults(Runs runs, Scenario scenario, Violation violation) {
        List<FaultNecessity> all = new ArrayList<>();
        for (int i = 0; i < scenario.faults().size(); i++) {
            Scenario without = RemovableParts.without(scenario, i, i + 1).orElseThrow();
            Optional<FailureSignature> failure = runs.run(without, null).map(Violation::signature);
            all.add(
                    failure.isEmpty()
                            ? NEEDED
                            : failure.get().equals(violation.signature()) ? NOT_NEEDED : CHANGES_THE_FAILURE);
        }
        return all;
    }
}
