package dev.seaworthy.service.ops;

import dev.seaworthy.engine.core.Reason;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Builds metrics from existing numbers. Not thread-safe. */
final class MetricBuilder {
    private final List<MetricSnapshot> all = new ArrayList<>();

    List<MetricSnapshot> all() {
        return all;
    }

    MetricBuilder gauge(String name, String help, long value) {
        return gauge(name, help, Labels.EMPTY, value);
    }

    MetricBuilder gauge(String name, String help, boolean value) {
        return gauge(name, help, value ? 1 : 0);
    }

    MetricBuilder gauge(String name, String help, Labels labels, long value) {
        all.add(GaugeSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(point(labels, (double) value))
                .build());
        return this;
    }

    /**
     * Returns what adds gauges with one value per item, distinguished by a label. If several items have the same label,
     * such as two disks of one node, the largest value counts.
     */
    <T> Labelled<T> by(String label, List<T> things, Function<T, String> labelOf) {
        return (name, help, value) -> {
            TreeMap<String, Long> values = new TreeMap<>();
            for (T thing : things) {
                values.merge(labelOf.apply(thing), value.applyAsLong(thing), Math::max);
            }
            GaugeSnapshot.Builder family = GaugeSnapshot.builder().name(name).help(help);
            values.forEach((text, it) -> family.dataPoint(point(Labels.of(label, text), (double) it)));
            all.add(family.build());
        };
    }

    /** Adds gauges for the same items. */
    interface Labelled<T> {
        void gauge(String name, String help, ToLongFunction<T> value);
    }

    /** Adds a gauge for each constant of an enum, of which that of the current one is 1. */
    <E extends Enum<E>> MetricBuilder states(String name, String help, String label, E current) {
        List<E> states = List.of(current.getDeclaringClass().getEnumConstants());
        by(label, states, it -> it.name().toLowerCase(Locale.ROOT)).gauge(name, help, it -> it.equals(current) ? 1 : 0);
        return this;
    }

    static GaugeDataPointSnapshot point(Labels labels, double value) {
        return GaugeDataPointSnapshot.builder().labels(labels).value(value).build();
    }

    /**
     * Adds a gauge whose name in etcd ends in {@code _total}.
     *
     * @param name without that suffix
     */
    MetricBuilder totalGauge(String name, String help, long value) {
        try {
            return gauge(name + "_total", help, value);
        } catch (IllegalArgumentException reservedSuffix) {
            // An application may pin an older Prometheus client, which allows this suffix only for counters.
            return counter(name, help, value);
        }
    }

    /** @param name without the suffix {@code _total}, which is added on output */
    MetricBuilder counter(String name, String help, long value) {
        all.add(CounterSnapshot.builder()
                .name(name)
                .help(help)
                .dataPoint(
                        CounterDataPointSnapshot.builder().value((double) value).build())
                .build());
        return this;
    }

    /** Adds one counter for each reason with a nonzero count. */
    MetricBuilder counters(String name, String help, ToLongFunction<Reason> count) {
        CounterSnapshot.Builder family = CounterSnapshot.builder().name(name).help(help);
        for (Reason reason : Reason.values()) {
            long value = count.applyAsLong(reason);
            if (value > 0) {
                family.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(Labels.of("reason", reason.name().toLowerCase(Locale.ROOT)))
                        .value((double) value)
                        .build());
            }
        }
        all.add(family.build());
        return this;
    }
}
