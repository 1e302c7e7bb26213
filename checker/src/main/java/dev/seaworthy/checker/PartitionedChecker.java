package dev.seaworthy.checker;

import dev.seaworthy.checker.search.SearchLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges a history partition by partition and combines the results. A history is linearizable if and only if its part
 * for each object is (Herlihy and Wing).
 *
 * <p>Small partitions come first, so that one hard key does not delay finding a simple contradiction on another. There
 * are two rounds. In the first, each partition gets a share of the budget according to its size; in the second, the
 * undecided partitions share the remaining budget equally. Results for partitions after the first refuted one are
 * ignored, so the outcome does not depend on the workers or on the order in which they finish.
 *
 * @param deciders tried in this order until one reaches a verdict
 */
record PartitionedChecker(String name, List<PartitionDecider> deciders, Workers workers, BooleanSupplier isOver)
        implements LinearizabilityChecker {
    private static final long VISITS_FIRST = 20_000;
    private static final long VISITS_PER_OPERATION = 8;

    @Override
    public <S> CheckResult check(History history, Model<S> model, Budget budget) {
        return new Run<>(history, model, budget).result();
    }

    /** The check of one history. */
    private final class Run<S> {
        private final History history;
        private final Model<S> model;
        private final Budget budget;
        private final SearchLimits limits;
        private final List<HistoryPart> partitions;
        private final PartitionResult[] results;
        private final FirstRefuted firstRefuted;
        private long visited;

        Run(History history, Model<S> model, Budget budget) {
            this.history = history;
            this.model = model;
            this.budget = budget;
            limits = new SearchLimits(budget.rememberedMax(), budget.memoryMaxBytes(), isOver);
            partitions = HistoryPart.allOf(history, model);
            results = new PartitionResult[partitions.size()];
            firstRefuted = new FirstRefuted(results.length);
        }

        CheckResult result() {
            if (partitions.size() > 1) {
                round(all(), firstShares());
            }
            List<Integer> open = open();
            if (!open.isEmpty() && firstRefuted.get() == results.length) {
                round(open, equalShares(open));
            }
            return join();
        }

        private List<Integer> all() {
            return IntStream.range(0, results.length).boxed().toList();
        }

        private List<Integer> open() {
            return all().stream()
                    .filter(i -> results[i] == null || results[i].verdict() == Verdict.UNKNOWN)
                    .toList();
        }

        private long[] firstShares() {
            double total = partitions.stream().mapToInt(HistoryPart::size).sum();
            long[] shares = new long[results.length];
            for (int i = 0; i < shares.length; i++) {
                int size = partitions.get(i).size();
                long bySize = (long) (budget.visitedMax() * (size / total));
                shares[i] = Math.min(bySize, VISITS_FIRST + VISITS_PER_OPERATION * size);
            }
            return shares;
        }

        private long[] equalShares(List<Integer> open) {
            long[] shares = new long[results.length];
            for (int i : open) {
                shares[i] = (budget.visitedMax() - visited) / open.size();
            }
            return shares;
        }

        private void round(List<Integer> which, long[] shares) {
            List<Runnable> tasks = new ArrayList<>();
            for (int i : which) {
                tasks.add(() -> {
                    if (i < firstRefuted.get()) {
                        results[i] = decide(partitions.get(i), shares[i]);
                        firstRefuted.recordVerdict(i, results[i].verdict());
                    }
                });
            }
            workers.runAll(tasks);
            for (int i : which) {
                visited += i <= firstRefuted.get() ? results[i].visited() : 0;
            }
        }

        private PartitionResult decide(HistoryPart partition, long visitedMax) {
            PartitionResult result = null;
            long spent = 0;
            for (int i = 0; i < deciders.size(); i++) {
                // Keep half of the remaining budget for the deciders that follow.
                boolean last = i == deciders.size() - 1;
                long share = last ? visitedMax - spent : (visitedMax - spent) / 2;
                result = deciders.get(i).decide(partition, model, share, limits);
                spent += result.visited();
                if (result.verdict() != Verdict.UNKNOWN) {
                    break;
                }
            }
            return result.withVisited(spent);
        }

        private CheckResult join() {
            int refuted = firstRefuted.get();
            if (refuted < results.length) {
                PartitionResult result = results[refuted];
                return CheckResult.notLinearizable(history, result.algorithm(), visited, result.conflict());
            }
            for (PartitionResult result : results) {
                if (result.verdict() == Verdict.UNKNOWN) {
                    return CheckResult.unknown(history, result.algorithm(), visited, result.reason());
                }
            }
            return CheckResult.linearizable(history, algorithms(), visited, joinOrders());
        }

        /** The names of all algorithms that decided some partition. */
        private String algorithms() {
            List<String> used = Arrays.stream(results)
                    .map(PartitionResult::algorithm)
                    .distinct()
                    .toList();
            List<String> names = new ArrayList<>(
                    deciders.stream().map(PartitionDecider::name).toList());
            names.add(names.size() - 1, AnalysisDecider.NAME);
            names.retainAll(used);
            return names.isEmpty() ? name : String.join(" and ", names);
        }

        private Linearization joinOrders() {
            List<int[]> orders = Stream.of(results).map(PartitionResult::order).toList();
            return Linearization.ofPartitions(history, orders);
        }
    }

    /** The lowest number of a partition refuted so far. Thread-safe. */
    private static final class FirstRefuted {
        private int number;

        FirstRefuted(int none) {
            number = none;
        }

        synchronized int get() {
            return number;
        }

        synchronized void recordVerdict(int partition, Verdict verdict) {
            if (verdict == Verdict.NOT_LINEARIZABLE) {
                number = Math.min(number, partition);
            }
        }
    }
}
