package dev.seaworthy.bench.checker;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.Verdict;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/** Measures our checker on one thread in this JVM. */
final class InProcessTimer {
    private static final int ROUNDS_MIN = 3;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long MEASUREMENT_MIN_NANOS = 50_000_000;
    private static final long WARM_UP_STEP_NANOS = 3 * NANOS_PER_SECOND;
    private static final int WARM_UP_STEPS_MAX = 20;
    private static final long IDLE_COMPILATION_MAX_MILLIS = 30;

    private InProcessTimer() {}

    /** Decides the histories in rotation, for at most a minute, until the JIT compiler is nearly idle. */
    static void warmUp(List<BenchHistory> histories) {
        CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        for (int step = 0; compiler != null && step < WARM_UP_STEPS_MAX; step++) {
            long compiledMillis = compiler.getTotalCompilationTime();
            long start = System.nanoTime();
            while (System.nanoTime() - start < WARM_UP_STEP_NANOS) {
                histories.forEach(InProcessTimer::measureOnce);
            }
            if (compiler.getTotalCompilationTime() - compiledMillis <= IDLE_COMPILATION_MAX_MILLIS) {
                return;
            }
        }
    }

    /** Returns the fastest of several rounds that last at least 50 ms together. One of over a second is the last. */
    static TimedVerdict measure(BenchHistory subject) {
        TimedVerdict best = null;
        long start = System.nanoTime();
        for (int round = 0; round < ROUNDS_MIN || System.nanoTime() - start < MEASUREMENT_MIN_NANOS; round++) {
            TimedVerdict timed = measureOnce(subject);
            if (best == null || timed.nanos() < best.nanos()) {
                best = timed;
            }
            if (timed.nanos() > NANOS_PER_SECOND) {
                break;
            }
        }
        return best;
    }

    private static TimedVerdict measureOnce(BenchHistory subject) {
        long start = System.nanoTime();
        CheckResult result = new Checker().check(subject.history(), subject.model(), Budget.GENEROUS);
        long nanos = System.nanoTime() - start;
        return new TimedVerdict(result.verdict().name(), result.verdict() != Verdict.UNKNOWN, nanos);
    }
}
