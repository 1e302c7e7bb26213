package dev.seaworthy.service.ops;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Writes a page of metrics, with those of the process and its JVM. Thread-safe. */
final class MetricsWriter {
    private final ExpositionFormats formats = ExpositionFormats.init();
    private final PrometheusRegistry process = new PrometheusRegistry();

    MetricsWriter() {
        JvmMetrics.builder().register(process);
    }

    /** @param accept the formats that the caller accepts */
    OpsResponse page(String accept, List<MetricSnapshot> own) {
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
