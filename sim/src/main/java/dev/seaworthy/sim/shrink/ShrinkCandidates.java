package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.shrink.Variants.Simplification;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Derives the forms of a scenario that are one step simpler: the {@link Shrinker}'s candidates, for callers that have
 * their own search. Stateless.
 */
public final class ShrinkCandidates {
    private static final int HEAL_PARTS = 8;
    private static final long MILLI = 1_000_000;

    static final List<Simplification> CALMER = List.of(
            EnvironmentShrinker::machines,
            (scenario, variants) -> EnvironmentShrinker.network(variants),
            (scenario, variants) -> EnvironmentShrinker.disks(variants),
            EnvironmentShrinker::replicas,
            EnvironmentShrinker::limits,
            EnvironmentShrinker::store,
            EnvironmentShrinker::server);

    private static final List<Simplification> ROUNDER = List.of(ValueShrinker::faults, ValueShrinker::actions);

    /** Simplifications that require individually listed operations. */
    private static final List<Simplification> OF_OPERATIONS =
            List.of(EnvironmentShrinker::clients, ValueShrinker::operations);

    private ShrinkCandidates() {}

    /**
     * All simpler forms, from the largest reduction to the smallest, computed lazily: with an earlier heal; without a
     * half, a quarter, and so on of the faults, actions and listed operations; with fewer machines and less noise; with
     * rounder numbers. Each form has at most as many parts as the scenario, and repeated simplification always
     * terminates.
     */
    public static Stream<Scenario> of(Scenario scenario) {
        List<Supplier<List<Scenario>>> steps = new ArrayList<>();
        steps.add(() -> Variants.of(scenario, ShrinkCandidates::healEarlier));
        for (int chunk = RemovableParts.count(scenario); chunk >= 1; chunk /= 2) {
            int parts = chunk;
            steps.add(() -> without(scenario, parts));
        }
        CALMER.forEach(simplification -> steps.add(() -> Variants.of(scenario, simplification)));
        ROUNDER.forEach(simplification -> steps.add(() -> Variants.of(scenario, simplification)));
        if (scenario.operations() != null) {
            OF_OPERATIONS.forEach(simplification -> steps.add(() -> Variants.of(scenario, simplification)));
        }
        return steps.stream().flatMap(step -> step.get().stream());
    }

    /** The number of removable parts of a scenario: faults, actions and listed operations. */
    public static int parts(Scenario scenario) {
        return RemovableParts.count(scenario);
    }

    static void healEarlier(Scenario scenario, Variants variants) {
        for (int part = 1; part < HEAL_PARTS; part++) {
            long earlier = scenario.healNanos() / HEAL_PARTS * part / MILLI * MILLI;
            variants.add(draft -> RemovableParts.endAt(scenario, earlier, draft));
        }
    }

    private static List<Scenario> without(Scenario scenario, int chunk) {
        List<Scenario> forms = new ArrayList<>();
        for (int end = RemovableParts.count(scenario); end > 0; end -= chunk) {
            RemovableParts.without(scenario, Math.max(0, end - chunk), end).ifPresent(forms::add);
        }
        return forms;
    }
}
