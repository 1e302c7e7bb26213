package dev.seaworthy.spring;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** Adds the application's common tags to the series of a member. Thread-safe. */
final class LabelledCollector implements MultiCollector {
    private final MultiCollector metrics;
    private volatile Labels common = Labels.EMPTY;

    LabelledCollector(MultiCollector metrics) {
        this.metrics = metrics;
    }

    void setCommonLabels(Labels labels) {
        common = labels;
    }

    @Override
    public MetricSnapshots collect() {
        return new MetricSnapshots(
                metrics.collect().stream().map(this::labelled).toList());
    }

    private MetricSnapshot labelled(MetricSnapshot metric) {
        return switch (metric) {
            case GaugeSnapshot gauge ->
                new GaugeSnapshot(
                        metric.getMetadata(),
                        gauge.getDataPoints().stream()
                                .map(it -> new GaugeDataPointSnapshot(it.getValue(), labelsOf(it), it.getExemplar()))
                                .toList());
            case CounterSnapshot counter ->
                new CounterSnapshot(
                        metric.getMetadata(),
                        counter.getDataPoints().stream()
                                .map(it -> new CounterDataPointSnapshot(
                                        it.getValue(), labelsOf(it), it.getExemplar(), it.getCreatedTimestampMillis()))
                                .toList());
            case HistogramSnapshot histogram ->
                new HistogramSnapshot(
                        metric.getMetadata(),
                        histogram.getDataPoints().stream()
                                .map(it -> new HistogramDataPointSnapshot(
                                        it.getClassicBuckets(),
                                        it.getSum(),
                                        labelsOf(it),
                                        it.getExemplars(),
                                        it.getCreatedTimestampMillis()))
                                .toList());
            default -> metric;
        };
    }

    private Labels labelsOf(DataPointSnapshot point) {
        Labels labels = point.getLabels();
        for (Label label : common) {
            labels = labels.contains(label.getName()) ? labels : labels.add(label.getName(), label.getValue());
        }
        return labels;
    }
}
