package dev.seaworthy.cli.check;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.IsolationChecker;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.IsolationResult;
import dev.seaworthy.checker.LinearizabilityChecker;
import dev.seaworthy.checker.Workers;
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
 * @param checker one of {@link CheckerChoice#names()}
 * @param visitedMax how many configurations a search may enter
 * @param memoryBytes how much memory deciding may take beside the history; empty: half of what that leaves of the heap
 * @param time how long one file may take, reading and explaining included; empty: no limit
 * @param classPath the location of Clojure and Knossos; empty to take it from the environment
 */
public record HistoryCheck(
        CommandContext commandContext,
        ModelChoice model,
        CheckRules rules,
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
                CheckRules.DEFAULT,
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
            CheckGrounds grounds = CheckGrounds.of(input);
            Judgment judgment = judge(input, workers, deadline, memory).under(rules, grounds);
            long millis =
                    TimeUnit.NANOSECONDS.toMillis(commandContext.nanoTime().getAsLong() - start);
            CheckReport verdict =
                    new CheckReport(file, Optional.of(grounds), judgment, VerdictExplanation.NONE, millis);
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

    private Judgment judge(CheckInput input, Workers workers, Deadline deadline, long memory) {
        Budget budget = budget(memory);
        boolean hasTransactions = IsolationChecker.supports(input.model());
        boolean checksAllLevels = hasTransactions && checker.equals(CheckerChoice.AUTO);
        IsolationLevel level = rules.levelFor(input, checksAllLevels);
        if (checksAllLevels) {
            // Only the strict level is decided partition by partition.
            Budget own = level == IsolationLevel.STRICT_SERIALIZABLE ? budget : budget.withMemoryMaxBytes(memory);
            IsolationResult found =
                    new IsolationChecker(workers, deadline).check(input.history(), input.model(), level, own);
            return new Judgment(found.checkResult(), level, Optional.of(found), Optional.empty());
        } else if (level != IsolationLevel.STRICT_SERIALIZABLE && level != IsolationLevel.SERIALIZABLE) {
            throw new BadInputException(input.file() + ": " + level.word() + " can be checked only "
                    + (hasTransactions
                            ? "without --checker"
                            : "for list-append and rw-register, not for a "
                                    + input.model().name()));
        }
        LinearizabilityChecker chosen = CheckerChoice.named(checker, workers, deadline, knossos(deadline));
        CheckResult result = chosen.check(input.history(), input.model(), budget);
        if (level == IsolationLevel.SERIALIZABLE && !result.isLinearizable()) {
            result = chosen.check(input.history().withoutRealTime(), input.model(), budget);
        }
        return new Judgment(result, level, Optional.empty(), Optional.empty());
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
