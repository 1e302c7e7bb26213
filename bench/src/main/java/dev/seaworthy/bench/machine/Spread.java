package dev.seaworthy.bench.machine;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The median and the range of a figure in several runs. */
public record Spread(double median, double min, double max) {
    /** Of at least one run. */
    public static <T> Spread of(List<T> runs, ToDoubleFunction<T> figure) {
        return of(runs.stream().mapToDouble(figure));
    }

    /** Of the ratios between runs that were made in the same turn, which cancels slow changes of the machine. */
    public static <T> Spread ofRatios(List<T> runs, List<T> others, ToDoubleFunction<T> figure) {
        return of(IntStream.range(0, runs.size())
                .mapToDouble(turn -> figure.applyAsDouble(runs.get(turn)) / figure.applyAsDouble(others.get(turn))));
    }

    private static Spread of(DoubleStream figures) {
        double[] sorted = figures.sorted().toArray();
        int last = sorted.length - 1;
        return new Spread((sorted[last / 2] + sorted[sorted.length / 2]) / 2, sorted[0], sorted[last]);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, median < 0.1 ? "%.3f (%.3f to %.3f)" : "%.2f (%.2f to %.2f)", median, min, max);
    }
}
