package dev.seaworthy.zoo.mutation;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tries to kill the mutants of a build with one suite after another. Every test first runs without a mutant, which
 * shows the mutants that it reaches. Each mutant then meets only those tests, the shortest first. A failure counts if
 * the test passes again without the mutant. Not thread safe.
 */
public final class MutantRunner {
    /** How long a test may take in addition to {@link #SLOWDOWN_MAX} times its time without a mutant. */
    public static final Duration EXTRA_TIMEOUT = Duration.ofMinutes(1);

    private static final int SLOWDOWN_MAX = 5;
    private static final long FIRST_RUN_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /** A test that passes without mutants. */
    private record PassingTest(String test, BitSet reached, long nanos) {}

    private interface Task<T> {
        void run(SuiteProcess process, T subject) throws IOException;
    }

    private final MutantBuild build;
    private final int jobs;
    private final Duration extraTimeout;
    private final Consumer<String> progress;
    private final Map<Mutant, String> kills = new ConcurrentHashMap<>();
    private final Set<Mutant> reached = ConcurrentHashMap.newKeySet();

    /** @param progress receives a line for each mutant and for each unusable test, on any thread */
    public MutantRunner(MutantBuild build, int jobs, Duration extraTimeout, Consumer<String> progress) {
        this.build = build;
        this.jobs = jobs;
        this.extraTimeout = extraTimeout;
        this.progress = progress;
    }

    /** Runs a suite against those of the wanted mutants that are still alive. */
    public void run(Suite suite, Predicate<Mutant> wanted) throws IOException, InterruptedException {
        List<Mutant> alive = build.mutants().stream()
                .filter(wanted)
                .filter(mutant -> !kills.containsKey(mutant))
                .toList();
        List<SuiteProcess> processes = new ArrayList<>();
        try {
            while (processes.size() < Math.min(jobs, alive.size())) {
                processes.add(new SuiteProcess(build, suite));
            }
            List<PassingTest> tests = Collections.synchronizedList(new ArrayList<>());
            share(
                    processes,
                    suite.tests(),
                    (process, test) -> survey(process, test).ifPresent(tests::add));
            tests.sort(Comparator.comparingLong(PassingTest::nanos));
            share(processes, alive, (process, mutant) -> testMutant(process, mutant, tests));
        } finally {
            processes.forEach(SuiteProcess::close);
        }
    }

    /** What has become of the mutants so far. */
    public MutationScore score(Set<String> equivalents) {
        return new MutationScore(build.mutants(), Map.copyOf(kills), Set.copyOf(reached), equivalents);
    }

    private Optional<PassingTest> survey(SuiteProcess process, String test) throws IOException {
        long start = System.nanoTime();
        Optional<String> failure = process.run(test, MutantSwitch.NONE, FIRST_RUN_NANOS_MAX);
        failure.ifPresent(how -> progress.accept("left out, as it fails without a mutant: " + how));
        return failure.isPresent()
                ? Optional.empty()
                : Optional.of(new PassingTest(test, process.reached(), System.nanoTime() - start));
    }

    private void testMutant(SuiteProcess process, Mutant mutant, List<PassingTest> tests) throws IOException {
        int number = build.mutants().indexOf(mutant);
        for (PassingTest test : tests) {
            if (test.reached().get(number) && !kills.containsKey(mutant)) {
                reached.add(mutant);
                kill(process, number, test).ifPresent(how -> kills.put(mutant, how));
            }
        }
        progress.accept((number + 1) + "/" + build.mutants().size() + " " + mutant.name() + "  "
                + kills.getOrDefault(mutant, "lives"));
    }

    private Optional<String> kill(SuiteProcess process, int mutant, PassingTest test) throws IOException {
        long nanosMax = extraTimeout.toNanos() + SLOWDOWN_MAX * test.nanos();
        Optional<String> failure = process.run(test.test(), mutant, nanosMax);
        if (failure.isEmpty() || passes(process, test)) {
            return failure;
        }
        // This mutant or an earlier one has left something behind in the process.
        process.close();
        failure = passes(process, test) ? process.run(test.test(), mutant, nanosMax) : Optional.empty();
        process.close();
        return failure;
    }

    private static boolean passes(SuiteProcess process, PassingTest test) throws IOException {
        return process.run(test.test(), MutantSwitch.NONE, FIRST_RUN_NANOS_MAX).isEmpty();
    }

    private static <T> void share(List<SuiteProcess> processes, List<T> subjects, Task<T> task)
            throws IOException, InterruptedException {
        Queue<T> left = new ConcurrentLinkedQueue<>(subjects);
        List<Callable<Void>> workers = new ArrayList<>();
        for (SuiteProcess process : processes) {
            workers.add(() -> {
                for (T subject = left.poll(); subject != null; subject = left.poll()) {
                    task.run(process, subject);
                }
                return null;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Void> worker : threads.invokeAll(workers)) {
                worker.get();
            }
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause());
        } finally {
            left.clear();
            threads.shutdownNow();
        }
    }
}
