package dev.seaworthy.bench.placement;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.placement.MovePlan;
import dev.seaworthy.engine.placement.Planner;
import dev.seaworthy.engine.placement.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;

/** {@code placement}: times the plans for a cluster that has grown, against a tenth of its groups. */
@Command(
        name = "placement",
        mixinStandardHelpOptions = true,
        description = "How fast the moves of a rebalancing are planned.")
public final class PlacementBench implements Callable<Integer> {
    private static final int GROUPS = 100_000;
    private static final int HOSTS = 100;
    private static final int ZONES = 5;
    private static final int REPLICAS = 3;
    private static final int RUNS = 7;

    private record Run(double millis, MovePlan plan) {}

    @Override
    public Integer call() throws IOException {
        System.out.printf(
                Locale.ROOT, "%,d groups of %d replicas on %d hosts in %d zones:%n", GROUPS, REPLICAS, HOSTS, ZONES);
        MachineCpuTime machine = MachineCpuTime.now();
        for (int added : List.of(50, 5)) {
            print(added);
        }
        System.out.printf(
                Locale.ROOT,
                "the host kept %.0f %% of the time%n",
                100 * MachineCpuTime.now().since(machine).stolenShare());
        return 0;
    }

    /** There is no warm-up, because a host plans rarely. */
    private static void print(int added) {
        List<GroupPlacement> groups = create(HOSTS - added);
        List<Run> large = new ArrayList<>();
        List<Run> small = new ArrayList<>();
        for (int run = 0; run < RUNS; run++) {
            large.add(run(groups));
            small.add(run(groups.subList(0, GROUPS / 10)));
        }
        MovePlan plan = large.get(0).plan();
        long moved = plan.moves().stream()
                .flatMap(move -> move.to().stream().filter(it -> move.from().replicaOn(it) == null))
                .count();
        System.out.printf(
                Locale.ROOT,
                "  %2d hosts are new: %s ms, %s times a tenth; moves %.3f times their share,"
                        + " and leaves %s replicas on a host%n",
                added,
                Spread.of(large, Run::millis),
                Spread.ofRatios(large, small, Run::millis),
                moved / ((double) GROUPS * REPLICAS * added / HOSTS),
                Spread.of(plan.loads(), MovePlan.Load::after));
    }

    private static Run run(List<GroupPlacement> groups) {
        long start = System.nanoTime();
        MovePlan plan = new Planner(topology(HOSTS), groups, /* rebalances= */ true).plan();
        return new Run((System.nanoTime() - start) / 1e6, plan);
    }

    private static List<GroupPlacement> create(int hosts) {
        Topology topology = topology(hosts);
        int[] loads = new int[hosts];
        List<GroupPlacement> groups = new ArrayList<>();
        for (long id = 1; id <= GROUPS; id++) {
            List<GroupPlacement.Assignment> replicas = new ArrayList<>();
            for (Member host : topology.place(id, REPLICAS, loads)) {
                loads[(int) host.nodeId() - 1]++;
                replicas.add(new GroupPlacement.Assignment(host, id, true));
            }
            groups.add(new GroupPlacement(id, id, List.of(), replicas, false));
        }
        return groups;
    }

    private static Topology topology(int hosts) {
        return new Topology(
                LongStream.rangeClosed(1, hosts)
                        .mapToObj(
                                id -> new Topology.Host(new Member(id, id), "zone-" + id % ZONES, true, true, false, 0))
                        .toList(),
                GROUPS);
    }
}
