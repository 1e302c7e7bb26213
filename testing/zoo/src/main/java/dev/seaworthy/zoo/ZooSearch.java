package dev.seaworthy.zoo;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.EndlessRunException;
import dev.seaworthy.sim.campaign.GroupRunner;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.group.GroupSimulator;
import dev.seaworthy.sim.scenario.Scenario;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Runs the scenarios of seeds in a broken simulator until one of them shows that it is broken. A scenario that the good
 * simulator fails in as well shows nothing of the bug, and the hunt goes on.
 *
 * <p>For any number of threads, one hunt each.
 */
public final class ZooSearch {
    private static final int CONFIRMING_SEEDS = 50;

    private final LongFunction<Scenario> ofSeed;
    private final Runs good;
    private final long seedsMax;
    private final RunWatchdog limit;

    /** What a run broke, if anything, and the processor time it took. */
    private record Timed(Optional<Violation> violation, long cpuNanos) {}

    /** One seed, with and without the bug. A seed of the multi-group simulation has no scenario. */
    private record Trial(
            long seed, Scenario scenario, Supplier<Optional<Violation>> broken, Supplier<Optional<Violation>> good) {}

    /**
     * A hunt.
     *
     * @param ofSeed the scenario of the nth seed, from 1
     * @param good the simulator without the bug
     * @param seedsMax how many seeds to try
     */
    public ZooSearch(LongFunction<Scenario> ofSeed, Runs good, long seedsMax) {
        this(ofSeed, good, seedsMax, RunWatchdog.DEFAULT);
    }

    public ZooSearch(LongFunction<Scenario> ofSeed, Runs good, long seedsMax, RunWatchdog limit) {
        this.limit = limit;
        this.ofSeed = ofSeed;
        this.good = good;
        this.seedsMax = seedsMax;
    }

    /**
     * Hunts one bug.
     *
     * @param broken the simulator with the bug
     * @throws ZooPatchException if the broken modules do not fit those that were not compiled with them
     */
    public ZooResult hunt(ZooPatch patch, Runs broken) throws ZooPatchException {
        return search(patch, seedsMax, limit, nth -> {
            Scenario scenario = ofSeed.apply(nth);
            return new Trial(
                    scenario.seed(), scenario, () -> broken.run(scenario, null), () -> good.run(scenario, null));
        });
    }

    /** Hunts one bug in the multi-group simulation, whose seeds stand for themselves. Throws as the other hunts do. */
    public static ZooResult huntInGroups(PatchedBuild build, long firstSeed, long seedsMax) throws ZooPatchException {
        GroupRunner broken = new PatchedClassLoader(build.classes()).groupRunner();
        GroupRunner sound = new GroupSimulator();
        return search(build.patch(), seedsMax, RunWatchdog.DEFAULT, nth -> {
            long seed = firstSeed + nth - 1;
            return new Trial(
                    seed,
                    null,
                    () -> PatchedRunner.violationOf(broken.verdict(seed, null)),
                    () -> PatchedRunner.violationOf(sound.verdict(seed, null)));
        });
    }

    private static ZooResult search(ZooPatch patch, long seedsMax, RunWatchdog limit, LongFunction<Trial> trials)
            throws ZooPatchException {
        try {
            return tryEach(patch, seedsMax, limit, trials);
        } catch (LinkageError misfit) {
            throw new ZooPatchException(
                    patch.file() + " changes what other modules were compiled against: " + misfit, misfit);
        }
    }

    /**
     * Hunts one bug in a simulator that has run other bugs before. Its constants may stem from another patch or from
     * none, so a new simulator must confirm the result.
     *
     * @param fresh a simulator that has only ever had this bug
     */
    public ZooResult hunt(ZooPatch patch, Runs reused, Runs fresh) throws ZooPatchException {
        ZooResult result = hunt(patch, reused);
        if (result.isFound()) {
            boolean confirmed = run(limit, () -> fresh.run(result.scenario(), null))
                    .violation()
                    .isPresent();
            return confirmed ? result : hunt(patch, fresh);
        }
        // A wrong constant shows in the first seeds.
        ZooResult again = new ZooSearch(ofSeed, good, Math.min(seedsMax, CONFIRMING_SEEDS), limit).hunt(patch, fresh);
        return again.isFound() ? again : result;
    }

    private static ZooResult tryEach(ZooPatch patch, long seedsMax, RunWatchdog limit, LongFunction<Trial> trials) {
        long cpuNanos = 0;
        long spoilt = 0;
        long tried = 0;
        while (tried < seedsMax && !Thread.currentThread().isInterrupted()) {
            tried++;
            Trial trial = trials.apply(tried);
            Timed run = run(limit, trial.broken());
            cpuNanos += run.cpuNanos();
            if (run.violation().isEmpty()) {
                continue;
            }
            if (trial.good().get().isEmpty()) {
                return new ZooResult(
                        patch, trial.seed(), trial.scenario(), run.violation().get(), tried, cpuNanos, spoilt);
            }
            spoilt++;
        }
        return new ZooResult(patch, 0, null, null, tried, cpuNanos, spoilt);
    }

    /** Runs a scenario, which may never end because of the bug. That counts as a violation, too. */
    private static Timed run(RunWatchdog limit, Supplier<Optional<Violation>> broken) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        try {
            return limit.run(() -> {
                long start = threads.getCurrentThreadCpuTime();
                Optional<Violation> violation = broken.get();
                return new Timed(violation, threads.getCurrentThreadCpuTime() - start);
            });
        } catch (EndlessRunException endless) {
            return new Timed(Optional.of(CrashViolation.of(endless)), limit.nanosMax());
        } catch (InterruptedException ends) {
            Thread.currentThread().interrupt();
            return new Timed(Optional.empty(), 0);
        }
    }
}
