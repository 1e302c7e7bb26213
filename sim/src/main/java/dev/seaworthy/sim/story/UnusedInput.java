package dev.seaworthy.sim.story;

import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.scenario.ActionKind;
import dev.seaworthy.sim.scenario.ApplicationScenarios;
import dev.seaworthy.sim.scenario.ClientStep;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the parts of a scenario that have no effect on its run. Not thread safe. */
public final class UnusedInput implements RunSink {
    private final Scenario scenario;
    private final Set<Integer> begun = new TreeSet<>();
    private boolean isHealed;

    public UnusedInput(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void event(long atNanos, RunEvent event) {
        if (event instanceof FaultEvent.Begun it) {
            begun.add(it.fault().id());
        }
        isHealed |= event instanceof FaultEvent.Healed;
    }

    /** Includes the faults that have not struck if a run has passed its events to this, up to the heal. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        for (Fault fault : scenario.faults()) {
            String name = "fault " + fault.id();
            timing(name, fault.atNanos(), fault.trigger())
                    .or(() -> Optional.of(name + " did not strike: "
                                    + (fault.trigger() == null ? "" : "its trigger did not fire before the heal, or ")
                                    + "the cluster need not tolerate it at that moment")
                            .filter(any -> isHealed && !begun.contains(fault.id())))
                    .ifPresent(warnings::add);
        }
        for (MembershipAction action : scenario.actions()) {
            timing("action " + action.id(), action.atNanos(), action.trigger()).ifPresent(warnings::add);
            if (!action.kind().isDirect()
                    && action.kind() != ActionKind.ROLLING_RESTART
                    && scenario.effectiveServer() == null) {
                warnings.add("action " + action.id() + " is ignored, because " + action.kind() + " needs a server");
            }
        }
        if (scenario.hosts() != null) {
            scenario.hosts()
                    .steps()
                    .forEach(it ->
                            timing("the step '" + it + "'", it.atNanos(), null).ifPresent(warnings::add));
            if (scenario.workload().operationsPerClient() > 1 || scenario.operations() != null) {
                warnings.add("workload and operations are ignored with hosts: add steps of the kind CALLS");
            }
        } else if (scenario.operations() != null
                // A test saves both if its shrinking ends early.
                && !scenario.profile().startsWith(ApplicationScenarios.OF_USER)
                && scenario.workload().operationsPerClient()
                        > 1
                                + scenario.operations().stream()
                                        .mapToLong(ClientStep::operation)
                                        .max()
                                        .orElse(0)) {
            warnings.add("operationsPerClient adds no calls, because only the listed operations run: remove that list");
        }
        return warnings;
    }

    private Optional<String> timing(String name, long atNanos, Trigger trigger) {
        if (trigger != null) {
            return Optional.of(name + " has a trigger, so its atNanos is ignored")
                    .filter(any -> atNanos > 0);
        }
        return Optional.of(name + " is ignored, because it comes at " + atNanos / 1_000_000 + " ms, after the heal at "
                        + scenario.healNanos() / 1_000_000 + " ms: raise healNanos")
                .filter(any -> atNanos > scenario.healNanos());
    }
}
