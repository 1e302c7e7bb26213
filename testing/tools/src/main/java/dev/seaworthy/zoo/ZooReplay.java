package dev.seaworthy.zoo;

import dev.seaworthy.sim.Violation;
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
public record ZooReplay(ZooPatch patch, Reproducer reproducer, Violation patched, Violation unpatched, long cpuNanos) {
    /**
     * Replays a reproducer.
     *
     * @param simulator one with the bug. It may have run other bugs and kept their constants, so an unexpected result
     *     is checked in a new simulator.
     * @throws ZooPatchException if the patched modules do not fit those that were not compiled with them
     */
    public static ZooReplay of(PatchedBuild build, Reproducer reproducer, PatchedRunner simulator)
            throws ZooPatchException {
        ZooPatch patch = build.patch();
        TimedRun run = reproducer.runPatched(patch, simulator);
        if (run.violation()
                .filter(violation -> violation.isAs(reproducer.expect()))
                .isEmpty()) {
            run = reproducer.runPatched(patch, new PatchedRunner(build));
        }
        TimedRun unpatched = reproducer.runUnpatched(patch);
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
