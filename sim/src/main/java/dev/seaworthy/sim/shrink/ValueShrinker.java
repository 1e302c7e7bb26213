package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.scenario.ClientStep;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.Manner;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Simplifies the remaining parts of a scenario: shorter faults, earlier occurrences of triggers, round times. */
final class ValueShrinker {
    private static final long MILLI = 1_000_000;
    private static final int DIGITS_MAX = 3;
    private static final long SHORT_MAX_NANOS = 1_000 * MILLI;

    private ValueShrinker() {}

    static void faults(Scenario scenario, Variants variants) {
        for (int i = 0; i < scenario.faults().size(); i++) {
            Fault fault = scenario.faults().get(i);
            for (long nanos : shorter(fault.forNanos())) {
                variants.replace("faults", scenario.faults(), i, with(fault, "forNanos", nanos));
            }
            for (Fault retimed : retimed(fault, fault.atNanos(), fault.trigger())) {
                variants.replace("faults", scenario.faults(), i, retimed);
            }
        }
    }

    static void actions(Scenario scenario, Variants variants) {
        for (int i = 0; i < scenario.actions().size(); i++) {
            MembershipAction action = scenario.actions().get(i);
            variants.replace("actions", scenario.actions(), i, with(action, "manner", Manner.PATIENT));
            variants.replace("actions", scenario.actions(), i, with(action, "count", 1));
            for (MembershipAction retimed : retimed(action, action.atNanos(), action.trigger())) {
                variants.replace("actions", scenario.actions(), i, retimed);
            }
        }
    }

    /** Requires individually listed operations. */
    static void operations(Scenario scenario, Variants variants) {
        List<ClientStep> steps = scenario.operations();
        for (int digits = 1; digits <= DIGITS_MAX; digits++) {
            int kept = digits;
            List<ClientStep> rounded = new ArrayList<>(steps);
            rounded.replaceAll(step -> with(step, "atNanos", rounded(step.atNanos(), kept)));
            variants.set("operations", rounded);
        }
        for (int i = 0; i < steps.size(); i++) {
            for (ClientStep retimed : retimed(steps.get(i), steps.get(i).atNanos(), null)) {
                variants.replace("operations", steps, i, retimed);
            }
        }
    }

    /** A fault, action or operation at rounder times, or with simpler triggers if it has one. */
    private static <T extends Record> List<T> retimed(T part, long atNanos, Trigger trigger) {
        if (trigger == null) {
            return rounder(atNanos).stream()
                    .map(it -> with(part, "atNanos", it))
                    .toList();
        }
        T untimed = with(part, "atNanos", 0);
        List<T> simpler = new ArrayList<>(List.of(untimed));
        if (trigger.delayNanos() > 0) {
            simpler.add(with(untimed, "trigger.delayNanos", 0));
        }
        IntStream.range(1, trigger.nth()).forEach(nth -> simpler.add(with(untimed, "trigger.nth", nth)));
        rounder(trigger.delayNanos()).forEach(nanos -> simpler.add(with(untimed, "trigger.delayNanos", nanos)));
        return List.copyOf(simpler);
    }

    private static <T extends Record> T with(T part, String path, Object value) {
        return new RecordDraft<>(part).set(path, value).build();
    }

    private static List<Long> shorter(long nanos) {
        List<Long> shorter = new ArrayList<>();
        for (long some = MILLI; some <= SHORT_MAX_NANOS && some < nanos; some *= 10) {
            shorter.add(some);
        }
        shorter.addAll(rounder(nanos));
        return shorter;
    }

    /** The number rounded down to fewer significant digits, the fewest first. */
    private static List<Long> rounder(long number) {
        List<Long> rounder = new ArrayList<>();
        for (int digits = 1; digits <= DIGITS_MAX; digits++) {
            long rounded = rounded(number, digits);
            if (rounded == number) {
                break;
            }
            rounder.add(rounded);
        }
        return rounder;
    }

    /** The number rounded down to {@code digits} significant digits. */
    private static long rounded(long number, int digits) {
        long unit = 1;
        long bound = 1;
        for (int i = 0; i < digits; i++) {
            bound *= 10;
        }
        while (number / unit >= bound) {
            unit *= 10;
        }
        return number / unit * unit;
    }
}
