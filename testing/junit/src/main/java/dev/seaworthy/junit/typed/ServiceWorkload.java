package dev.seaworthy.junit.typed;

import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.InspectingWorkload;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.sim.testing.Workload;
import dev.seaworthy.typed.runtime.Definition;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The scripts of a service, with the checks that surround their runs. Thread safe.
 *
 * @param code the warnings of the code check, if that runs
 */
record ServiceWorkload(
        Workload scripts,
        Definition definition,
        List<CodeCheck.Warning> code,
        Findings findings,
        Checks checks,
        BooleanSupplier isWithoutSuccess)
        implements InspectingWorkload {
    @Override
    public Call next(Turn turn) {
        return scripts.next(turn);
    }

    @Override
    public boolean lacksSuccess() {
        return isWithoutSuccess.getAsBoolean();
    }

    @Override
    public boolean isStrict() {
        return checks.isStrict();
    }

    @Override
    public List<String> warningsBeforeSeeds() {
        return code.stream().map(CodeCheck.Warning::message).toList();
    }

    @Override
    public List<String> warningsAfterSeeds() {
        return findings.toList();
    }

    @Override
    public List<String> warningsFrom(List<Sampled> sample, List<String> origin, Runnable progress) throws Exception {
        // With an empty name, rules with side effects could delete other files than those of the test.
        if (!checks.readsCode()) {
            return List.of();
        }
        return code.stream().anyMatch(it -> it.hazard() == Hazard.SIDE_EFFECT)
                ? List.of("extreme arguments were not tried, because the rules have side effects")
                : ExtremeArguments.tryOn(definition, sample, origin, progress);
    }
}
