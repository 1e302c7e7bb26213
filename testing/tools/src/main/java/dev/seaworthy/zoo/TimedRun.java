package dev.seaworthy.zoo;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.EndlessRunException;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** What a run with a bug broke, if anything, and the processor time that it took. */
record TimedRun(Optional<Violation> violation, long cpuNanos) {
    /** Runs a scenario, which may never end because of the bug. That counts as a violation, too. */
    static TimedRun of(ZooPatch patch, RunWatchdog limit, Supplier<Optional<Violation>> broken)
            throws ZooPatchException {
        return of(patch, limit, broken, CrashViolation::of);
    }

    /** The same for a step of a sweep. */
    static TimedRun of(ZooPatch patch, RunWatchdog limit, PatchedRunner broken, SweepStep step)
            throws ZooPatchException {
        return of(patch, limit, () -> broken.run(step), endless -> Sweeps.violationOf(step, endless));
    }

    private static TimedRun of(
            ZooPatch patch,
            RunWatchdog limit,
            Supplier<Optional<Violation>> broken,
            Function<Throwable, Violation> ofEndless)
            throws ZooPatchException {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        try {
            return limit.run(() -> {
                long start = threads.getCurrentThreadCpuTime();
                Optional<Violation> violation = broken.get();
                return new TimedRun(violation, threads.getCurrentThreadCpuTime() - start);
            });
        } catch (LinkageError misfit) {
            throw new ZooPatchException(
                    patch.file() + " changes what other modules were compiled against: " + misfit, misfit);
        } catch (EndlessRunException endless) {
            return new TimedRun(Optional.of(ofEndless.apply(endless)), limit.nanosMax());
        } catch (InterruptedException ends) {
            Thread.currentThread().interrupt();
            return new TimedRun(Optional.empty(), 0);
        }
    }
}
