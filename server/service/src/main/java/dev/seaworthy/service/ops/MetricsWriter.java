package dev.seaworthy.service.ops;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmNativeMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Writes a page of metrics, with those of the process and its JVM. Thread-safe. */
final class MetricsWriter implements AutoCloseable {
    private final ExpositionFormats formats = ExpositionFormats.init();
    private final PrometheusRegistry process = new PrometheusRegistry();
    private final AllocationMeter allocations = new AllocationMeter(process);
    private boolean hasJvmMetrics;

    /** Waits for the first page, because the metrics of native memory create the MBean server, which delays a start. */
    private synchronized void registerJvmMetrics() {
        if (hasJvmMetrics) {
            return;
        }
        hasJvmMetrics = true;
        // JvmMetrics would add its own counter of allocations, and keep the registry forever.
        JvmBufferPoolMetrics.builder().register(process);
        JvmClassLoadingMetrics.builder().register(process);
        JvmCompilationMetrics.builder().register(process);
        JvmGarbageCollectorMetrics.builder().register(process);
        JvmMemoryMetrics.builder().register(process);
        JvmNativeMemoryMetrics.builder().register(process);
        JvmRuntimeInfoMetric.builder().register(process);
        JvmThreadsMetrics.builder().register(process);
        ProcessMetrics.builder().register(process);
    }

    @Override
    public void close() {
        allocations.close();
    }

    /** @param accept the formats that the caller accepts */
    OpsResponse page(String accept, List<MetricSnapshot> own) {
        registerJvmMetrics();
        List<MetricSnapshot> all = new ArrayList<>(own);
        process.scrape().forEach(all::add);
        ExpositionFormatWriter writer = writerFor(accept);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            writer.write(body, new MetricSnapshots(all));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new OpsResponse(OpsResponse.FINE, writer.getContentType(), body.toByteArray());
    }

    /**
     * The best format that both sides know. Prometheus prefers protobuf if it collects native histograms, which need a
     * library that this node does not have, and accepts text as well.
     */
    private ExpositionFormatWriter writerFor(String accept) {
        ExpositionFormatWriter preferred = formats.findWriter(accept);
        if (preferred.isAvailable()) {
            return preferred;
        }
        ExpositionFormatWriter openMetrics = formats.getOpenMetricsTextFormatWriter();
        return openMetrics.accepts(accept) ? openMetrics : formats.getPrometheusTextFormatWriter();
    }
}
