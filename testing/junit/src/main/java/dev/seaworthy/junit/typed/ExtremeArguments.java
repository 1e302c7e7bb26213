package dev.seaworthy.junit.typed;

import dev.seaworthy.sim.application.ViolationException;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.scratch.ScratchMachine;
import dev.seaworthy.sim.scratch.ScratchMachine.Input;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.InspectingWorkload.Sampled;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Repeats calls of the scripts with {@link Extremes}, each on a copy of the state that the original call had, and
 * reports undeclared exceptions and excessive work. Invariants and the specification do not apply, because their
 * authors have expected only the arguments of their scripts. For a single use.
 */
final class ExtremeArguments {
    /** Each may cost seconds, and leave a thread behind. */
    private static final int OVERRUNS_MAX = 3;

    /** A larger state takes too long to copy, so it is used only for a method's first call. */
    private static final int STATE_BYTES_MAX = 100_000;

    private static final int TIMER_ROUNDS_MAX = 5;
    private static final Input TIMERS = new Input(ScratchMachine.Kind.TIMERS, new byte[0], 1, "the next timers");

    private final Definition definition;
    private final Runnable progress;
    private final Map<String, String> warnings = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Set<String> overruns = new HashSet<>();

    private record Original(Invocation call, ScratchMachine.Kind kind, ScratchMachine.Checkpoint state) {}

    private record Variant(Invocation call, Input input) {}

    ExtremeArguments(Definition definition, Runnable progress) {
        this.definition = definition;
        this.progress = progress;
    }

    /** Returns one warning for each method and kind of failure. */
    List<String> tryOn(List<Sampled> sample) throws Exception {
        Set<Integer> chosen = choose(sample);
        Set<String> tried = new HashSet<>();
        return ScratchMachine.with(directory -> newMachine(), machine -> {
            for (int i = 0; i < sample.size(); i++) {
                Input input = sample.get(i).input();
                if (chosen.contains(i)) {
                    Invocation call =
                            ScriptedWorkload.invocationOf(sample.get(i).call());
                    ScratchMachine.Checkpoint state = machine.checkpoint();
                    if (tried.add(call.method().name()) || state.bytes() <= STATE_BYTES_MAX) {
                        vary(new Original(call, input.kind(), state));
                    }
                }
                progress.run();
                machine.call(input);
            }
            return List.copyOf(warnings.values());
        });
    }

    /** The first, middle and last call of each method. Calls that have succeeded reach more code. */
    private static Set<Integer> choose(List<Sampled> sample) {
        Map<String, List<Integer>> all = new HashMap<>();
        Map<String, List<Integer>> succeeded = new HashMap<>();
        for (int i = 0; i < sample.size(); i++) {
            Call call = sample.get(i).call();
            if (call != null && ScriptedWorkload.invocationOf(call) != null) {
                (ScriptedWorkload.hasSucceeded(call) ? succeeded : all)
                        .computeIfAbsent(
                                ScriptedWorkload.invocationOf(call).method().name(), it -> new ArrayList<>())
                        .add(i);
            }
        }
        all.putAll(succeeded);
        Set<Integer> chosen = new HashSet<>();
        all.values().forEach(it -> chosen.addAll(List.of(it.get(0), it.get(it.size() / 2), it.get(it.size() - 1))));
        return chosen;
    }

    private void vary(Original original) throws Exception {
        String method = original.call().method().name();
        for (Extremes extremes :
                Extremes.ofArguments(original.call().arguments()).toList()) {
            if (overruns.size() == OVERRUNS_MAX || overruns.contains(method + " " + extremes.place())) {
                continue;
            }
            CallBudget budget = new CallBudget();
            if (!budget.run(() -> tryAll(original, extremes, budget))) {
                overruns.add(method + " " + extremes.place());
                // The step at which the budget ends depends on the machine, so the warning names the last.
                List<?> values = extremes.values();
                warnings.putIfAbsent(
                        method,
                        shorten(CallFormatter.format(original.call()) + " needs more than " + CallBudget.LIMITS + " if "
                                + extremes.place() + (values.size() == 1 ? " is " : " approaches ")
                                + CallFormatter.value(values.get(values.size() - 1))
                                + ": other calls would have to wait. Reject such a value with RejectedException"));
            }
        }
    }

    private Void tryAll(Original original, Extremes extremes, CallBudget budget) throws Exception {
        for (Object value : extremes.values()) {
            progress.run();
            Variant variant = budget.measure(() -> variantOf(original, extremes, value));
            if (variant == null) {
                continue;
            }
            ScratchMachine machine = original.state().restoreInto(newMachine());
            Map<String, Long> earlier = machine.timers();
            Throwable failure = budget.measure(() -> failureOf(() -> machine.call(variant.input())));
            if (failure != null) {
                warn(variant, extremes, failure, false);
                continue;
            }
            Set<Map.Entry<String, Long>> scheduled =
                    new HashSet<>(machine.timers().entrySet());
            scheduled.removeAll(earlier.entrySet());
            for (int round = 0; round < TIMER_ROUNDS_MAX && failure == null && !scheduled.isEmpty(); round++) {
                failure = budget.measure(() -> failureOf(() -> machine.call(TIMERS)));
                scheduled.retainAll(machine.timers().entrySet());
            }
            if (failure != null) {
                warn(variant, extremes, failure, true);
            }
        }
        return null;
    }

    /** Null if no client can send the call. */
    private Variant variantOf(Original original, Extremes extremes, Object value) {
        try {
            List<Object> arguments = new ArrayList<>((List<?>) extremes.insert().apply(value));
            Invocation call = new Invocation(original.call().method(), arguments);
            Request.Encoded request = new Request(call).encode(definition.contract());
            return new Variant(call, new Input(original.kind(), request.bytes(), request.version(), ""));
        } catch (RuntimeException | AssertionError | StackOverflowError refusedByConstructorOrLimit) {
            return null;
        }
    }

    private static Throwable failureOf(Callable<?> call) {
        try {
            call.call();
            return null;
        } catch (OutOfMemoryError beyondTheBudget) {
            throw beyondTheBudget;
        } catch (Exception | Error e) {
            return e;
        }
    }

    private void warn(Variant variant, Extremes extremes, Throwable failure, boolean isOfTimer) {
        String call = CallFormatter.format(variant.call());
        boolean isExplained = failure instanceof ViolationException && failure.getCause() != null;
        String story = isExplained
                ? failure.getMessage()
                : (isOfTimer ? "" : call + " ") + "threw " + Stacks.describe(failure);
        warnings.putIfAbsent(
                variant.call().method().name() + " " + (isExplained ? failure.getCause() : failure).getClass(),
                shorten("with an extreme value for " + extremes.place() + ", "
                        + (isOfTimer ? call + " was accepted, and then the timer " : "") + story));
    }

    private static String shorten(String warning) {
        return warning.replaceAll("([x0])\\1{200,}+…?", "$1$1$1…");
    }

    private CheckedMachine newMachine() {
        return new CheckedMachine(definition, null, false, false);
    }
}
