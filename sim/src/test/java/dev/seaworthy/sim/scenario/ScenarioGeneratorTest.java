package dev.seaworthy.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Limits;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScenarioGeneratorTest {
    private static final int SEEDS = Depth.of(10_000, 100_000);

    @Tag("slow")
    @Property
    void theSameSeedGivesTheSameScenario(@ForAll long seed, @ForAll @IntRange(max = 9) int nodes) {
        assertEquals(ScenarioGenerator.generate(seed, nodes), ScenarioGenerator.generate(seed, nodes));
    }

    @Tag("slow")
    @Property
    void theNumberOfNodesIsTheOneAskedFor(@ForAll long seed, @ForAll @IntRange(min = 1, max = 9) int nodes) {
        Scenario scenario = ScenarioGenerator.generate(seed, nodes);
        assertEquals(nodes, scenario.nodes());
        assertSound(scenario);
    }

    @Tag("slow")
    @Test
    void everyScenarioIsSound() {
        for (long seed = 0; seed < SEEDS; seed++) {
            assertSound(ScenarioGenerator.generate(seed, 0));
        }
    }

    @Tag("slow")
    @Test
    void everySeedHasAScenarioOfGroups() {
        for (long seed = 0; seed < SEEDS; seed++) {
            assertEquals(
                    seed, ScenarioGenerator.generate(seed, Portfolio.GROUPS).seed());
        }
    }

    private static void assertSound(Scenario scenario) {
        long seed = scenario.seed();
        Limits limits = scenario.limits();
        assertTrue(limits.heartbeatNanos() * 2 < limits.electionTimeoutMinNanos(), () -> "heartbeat of " + seed);
        NetworkSpec network = scenario.network();
        boolean slow = scenario.profile().equals(Profile.SLOW.word());
        assertEquals(slow, scenario.progressUnitNanos() > limits.electionTimeoutMaxNanos(), () -> "latency of " + seed);
        long latencyMax = slow ? 9 * limits.electionTimeoutMaxNanos() : limits.electionTimeoutMinNanos() / 6;
        assertTrue(network.delayMinNanos() + network.delayMeanNanos() <= latencyMax, () -> "delays of " + seed);
        assertTrue(
                isWithin(network.lossPpm(), 0, 50_000) && isWithin(network.tailPpm(), 0, 50_000),
                () -> "network of " + seed);
        assertTrue(
                isWithin(network.duplicationPpm(), 0, 100_000) && network.tailNanos() >= 0, () -> "network of " + seed);
        DiskSpec disk = scenario.disk();
        assertTrue(disk.syncMinNanos() > 0 && disk.syncMeanNanos() > 0, () -> "disk of " + seed);
        assertTrue(disk.syncMinNanos() + disk.syncMeanNanos() <= latencyMax, () -> "disk of " + seed);
        for (MachineSpec clock : scenario.machines()) {
            assertTrue(isWithin(clock.driftPpm(), -50_000, 50_000) && isWithin(clock.offsetNanos(), 0, 1_000_000_000));
            assertTrue(isWithin(clock.electionPriority(), 0, 2), () -> "priorities of " + seed);
        }
        assertTrue(isWithin(scenario.replica().snapshotEntries(), 4, 60), () -> "snapshots of " + seed);
        assertTrue(isWithin(limits.trailingEntries(), 0, 60), () -> "trailing entries of " + seed);
        assertTrue(limits.diskStallNanos() <= limits.electionTimeoutMaxNanos() * 35 / 10, () -> "patience of " + seed);
        assertLeaseBoundIsKept(scenario);
        assertTrue(
                isWithin(scenario.actions().size(), 0, 160),
                () -> scenario.actions().size() + " actions of " + seed);
        for (MembershipAction action : scenario.actions()) {
            assertTrue(action.trigger() != null || isWithin(action.atNanos(), 1, scenario.healNanos() - 1));
            assertTrue(action.count() == 1 || action.kind() == ActionKind.SWAP, () -> "seed " + seed + ", " + action);
        }
        WorkloadSpec workload = scenario.workload();
        boolean served = scenario.server() != null;
        assertEquals(served, scenario.effectiveServer() != null);
        // A run with a slow leader is twice as long.
        boolean isLong = scenario.profile().contains("degraded")
                && scenario.healNanos() > 50 * scenario.limits().electionTimeoutMaxNanos();
        int percent = (served ? 60 : 100) * (isLong ? 2 : 1);
        assertTrue(isWithin(workload.clients(), 2, 4));
        assertTrue(isWithin(
                workload.operationsPerClient(), (slow ? 10 : 40) * percent / 100, (slow ? 30 : 160) * percent / 100));
        long lastNanos = scenario.healNanos() + (served ? 20 * scenario.progressUnitNanos() : 0);
        assertTrue(isWithin(workload.keys(), 1, 4) && isWithin(workload.getPpm(), 200_000, 750_000));
        assertTrue(
                workload.giveUpNanos() >= workload.retryNanos() && workload.retryNanos() > 0,
                () -> "patience of " + seed);
        long thinkingNanos = workload.thinkMeanNanos() * workload.operationsPerClient();
        assertTrue(isWithin(thinkingNanos, scenario.healNanos() * 4 / 10, lastNanos), () -> "thinking of " + seed);
        assertTrue(
                isWithin(
                        scenario.healNanos(),
                        500_000_000,
                        slow ? 200_000_000_000L : 27_000_000_000L * (isLong ? 2 : 1)),
                () -> "length of " + seed);
        assertTrue(
                isWithin(scenario.faults().size(), 0, 600),
                () -> scenario.faults().size() + " faults of " + seed);
        TreeSet<Integer> ids = new TreeSet<>();
        for (Fault fault : scenario.faults()) {
            assertTrue(ids.add(fault.id()), () -> "ids of " + seed);
            assertSound(scenario, fault);
        }
    }

    /** For every pair of clocks, the difference in rate must be within the declared bound. */
    private static void assertLeaseBoundIsKept(Scenario scenario) {
        if (!scenario.replica().hasLeases()) {
            return;
        }
        for (MachineSpec one : scenario.machines()) {
            for (MachineSpec other : scenario.machines()) {
                double rate = (1e6 + one.driftPpm()) / (1e6 + other.driftPpm());
                assertTrue(
                        Math.abs(rate - 1) * 1e6 <= scenario.replica().leaseDriftPpm(),
                        () -> "clocks of seed " + scenario.seed());
            }
        }
    }

    private static void assertSound(Scenario scenario, Fault fault) {
        Supplier<String> what = () -> "seed " + scenario.seed() + ", " + fault;
        assertTrue(fault.node() <= scenario.nodes(), what);
        long shortestNanos = fault.kind() == FaultKind.MALFORMED_COMMANDS ? 1 : 100_000;
        assertTrue(isWithin(fault.forNanos(), shortestNanos, scenario.healNanos()), what);
        if (fault.trigger() == null) {
            assertTrue(isWithin(fault.atNanos(), 1, scenario.healNanos() - 1), what);
            boolean needsANode = fault.kind().endsProcess()
                    || fault.kind().stopsProcess()
                    || (fault.shape() != null
                            && fault.shape() != PartitionShape.SPLIT
                            && fault.shape() != PartitionShape.RING);
            assertTrue(!needsANode || fault.node() > 0, what);
        } else {
            assertTrue(fault.trigger().node() <= scenario.nodes(), what);
            assertTrue(fault.trigger().delayNanos() < scenario.healNanos(), what);
        }
    }

    private static boolean isWithin(long value, long min, long max) {
        return value >= min && value <= max;
    }

    @Tag("slow")
    @Test
    void theWholePortfolioOccurs() {
        EnumSet<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
        EnumSet<PartitionShape> shapes = EnumSet.noneOf(PartitionShape.class);
        EnumSet<TriggerEvent> triggers = EnumSet.noneOf(TriggerEvent.class);
        EnumSet<ActionKind> actions = EnumSet.noneOf(ActionKind.class);
        EnumSet<Manner> manners = EnumSet.noneOf(Manner.class);
        TreeMap<String, Integer> profiles = new TreeMap<>();
        TreeMap<Integer, Integer> voters = new TreeMap<>();
        TreeSet<String> features = new TreeSet<>();
        int seeds = 4_000;
        for (long seed = 0; seed < seeds; seed++) {
            Scenario scenario = ScenarioGenerator.generate(seed, 0);
            profiles.merge(scenario.profile().split(":", 2)[0], 1, Integer::sum);
            voters.merge(scenario.voters(), 1, Integer::sum);
            features.add("in order " + scenario.network().inOrder());
            features.add("small messages " + (scenario.limits().appendEntriesMax() <= 3));
            features.add("few messages " + (scenario.limits().inflightMessagesMax() <= 2));
            features.add("blackout " + isBlackout(scenario));
            features.add("spares " + (scenario.voters() < scenario.nodes()));
            features.add("leases " + scenario.replica().hasLeases());
            features.add("small cache " + (scenario.replica().logCacheBytesMax() < 2_000));
            features.add("short sessions " + (scenario.sessions().sessionTtlNanos() < scenario.healNanos()));
            features.add("few sessions " + (scenario.sessions().sessionsMax() < 5));
            features.add("small chunks " + (scenario.limits().chunkBytesMax() < 2_001));
            features.add("local reads " + (scenario.workload().localPpm() > 0));
            for (MembershipAction action : scenario.actions()) {
                actions.add(action.kind());
                manners.add(action.manner());
                if (action.trigger() != null) {
                    triggers.add(action.trigger().event());
                }
            }
            for (Fault fault : scenario.faults()) {
                kinds.add(fault.kind());
                if (fault.shape() != null) {
                    shapes.add(fault.shape());
                }
                if (fault.trigger() != null) {
                    triggers.add(fault.trigger().event());
                }
            }
        }
        for (long seed = 0; seed < 50; seed++) {
            ScenarioGenerator.generate(seed, new Portfolio(0, Profile.CANARY, Hazards.ALL)).faults().stream()
                    .filter(it -> it.trigger() != null)
                    .forEach(it -> triggers.add(it.trigger().event()));
        }
        // Only hosts suffer that.
        assertEquals(EnumSet.complementOf(EnumSet.of(FaultKind.SPLIT_BRAIN)), kinds);
        assertEquals(EnumSet.complementOf(EnumSet.of(PartitionShape.LINKS)), shapes);
        assertEquals(EnumSet.allOf(TriggerEvent.class), triggers);
        assertEquals(EnumSet.allOf(ActionKind.class), actions);
        assertEquals(EnumSet.allOf(Manner.class), manners);
        assertEquals(22, features.size(), features::toString);
        assertEquals(seeds * 0.25, profiles.get("degraded"), seeds * 0.03);
        assertEquals(seeds * 0.19, profiles.get("everything"), seeds * 0.03);
        assertEquals(seeds * 0.21, profiles.get("swarm"), seeds * 0.03);
        assertEquals(seeds * 0.35, profiles.get("triggered"), seeds * 0.03);
        assertEquals("[1, 2, 3, 4, 5]", voters.keySet().toString());
        assertTrue(voters.get(3) + voters.get(5) > seeds * 0.70, voters::toString);
    }

    @Test
    void hostsAlsoLoseSingleLinks() {
        assertTrue(LongStream.range(0, 200)
                .mapToObj(seed -> ScenarioGenerator.generate(seed, Portfolio.GROUPS))
                .flatMap(scenario -> scenario.faults().stream())
                .anyMatch(fault -> fault.shape() == PartitionShape.LINKS));
    }

    private static boolean isBlackout(Scenario scenario) {
        TreeMap<String, TreeSet<Long>> nodesByMoment = new TreeMap<>();
        for (Fault fault : scenario.faults()) {
            if (fault.kind() == FaultKind.CRASH && fault.node() > 0) {
                String moment = fault.trigger() == null ? "at " + fault.atNanos() : "on " + fault.trigger();
                nodesByMoment.computeIfAbsent(moment, m -> new TreeSet<>()).add(fault.node());
            }
        }
        return scenario.nodes() > 1
                && nodesByMoment.values().stream().anyMatch(crashed -> crashed.size() == scenario.nodes());
    }

    @Tag("slow")
    @Test
    void everyTemplateIsDrawnAndSuitsEveryNumberOfNodes() {
        TreeSet<String> seen = new TreeSet<>();
        for (long seed = 0; seed < 1_500; seed++) {
            for (int nodes = 1; nodes <= 5; nodes++) {
                Scenario scenario = ScenarioGenerator.generate(seed, nodes);
                assertSound(scenario);
                if (scenario.profile().startsWith("triggered: ")) {
                    seen.addAll(List.of(
                            scenario.profile().substring("triggered: ".length()).split(", ")));
                }
            }
        }
        assertEquals(Template.values().length + ServerTemplate.values().length, seen.size(), seen::toString);
    }

    /**
     * If this digest changes, every recorded seed gives another run from now on. Saved scenarios stay valid; seeds do
     * not.
     */
    @Test
    void scenariosOfSeedsAreStable() {
        Digest digest = new Digest();
        for (long seed = 0; seed < 200; seed++) {
            digest.add(ScenarioJson.write(ScenarioGenerator.generate(seed, 0)).getBytes(StandardCharsets.UTF_8));
        }
        assertEquals("6ab212b76622962ca7783d6159a3311d", digest.hex());
    }
}
