package dev.seaworthy.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DistributionDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a member's metrics to Micrometer. A Prometheus registry collects them itself, with their histograms. For other
 * registries they are polled, because series appear while the member runs. Thread-safe.
 */
final class MemberMeters implements MeterBinder, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberMeters.class);
    private static final long POLL_SECONDS = 10;

    private record Series(String name, Tags tags, boolean isCounter) {}

    private final MultiCollector metrics;
    private final PrometheusRegistry prometheus;
    private final LabelledCollector labelled;

    /** Each with the series that it has. */
    private final Map<MeterRegistry, Set<Series>> registries = new HashMap<>();

    private final Map<Series, Double> values = new ConcurrentHashMap<>();
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "seaworthy-meters");
        thread.setDaemon(true);
        return thread;
    });

    /** @param prometheus null if the application has none */
    MemberMeters(MultiCollector metrics, PrometheusRegistry prometheus) {
        this.metrics = metrics;
        this.prometheus = prometheus;
        labelled = new LabelledCollector(metrics);
        if (prometheus != null) {
            prometheus.register(labelled);
        }
        var _ = poller.scheduleWithFixedDelay(this::poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public synchronized void bindTo(MeterRegistry registry) {
        if (registry instanceof CompositeMeterRegistry composite) {
            composite.getRegistries().forEach(this::bindTo);
        } else if (prometheus == null || !registry.getClass().getName().startsWith("io.micrometer.prometheusmetrics")) {
            registries.putIfAbsent(registry, new HashSet<>());
            poll();
        } else {
            labelled.setCommonLabels(commonLabelsOf(registry));
        }
    }

    /** Filters add the common tags, so only a meter shows them. */
    private static Labels commonLabelsOf(MeterRegistry registry) {
        Gauge probe = Gauge.builder("seaworthy.common.tags", () -> 0).register(registry);
        registry.remove(probe);
        Labels.Builder labels = Labels.builder();
        probe.getId()
                .getConventionTags(registry.config().namingConvention())
                .forEach(it -> labels.label(it.getKey(), it.getValue()));
        return labels.build();
    }

    private synchronized void poll() {
        if (registries.isEmpty()) {
            return;
        }
        try {
            Map<Series, Double> current = collect();
            // A gauge that has gone is unknown. A counter keeps its value, or its return would count as an increase.
            values.replaceAll((series, last) -> current.getOrDefault(series, series.isCounter() ? last : Double.NaN));
            values.putAll(current);
            registries.forEach((registry, known) ->
                    current.keySet().stream().filter(known::add).forEach(series -> register(series, registry)));
        } catch (RuntimeException e) {
            LOG.warn("Cannot collect the metrics of the Seaworthy member", e);
        }
    }

    private Map<Series, Double> collect() {
        Map<Series, Double> current = new HashMap<>();
        for (MetricSnapshot metric : metrics.collect()) {
            String name = metric.getMetadata().getPrometheusName();
            for (DataPointSnapshot point : metric.getDataPoints()) {
                Tags tags = Tags.empty();
                for (Label label : point.getLabels()) {
                    tags = tags.and(label.getName(), label.getValue());
                }
                if (point instanceof GaugeDataPointSnapshot gauge) {
                    current.put(new Series(name, tags, false), gauge.getValue());
                } else if (point instanceof CounterDataPointSnapshot counter) {
                    current.put(new Series(name + "_total", tags, true), counter.getValue());
                } else if (point instanceof DistributionDataPointSnapshot histogram) {
                    current.put(new Series(name + "_count", tags, true), (double) histogram.getCount());
                    current.put(new Series(name + "_sum", tags, true), histogram.getSum());
                }
            }
        }
        return current;
    }

    private void register(Series series, MeterRegistry registry) {
        if (series.isCounter()) {
            FunctionCounter.builder(series.name(), values, it -> it.get(series))
                    .tags(series.tags())
                    .register(registry);
        } else {
            Gauge.builder(series.name(), values, it -> it.get(series))
                    .tags(series.tags())
                    .register(registry);
        }
    }

    @Override
    public void close() {
        poller.shutdownNow();
        if (prometheus != null) {
            prometheus.unregister(labelled);
        }
    }
}
