package dev.seaworthy.sim.explore;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.ClockBound;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.SnapshotChunk;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.schedule.ClusterShape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** What all nodes of an explored cluster have in common: members, options and payloads. Thread safe. */
final class ClusterTemplate {
    static final byte[] NOTHING = {};

    /** Index and term distinguish commands, so all have the same payload. */
    static final byte[] COMMAND = {-1};

    /** All of every snapshot. */
    static final SnapshotChunk CHUNK = new SnapshotChunk(new byte[1]);

    final ClusterShape shape;
    final Configuration initial;
    final Limits limits;

    /** Equal payloads are the same array, so that records which hold them are equal. */
    private final Map<Configuration, byte[]> payloads = new LinkedHashMap<>();

    ClusterTemplate(ClusterShape shape) {
        this.shape = shape;
        List<Member> all = IntStream.rangeClosed(1, shape.nodes())
                .mapToObj(MemberName::first)
                .toList();
        initial = new Configuration(all.subList(0, shape.voters()), List.of(), all.subList(shape.voters(), all.size()));
        limits = new RecordDraft<>(Limits.DEFAULT.withTrailingEntries(0).withCommitDelayNanos(0))
                .set("appendEntriesMax", shape.entriesPerMessage())
                .build();
    }

    static int node(Member member) {
        return (int) member.nodeId();
    }

    CoreOptions options(int node, long seed) {
        return new CoreOptions(
                MemberName.first(node), limits, seed, 0, shape.leases() ? new ClockBound(0) : null, Capabilities.ALL);
    }

    int capabilities() {
        return options(1, 0).capabilities();
    }

    Restored emptyDisk() {
        return new Restored(initial, HardState.INITIAL, null, List.of());
    }

    synchronized byte[] payload(Configuration configuration) {
        return configuration == null ? NOTHING : payloads.computeIfAbsent(configuration, ConfigurationCodec::encode);
    }
}
