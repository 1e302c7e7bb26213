package dev.seaworthy.sim.testing;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.EndlessRunException;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import dev.seaworthy.sim.scratch.ScratchMachine;
import dev.seaworthy.sim.scratch.SecondJvm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Draws a sample of the workload on a scratch instance, repeats it in a {@link SecondJvm}, and truncates its commands.
 */
@OutsideTheWorld
final class ScratchChecks {

    private static final int CALLS_PER_CLIENT = 150;

    private final UserSubject subject;
    private final WorkloadSpec workload;
    private final ScratchMachine.Factory machines;
    private final Consumer<String> warnings;
    private final Consumer<List<String>> findings;
    private final List<InspectingWorkload.Sampled> sample = new ArrayList<>();
    private final List<List<String>> effects = new ArrayList<>();
    private final TreeMap<String, ScratchMachine.Input> commandsByFunction = new TreeMap<>();

    private interface Work<T> {
        T run(Runnable progress) throws Exception;
    }

    /** @param findings receives the warnings of an {@link InspectingWorkload} */
    ScratchChecks(
            UserSubject subject, ScratchMachine.Factory machines, Settings settings, Consumer<List<String>> findings) {
        this.findings = findings;
        this.subject = subject;
        this.machines = machines;
        warnings = settings.warnings();
        int calls = settings.callsPerClient() == 0
                ? CALLS_PER_CLIENT
                : Math.min(CALLS_PER_CLIENT, settings.callsPerClient());
        workload = new WorkloadSpec(settings.clients() == 1 ? 1 : 2, calls, 1, 0, 0, 0, 1, 1, 1);
    }

    /** See {@link SecondJvm#compare}. */
    Optional<Violation> run(long seed, List<String> origin, boolean hasFailedBefore) {
        Optional<Class<?>> type = orWarn(
                progress -> ScratchMachine.with(machines, machine -> drawSample(machine, seed, progress)),
                failure -> "the checks in a second JVM and of truncated commands did not run,"
                        + " because a sample of the workload has failed on one instance: "
                        + Stacks.describe(failure));
        List<ScratchMachine.Input> inputs =
                sample.stream().map(InspectingWorkload.Sampled::input).toList();
        Optional<String> difference = type.flatMap(found -> orWarn(
                progress -> new SecondJvm(found, inputs, effects, progress)
                        .compare(origin, hasFailedBefore)
                        .orElse(null),
                failure -> "the check in a second JVM did not run: " + failure.getMessage()));
        if (type.isPresent() && difference.isEmpty() && !hasFailedBefore) {
            truncateCommands();
            if (subject.workload() instanceof InspectingWorkload inspecting) {
                orWarn(
                                progress -> inspecting.warningsFrom(sample, origin, progress),
                                failure -> "the workload's own checks did not finish: " + Stacks.describe(failure),
                                warning -> findings.accept(List.of(warning)))
                        .ifPresent(findings);
            }
        }
        return difference.map(
                it -> new Violation(new Violated(SecondJvm.PROPERTY, "DIFFERS_BY_PROCESS", Sentence.of(it), null), 0));
    }

    private Class<?> drawSample(ScratchMachine machine, long seed, Runnable progress) throws Exception {
        List<Script> scripts = IntStream.rangeClosed(1, workload.clients())
                .mapToObj(client -> subject.script(client, workload, new KeyedRandom(seed)))
                .toList();
        machine.subscribe((topic, payload) -> scripts.forEach(it -> it.onEvent(topic, payload)));
        for (int number = 0;
                number < workload.operationsPerClient() + subject.closing().size();
                number++) {
            if (number == 2 * workload.operationsPerClient() / 3) {
                call(
                        machine,
                        new ScratchMachine.Input(ScratchMachine.Kind.TIMERS, new byte[0], 1, "the next timers"),
                        null);
            }
            for (Script script : scripts) {
                progress.run();
                ClientOperation operation = script.operation(number);
                ScratchMachine.Input input = new ScratchMachine.Input(
                        operation.isRead() ? ScratchMachine.Kind.QUERY : ScratchMachine.Kind.COMMAND,
                        operation.encode(),
                        operation.version(),
                        operation.describe());
                if (input.version() <= machine.version()) {
                    script.decodeAnswer(operation, call(machine, input, ((UserOperation) operation).call()));
                    commandsByFunction.computeIfAbsent(
                            operation.function(), first -> operation.isRead() ? null : input);
                }
            }
        }
        return machine.type();
    }

    private byte[] call(ScratchMachine machine, ScratchMachine.Input input, Call call) throws Exception {
        byte[] answer = machine.call(input);
        sample.add(new InspectingWorkload.Sampled(input, call));
        effects.add(machine.effects());
        return answer;
    }

    private void truncateCommands() {
        AtomicReference<String> tried = new AtomicReference<>("no command");
        orWarn(
                progress -> ScratchMachine.with(machines, machine -> {
                    for (ScratchMachine.Input whole : commandsByFunction.values()) {
                        int length = whole.bytes().length;
                        for (int kept : IntStream.of(0, 1, length / 2, length - 1)
                                .filter(it -> it >= 0 && it < length)
                                .toArray()) {
                            progress.run();
                            tried.set(
                                    kept == 0
                                            ? "an empty command"
                                            : "the first " + kept + " of the " + length + " bytes of '" + whole.words()
                                                    + "'");
                            machine.call(new ScratchMachine.Input(
                                    whole.kind(), Arrays.copyOf(whole.bytes(), kept), whole.version(), ""));
                        }
                    }
                    return machine;
                }),
                failure -> "apply fails for " + tried + ": " + Stacks.describe(failure)
                        + ". Such a command would halt every replica: answer it with an error instead");
    }

    private <T> Optional<T> orWarn(Work<T> work, Function<Throwable, String> warning) {
        return orWarn(work, warning, warnings);
    }

    private static <T> Optional<T> orWarn(
            Work<T> work, Function<Throwable, String> warning, Consumer<String> receiver) {
        try {
            return Optional.ofNullable(WatchedRun.of(progress -> {
                try {
                    return work.run(progress);
                } catch (Throwable failure) {
                    throw new CompletionException(failure);
                }
            }));
        } catch (CompletionException | EndlessRunException e) {
            receiver.accept(warning.apply(Objects.requireNonNullElse(e.getCause(), e)));
            return Optional.empty();
        }
    }
}
