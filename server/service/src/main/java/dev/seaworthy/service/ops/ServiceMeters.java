package dev.seaworthy.service.ops;

import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.StateBudget;
import dev.seaworthy.engine.evaluation.StateStatistics;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The metrics of the typed services of one member or host. Thread-safe. */
public final class ServiceMeters {
    private final Counter calls;
    private final Histogram durations;

    /** May be called only once for these meters. */
    public ServiceMeters(Meters meters) {
        calls = meters.counter(
                "seaworthy_service_calls_total",
                "Calls of a typed service that this process has run.",
                "method",
                "outcome");
        durations = meters.latencies(
                "seaworthy_service_call_duration_seconds", "Time that these calls have run.", "method");
    }

    /** See {@link EvaluationListener#onCall}. */
    public Consumer<EvaluationListener.Ending> onCall(String method) {
        long startNanos = System.nanoTime();
        return ending -> {
            durations.labelValues(method).observe((System.nanoTime() - startNanos) / 1e9);
            calls.labelValues(method, ending.name().toLowerCase(Locale.ROOT)).inc();
        };
    }

    /** Adds the sums over the states of these replicas, unless there are none. */
    public static void addGauges(Meters meters, Supplier<List<Evaluator>> replicas) {
        meters.registry().register((MultiCollector) () -> gaugesOf(replicas.get()));
    }

    private static MetricSnapshots gaugesOf(List<Evaluator> replicas) {
        Map<String, Long> rows = new TreeMap<>();
        Map<String, Long> backlog = new TreeMap<>();
        long parked = 0;
        for (Evaluator replica : replicas) {
            StateStatistics state = replica.statistics();
            state.tableRows().forEach((table, count) -> rows.merge(table, count, Long::sum));
            state.outboxBytes().forEach((outbox, bytes) -> backlog.merge(outbox, bytes, Long::sum));
            parked += state.parkedTimers();
        }
        StateBudget budget = SharedHeap.STATE;
        long budgetBytes = replicas.stream().mapToLong(budget::bytesMax).min().orElse(0);
        long suspended = replicas.stream().filter(Evaluator::isSuspended).count();
        return replicas.isEmpty()
                ? MetricSnapshots.of()
                : MetricSnapshots.of(
                        gauge(
                                "state_bytes",
                                "Heap that the state of all services in this JVM takes.",
                                null,
                                Map.of("", budget.usedBytes())),
                        gauge(
                                "state_budget_bytes",
                                "Size of that state at which growth is refused.",
                                null,
                                Map.of("", budgetBytes)),
                        gauge("table_rows", "Rows of a table.", "table", rows),
                        gauge("outbox_bytes", "Size of the messages that wait in an outbox.", "outbox", backlog),
                        gauge(
                                "parked_timers",
                                "Timers that have failed, and wait for a retry.",
                                null,
                                Map.of("", parked)),
                        gauge(
                                "suspended",
                                "Replicas whose timers and outboxes are suspended.",
                                null,
                                Map.of("", suspended)));
    }

    /** @param label null for a single value */
    private static GaugeSnapshot gauge(String name, String help, String label, Map<String, Long> values) {
        GaugeSnapshot.Builder gauge =
                GaugeSnapshot.builder().name("seaworthy_service_" + name).help(help);
        values.forEach((key, value) -> gauge.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(label == null ? Labels.EMPTY : Labels.of(label, key))
                .value((double) value)
                .build()));
        return gauge.build();
    }
}
