package dev.seaworthy.zoo;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.Optional;

/**
 * The result of running the reproducer of a bug with the patch and without it.
 *
 * @param patch the bug
 * @param reproducer what was run
 * @param patched the violation with the patch; null if there was none
 * @param unpatched the violation without the patch; null if there was none
 * @param cpuNanos CPU time of the run with the patch
 */
public record ZooReplay(ZooPatch patch, Scenario reproducer, Violation patched, Violation unpatched, long cpuNanos) {
    /**
     * Replays a reproducer.
     *
     * @param simulator one with the bug. It may have run other bugs and kept their constants, so an unexpected result
     *     is checked in a new simulator.
     * @throws ZooPatchException if the patched modules do not fit those that were not compiled with them
     */
    public static ZooReplay of(PatchedBuild build, Scenario reproducer, PatchedRunner simulator)
            throws ZooPatchException {
        ZooPatch patch = build.patch();
        TimedRun run = TimedRun.of(patch, RunWatchdog.DEFAULT, () -> simulator.run(reproducer, null));
        if (run.violation()
                .filter(violation -> violation.isAs(reproducer.expect()))
                .isEmpty()) {
            run = TimedRun.of(patch, RunWatchdog.DEFAULT, () -> new PatchedRunner(build).run(reproducer, null));
        }
        TimedRun unpatched = TimedRun.of(
                patch, RunWatchdog.DEFAULT, () -> CrashViolation.orViolation(new RaftSimulator(), reproducer, null));
        return new ZooReplay(
                patch,
                reproducer,
                run.violation().orElse(null),
                unpatched.violation().orElse(null),
                run.cpuNanos());
    }

    /** Whether the run fails as expected with the patch, and passes without it. */
    public boolean isReproduced() {
        return problem().isEmpty();
    }

    /** Why the reproducer does not show the bug; empty if it does. */
    public Optional<String> problem() {
        if (unpatched != null) {
            return Optional.of("violates " + unpatched.signature() + " without the patch");
        }
        if (patched == null) {
            return Optional.of("passes with the patch; expected " + reproducer.expect());
        }
        return patched.isAs(reproducer.expect())
                ? Optional.empty()
                : Optional.of("violates " + patched.signature() + "; expected " + reproducer.expect());
    }
}
