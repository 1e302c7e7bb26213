package dev.seaworthy.zoo;

import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.campaign.RunWatchdog;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sweep.SweepStep;
import dev.seaworthy.sweep.Sweeps;

/** The recorded run that shows a bug: either a scenario or a step of a sweep. The other is null. */
public record Reproducer(Scenario scenario, SweepStep step, FailureSignature expect) {
    public static Reproducer of(Scenario scenario) {
        return new Reproducer(scenario, null, scenario.expect());
    }

    public long seed() {
        return step == null ? scenario.seed() : step.seed();
    }

    TimedRun runPatched(ZooPatch patch, PatchedRunner broken) throws ZooPatchException {
        return step == null
                ? TimedRun.of(patch, RunWatchdog.DEFAULT, () -> broken.run(scenario, null))
                : TimedRun.of(patch, RunWatchdog.DEFAULT, broken, step);
    }

    TimedRun runUnpatched(ZooPatch patch) throws ZooPatchException {
        return TimedRun.of(
                patch,
                RunWatchdog.DEFAULT,
                () -> step == null
                        ? CrashViolation.orViolation(new RaftSimulator(), scenario, null)
                        : Sweeps.run(step).violation());
    }
}
