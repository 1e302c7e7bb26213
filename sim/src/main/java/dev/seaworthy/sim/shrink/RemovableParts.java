package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The removable parts of a scenario as one list: its faults, then the operator's actions, then the client operations,
 * if they are listed individually, or the steps of hosts. Because every draw is keyed, removing one part leaves the
 * others unchanged.
 */
public final class RemovableParts {
    private RemovableParts() {}

    /** The parts of one kind, and their path in a scenario. */
    private record PartList(String path, List<?> parts) {}

    static int count(Scenario scenario) {
        return listsOf(scenario).stream().mapToInt(it -> it.parts().size()).sum();
    }

    /** The scenario without the parts from {@code from}, inclusive, to {@code to}, exclusive. */
    static Optional<Scenario> without(Scenario scenario, int from, int to) {
        return without(scenario, from, to, scenario.seed());
    }

    /** Like {@link #without(Scenario, int, int)}, but with another seed, so that everything is drawn anew. */
    static Optional<Scenario> without(Scenario scenario, int from, int to, long seed) {
        return Variants.changed(scenario, draft -> {
            draft.set("seed", seed);
            int begin = 0;
            for (PartList list : listsOf(scenario)) {
                draft.set(list.path(), without(list.parts(), from - begin, to - begin));
                begin += list.parts().size();
            }
        });
    }

    private static List<PartList> listsOf(Scenario scenario) {
        PartList last = scenario.hosts() == null
                ? new PartList("operations", scenario.operations())
                : new PartList("hosts.steps", scenario.hosts().steps());
        return Stream.of(new PartList("faults", scenario.faults()), new PartList("actions", scenario.actions()), last)
                .filter(it -> it.parts() != null)
                .toList();
    }

    private static <T> List<T> without(List<T> all, int from, int to) {
        int begin = Math.min(all.size(), Math.max(0, from));
        int end = Math.min(all.size(), Math.max(begin, to));
        List<T> rest = new ArrayList<>(all.subList(0, begin));
        rest.addAll(all.subList(end, all.size()));
        return rest;
    }

    /** Moves the heal time of a scenario's draft to {@code nanos}, and drops everything that was to begin later. */
    public static void endAt(Scenario scenario, long nanos, RecordDraft<Scenario> draft) {
        draft.set("healNanos", nanos);
        draft.set("faults", filter(scenario.faults(), it -> it.trigger() != null || it.atNanos() < nanos));
        draft.set("actions", filter(scenario.actions(), it -> it.trigger() != null || it.atNanos() < nanos));
        draft.set("operations", filter(scenario.operations(), it -> it.atNanos() < nanos));
        if (scenario.hosts() != null) {
            draft.set("hosts.steps", filter(scenario.hosts().steps(), it -> it.atNanos() < nanos));
        }
    }

    private static <T> List<T> filter(List<T> all, Predicate<T> isKept) {
        return all == null ? null : all.stream().filter(isKept).toList();
    }

    /** Removes a machine and everything that refers to it. The machines after it are renumbered. */
    static void removeNode(Scenario scenario, int node, RecordDraft<Scenario> draft) {
        draft.set("nodes", scenario.nodes() - 1);
        draft.set("voters", node <= scenario.voters() ? scenario.voters() - 1 : scenario.voters());
        draft.set("machines", without(scenario.machines(), node - 1, node));
        draft.set("faults", renumber(scenario.faults(), node, Fault::node, Fault::trigger));
        draft.set("actions", renumber(scenario.actions(), node, MembershipAction::node, MembershipAction::trigger));
    }

    private static <T extends Record> List<T> renumber(
            List<T> parts, int removed, ToLongFunction<T> nodeOf, Function<T, Trigger> triggerOf) {
        List<T> kept = new ArrayList<>();
        for (T part : parts) {
            long node = nodeOf.applyAsLong(part);
            long triggerNode =
                    triggerOf.apply(part) == null ? 0 : triggerOf.apply(part).node();
            if (node != removed && triggerNode != removed) {
                RecordDraft<T> draft = new RecordDraft<>(part).set("node", node > removed ? node - 1 : node);
                kept.add((triggerNode > removed ? draft.set("trigger.node", triggerNode - 1) : draft).build());
            }
        }
        return kept;
    }
}
