package dev.seaworthy.junit.typed;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.sim.application.ViolationException;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.scratch.SampleProcess;
import dev.seaworthy.sim.scratch.ScratchMachine;
import dev.seaworthy.sim.scratch.ScratchMachine.Input;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.InspectingWorkload.Sampled;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.Request;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.io.Serializable;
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
 * authors have expected only the arguments of their scripts.
 *
 * <p>The calls run in another JVM, so that they can neither change the objects of a test nor keep its processors or its
 * heap. That JVM ends at the first call that exceeds the {@link CallBudget}. An instance is for a single use there.
 */
final class ExtremeArguments {
    /** Each may cost seconds, and needs a new JVM. */
    private static final int OVERRUNS_MAX = 3;

    private static final int JVM_SECONDS_MAX = 600;

    private static final String NOT_TRIED = "extreme arguments were not tried, because another JVM cannot create the"
            + " same rules. Use @SimulationTest in a class without lifecycle methods, extensions or annotated fields,"
            + " or rules whose only constructor takes the transaction";

    /** A larger state takes too long to copy, so it is used only for a method's first call. */
    private static final int STATE_BYTES_MAX = 100_000;

    private static final int TIMER_ROUNDS_MAX = 5;
    private static final Input TIMERS = new Input(ScratchMachine.Kind.TIMERS, new byte[0], 1, "the next timers");

    private final Definition definition;
    private final Map<String, String> warnings = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Set<String> skipped;

    /** The method and the place whose value has exceeded the budget; null until one has. */
    private String overrun;

    /** What one JVM has found. */
    private record Report(Map<String, String> warnings, String overrun) implements Serializable {}

    private record Original(
            Invocation call, String caller, ScratchMachine.Kind kind, ScratchMachine.Checkpoint state) {}

    private record Variant(Invocation call, Input input) {}

    private ExtremeArguments(Definition definition, Set<String> skipped) {
        this.definition = definition;
        this.skipped = skipped;
    }

    /** Returns one warning for each method and kind of failure. */
    static List<String> tryOn(Definition definition, List<Sampled> calls, List<String> origin, Runnable progress)
            throws Exception {
        ServiceSample sample = ServiceSample.of(
                definition, origin, calls.stream().map(Sampled::input).toList(), progress);
        Set<Integer> chosen = choose(calls);
        Set<String> overruns = new HashSet<>();
        SampleProcess.Task<Report> task = loader -> {
            Definition same = sample.define(loader).orElse(null);
            return same == null
                    ? new Report(Map.of("", NOT_TRIED), null)
                    : new ExtremeArguments(same, overruns).varyAll(sample.inputs(), chosen);
        };
        Map<String, String> warnings = new LinkedHashMap<>();
        Report report;
        do {
            report = SampleProcess.call(
                    task, List.of(), JVM_SECONDS_MAX, definition.rulesClass().getClassLoader(), progress);
            report.warnings().forEach(warnings::putIfAbsent);
        } while (report.overrun() != null && overruns.add(report.overrun()) && overruns.size() < OVERRUNS_MAX);
        return List.copyOf(warnings.values());
    }

    private Report varyAll(List<Input> inputs, Set<Integer> chosen) throws Exception {
        Set<String> tried = new HashSet<>();
        return ScratchMachine.with(directory -> CheckedMachine.unchecked(definition), machine -> {
            for (int i = 0; i < inputs.size() && overrun == null; i++) {
                Input input = inputs.get(i);
                if (chosen.contains(i)) {
                    Invocation call = invocationOf(input);
                    ScratchMachine.Checkpoint state = machine.checkpoint();
                    if (tried.add(call.method().name()) || state.bytes() <= STATE_BYTES_MAX) {
                        vary(new Original(
                                call, AuthenticatedRequest.decode(input.bytes()).caller(), input.kind(), state));
                    }
                }
                if (overrun == null) {
                    machine.call(input);
                }
            }
            return new Report(warnings, overrun);
        });
    }

    private Invocation invocationOf(Input input) {
        ServiceMethod.Kind kind =
                input.kind() == ScratchMachine.Kind.QUERY ? ServiceMethod.Kind.QUERY : ServiceMethod.Kind.COMMAND;
        return Request.decode(
                        definition.contract(),
                        kind,
                        AuthenticatedRequest.decode(input.bytes()).bytes(),
                        definition.contract().version())
                .invocation();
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
            if (overrun != null || skipped.contains(method + " " + extremes.place())) {
                continue;
            }
            CallBudget budget = new CallBudget();
            if (!budget.run(() -> tryAll(original, extremes, budget))) {
                overrun = method + " " + extremes.place();
                // The step at which the budget ends depends on the machine, so the warning names the last.
                List<?> values = extremes.values();
                warnings.putIfAbsent(
                        method,
                        shorten(CallFormatter.format(original.call()) + " needs more than " + CallBudget.LIMITS + " if "
                                + extremes.place() + (values.size() == 1 ? " is " : " approaches ")
                                + CallFormatter.value(values.get(values.size() - 1))
                                + ": other calls would have to wait. Reject such a value with RejectedException"
                                + (values.size() == 1
                                        ? ""
                                        : ", or lower your limit, because a far smaller value may suffice")));
            }
        }
    }

    private Void tryAll(Original original, Extremes extremes, CallBudget budget) throws Exception {
        for (Object value : extremes.values()) {
            Variant variant = budget.measure(() -> variantOf(original, extremes, value));
            if (variant == null) {
                continue;
            }
            ScratchMachine machine = original.state().restoreInto(CheckedMachine.unchecked(definition));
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
            byte[] bytes = new AuthenticatedRequest(original.caller(), request.bytes()).encode();
            return new Variant(call, new Input(original.kind(), bytes, request.version(), ""));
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
}
