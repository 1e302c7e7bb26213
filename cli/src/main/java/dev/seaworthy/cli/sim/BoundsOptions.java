package dev.seaworthy.cli.sim;

import dev.seaworthy.sim.schedule.Allowance;
import dev.seaworthy.sim.schedule.Bounds;
import dev.seaworthy.sim.schedule.ClusterShape;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that say which schedules to explore. */
public final class BoundsOptions {
    @Option(names = "--nodes", paramLabel = "N", description = "Members of the cluster, 1 to 5; default: 3.")
    private int nodes = 3;

    @Option(
            names = "--voters",
            paramLabel = "N",
            description = "How many of them vote at first; the rest are learners. Default: all.")
    private Integer voters;

    @Option(
            names = "--settled",
            description = "Begin where n1 leads and its first entry is committed everywhere, not with empty disks.")
    private boolean settled;

    @Option(names = "--leases", description = "Leaders answer reads by leases.")
    private boolean leases;

    @Option(
            names = "--entries-per-message",
            paramLabel = "N",
            description = "The most entries in one AppendEntries; default: 1.")
    private int entriesPerMessage = 1;

    @Option(names = "--elections", paramLabel = "N", description = "Election timeouts; default: 2.")
    private int elections = 2;

    @Option(names = "--proposals", paramLabel = "N", description = "Commands, besides the first entry of each leader.")
    private int proposals;

    @Option(names = "--heartbeats", paramLabel = "N", description = "Rounds of heartbeats.")
    private int heartbeats;

    @Option(names = "--crashes", paramLabel = "N", description = "Power failures, which lose what is not synced.")
    private int crashes;

    @Option(
            names = "--late-syncs",
            paramLabel = "N",
            description = "How often a disk falls behind; other writes are synced at once. Default: as --crashes.")
    private Integer lateSyncs;

    @Option(
            names = "--step-downs",
            paramLabel = "N",
            description = "How often a leader finds that it has lost its quorum.")
    private int stepDowns;

    @Option(names = "--snapshots", paramLabel = "N", description = "Snapshots that nodes take.")
    private int snapshots;

    @Option(names = "--reads", paramLabel = "N", description = "Linearizable reads, on any node.")
    private int reads;

    @Option(names = "--transfers", paramLabel = "N", description = "Leadership transfers, to any voter.")
    private int transfers;

    @Option(
            names = "--change",
            paramLabel = "VOTERS",
            description = "A membership change to these voters, such as 2,3. May be repeated.")
    private List<String> changes = new ArrayList<>();

    /**
     * The bounds.
     *
     * @throws IllegalArgumentException if an option is out of its range
     */
    public Bounds bounds() {
        Map<Allowance, Integer> allowances = new EnumMap<>(Allowance.class);
        for (Allowance allowance : Allowance.values()) {
            allowances.put(allowance, count(allowance));
        }
        ClusterShape shape = new ClusterShape(nodes, voters == null ? nodes : voters, leases, entriesPerMessage);
        return new Bounds(
                shape,
                settled,
                allowances,
                changes.stream().map(BoundsOptions::votersIn).toList());
    }

    private int count(Allowance allowance) {
        return switch (allowance) {
            case ELECTIONS -> elections;
            case PROPOSALS -> proposals;
            case HEARTBEATS -> heartbeats;
            case CRASHES -> crashes;
            case LATE_SYNCS -> lateSyncs == null ? crashes : lateSyncs;
            case STEP_DOWNS -> stepDowns;
            case SNAPSHOTS -> snapshots;
            case READS, FORWARDED_READS -> reads;
            case TRANSFERS -> transfers;
            case CHANGES -> changes.size();
        };
    }

    private static List<Integer> votersIn(String change) {
        if (!change.matches("\\d(,\\d){0,9}")) {
            throw new IllegalArgumentException(
                    "--change takes the numbers of the new voters, such as 2,3, not '" + change + "'");
        }
        return Stream.of(change.split(",")).map(Integer::valueOf).toList();
    }
}
