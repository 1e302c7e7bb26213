package dev.seaworthy.service.ops;

import dev.seaworthy.engine.condition.Divergence;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The metrics of stalls, damage and divergences, which members and hosts have in common. Pure functions. */
final class ConditionMetrics {
    /** A mistake in a state machine can affect thousands of groups. */
    private static final int SERIES_MAX = 32;

    private ConditionMetrics() {}

    /** @param divergences by group; a member has only group 0 */
    static void add(MetricBuilder to, int stalled, int damaged, Map<Long, List<Divergence>> divergences) {
        List<Labels> series = new ArrayList<>();
        divergences.forEach((group, found) -> found.forEach(it -> series.add(labels(group, it))));
        series.sort(Comparator.comparing(it -> !it.get("kind").equals("state")));
        to.gauge(
                        "seaworthy_raft_stalled",
                        "Replicas of this process that do not apply the entries that are committed.",
                        stalled)
                .gauge(
                        "seaworthy_raft_damaged",
                        "Replicas of this process whose database or snapshot is damaged,"
                                + " or whose snapshot was in the last hour.",
                        damaged)
                .gauge(
                        "seaworthy_raft_divergences",
                        "Replicas of any node that are known here to differ from others.",
                        series.size());
        GaugeSnapshot.Builder family = GaugeSnapshot.builder()
                .name("seaworthy_raft_divergence")
                .help("1 for each of the first " + SERIES_MAX
                        + " replicas that differ, with the entries that may be the cause.");
        series.stream().distinct().limit(SERIES_MAX).forEach(it -> family.dataPoint(MetricBuilder.point(it, 1)));
        to.all().add(family.build());
    }

    private static Labels labels(long group, Divergence found) {
        return Labels.builder()
                .label("group", Long.toString(group))
                .label("replica", Long.toString(found.member().nodeId()))
                .label("kind", found.kind().name().toLowerCase(Locale.ROOT))
                .label("verdict", found.verdict().name().toLowerCase(Locale.ROOT))
                .label("entries", found.firstIndex() + "-" + found.lastIndex())
                .build();
    }
}
