package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.PoolWorkers;
import dev.seaworthy.sim.shrink.CandidateSearch;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/**
 * Asks as many questions at once as it has threads, in ascending order, and none above the smallest number known to
 * have the answer yes. To be closed after use.
 */
final class ParallelCandidateSearch implements CandidateSearch, AutoCloseable {
    private final PoolWorkers pool;
    private final int threads;

    ParallelCandidateSearch(int threads) {
        this.threads = threads;
        pool = new PoolWorkers(threads);
    }

    @Override
    public int first(int count, IntPredicate question) {
        AtomicInteger next = new AtomicInteger();
        AtomicInteger smallest = new AtomicInteger(count);
        Runnable asker = () -> {
            for (int number = next.getAndIncrement(); number < smallest.get(); number = next.getAndIncrement()) {
                if (question.test(number)) {
                    smallest.accumulateAndGet(number, Math::min);
                }
            }
        };
        pool.runAll(Collections.nCopies(Math.min(threads, count), asker));
        return smallest.get() == count ? -1 : smallest.get();
    }

    @Override
    public void close() {
        pool.close();
    }
}
