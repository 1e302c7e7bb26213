package dev.seaworthy.cli.check;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.LinearizabilityChecker;
import dev.seaworthy.checker.knossos.KnossosAlgorithm;
import dev.seaworthy.checker.knossos.KnossosSettings;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.Heap;
import dev.seaworthy.cli.common.PoolWorkers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * How histories are judged from their files. Stateless.
 *
 * @param commandContext whose clock and cores are used
 * @param isSerializability whether real time is disregarded
 * @param checker one of {@link CheckerChoice#names()}
 * @param visitedMax how many configurations a search may enter
 * @param memoryBytes how much memory deciding may take beside the history; empty: half of what that leaves of the heap
 * @param time how long one file may take, reading and explaining included; empty: no limit
 * @param classPath the location of Clojure and Knossos; empty to take it from the environment
 */
public record HistoryCheck(
        CommandContext commandContext,
        ModelChoice model,
        boolean isSerializability,
        String checker,
        long visitedMax,
        OptionalLong memoryBytes,
        Optional<Duration> time,
        String classPath) {
    private static final Duration KNOSSOS_TIME = Duration.ofMinutes(2);

    /** That of a built-in model, with nothing asked for but a limit in time. */
    public static HistoryCheck withDefaults(CommandContext commandContext, String model, Duration limit) {
        return new HistoryCheck(
                commandContext,
                ModelChoice.named(model),
                false,
                CheckerChoice.AUTO,
                Budget.GENEROUS.visitedMax(),
                OptionalLong.empty(),
                Optional.of(limit),
                "");
    }

    /**
     * The verdict, and why.
     *
     * @param found receives the verdict as soon as there is one: explaining it may take longer than finding it
     * @throws BadInputException where the file is no history, or not one of this model
     */
    public CheckReport of(Path file, Consumer<CheckReport> found) {
        Deadline deadline = Deadline.in(time, commandContext.nanoTime());
        CheckReport none;
        try (PoolWorkers workers = new PoolWorkers(commandContext.cores())) {
            CheckInput input = CheckInput.read(file, model, deadline);
            long memory = memoryBytes.orElseGet(() -> Heap.freeBytes() / 2);
            long start = commandContext.nanoTime().getAsLong();
            LinearizabilityChecker chosen = CheckerChoice.named(checker, workers, deadline, knossos(deadline));
            CheckResult result = chosen.check(input.history(), input.model(), budget(memory));
            if (isSerializability && !result.isLinearizable()) {
                result = chosen.check(input.history().withoutRealTime(), input.model(), budget(memory));
            }
            long millis =
                    TimeUnit.NANOSECONDS.toMillis(commandContext.nanoTime().getAsLong() - start);
            CheckReport verdict = CheckReport.of(input, result, isSerializability, millis);
            found.accept(verdict);
            return verdict.withStory(VerdictExplanation.of(verdict, memory, deadline));
        } catch (Deadline.ExceededException over) {
            none = CheckReport.tooMuch(file, over.getMessage());
        } catch (OutOfMemoryError tooLarge) {
            none = CheckReport.tooMuch(
                    file,
                    "the heap of " + Heap.maxMegabytes()
                            + " MB is too small for this history; SEAWORTHY_JAVA_OPTS=-Xmx8g provides more");
        } catch (BadInputException bad) {
            throw bad;
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
            if (model.own().isEmpty()) {
                throw thrown;
            }
            throw ModelLoader.failureOf(model.own().get(), thrown);
        }
        found.accept(none);
        return none;
    }

    /** Each of the workers is busy with a partition of its own, and they share the memory. */
    private Budget budget(long memory) {
        return new Budget(visitedMax, Budget.GENEROUS.rememberedMax(), memory / commandContext.cores());
    }

    private KnossosSettings knossos(Deadline deadline) {
        return KnossosSettings.of(KnossosAlgorithm.COMPETITION)
                .withClassPath(classPath)
                .withTimeMaxMillis(deadline.leftMillis(KNOSSOS_TIME));
    }
}
