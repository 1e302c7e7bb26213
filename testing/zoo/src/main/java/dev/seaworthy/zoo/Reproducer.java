package dev.seaworthy.zoo;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.group.GroupSimulator;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.Optional;

/** The input of a run that fails with one bug of the zoo, and passes without it. Immutable. */
public sealed interface Reproducer {
    /** The seed of the run's random choices. */
    long seed();

    /** How the run fails with the bug. */
    FailureSignature expect();

    /** Runs it with a bug, and returns the property that it broke, if any. */
    Optional<Violation> runOn(PatchedRunner patched);

    /** Runs it without a bug. */
    Optional<Violation> runUnpatched();

    /** A scenario of one group, which states its expected failure. */
    record OfScenario(Scenario scenario) implements Reproducer {
        @Override
        public long seed() {
            return scenario.seed();
        }

        @Override
        public FailureSignature expect() {
            return scenario.expect();
        }

        @Override
        public Optional<Violation> runOn(PatchedRunner patched) {
            return patched.run(scenario, null);
        }

        @Override
        public Optional<Violation> runUnpatched() {
            return CrashViolation.orViolation(new RaftSimulator(), scenario, null);
        }
    }

    /** A seed of the multi-group simulation, which has no scenario files. */
    record OfGroupSeed(long seed, FailureSignature expect) implements Reproducer {
        @Override
        public Optional<Violation> runOn(PatchedRunner patched) {
            return patched.runGroups(seed);
        }

        @Override
        public Optional<Violation> runUnpatched() {
            return PatchedRunner.violationOf(new GroupSimulator().verdict(seed, null));
        }
    }
}
