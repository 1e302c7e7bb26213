package dev.seaworthy.sim.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.RaftSimulator;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.group.driver.HostRun;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.HostSpec;
import dev.seaworthy.sim.scenario.HostStep;
import dev.seaworthy.sim.scenario.HostStep.Kind;
import dev.seaworthy.sim.scenario.MachineSpec;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.scenario.ShardScenarios;
import dev.seaworthy.sim.scenario.StoreSpec;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import dev.seaworthy.sim.story.TracedRun;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GroupRunTest {
    private static final long MILLIS = 1_000_000;
    private static final long SEEDS = 200;
    private static final long DISASTERS = Depth.of(20, 100);

    private final List<TracedRun.Timed> lines = new ArrayList<>();

    @Tag("slow")
    @Test
    void firstSeedsAreCleanAndReachEveryProbeAndEveryKindOfStep() {
        CampaignResult result = CampaignResult.sum(LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> CampaignResult.ofOne(run(seed), 0))
                .toList());

        assertEquals(List.of(), result.findings());
        assertEquals(List.of(), result.totals().probesNeverHit());
        // There are 31 kinds of faults, and partitions are counted under two names. Two steps are for shards.
        assertEquals(Kind.values().length - 2 + 32, result.totals().faults().size());
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"SAVE_ALL", "RESTORE_ALL"})
    void bankIsSavedAndRestored(Kind kind) {
        String done = kind == Kind.SAVE_ALL ? "the operator saves all groups" : "group 1: restored";
        // Other faults of a scenario can rule out its restore.
        assertTrue(LongStream.rangeClosed(1, 20)
                .mapToObj(ShardScenarios::ofBank)
                .filter(it -> it.hosts().steps().stream().anyMatch(step -> step.kind() == kind))
                .anyMatch(scenario -> {
                    List<String> events = new ArrayList<>();
                    RunResult result =
                            new RaftSimulator().run(scenario, (_, event) -> events.add(String.valueOf(event.line())));
                    assertEquals(Optional.empty(), result.violation());
                    return events.stream().anyMatch(it -> it.contains(done));
                }));
    }

    @Tag("slow")
    @Test
    void sameSeedIsTheSameRunWithOrWithoutATimeline() {
        for (long seed = 1; seed <= 3; seed++) {
            List<RunEvent> events = new ArrayList<>();
            Scenario saved =
                    ScenarioJson.read(ScenarioJson.write(ScenarioGenerator.generate(seed, Portfolio.GROUPS)), "saved");
            assertEquals(run(seed), new RaftSimulator().run(saved, (at, event) -> events.add(event)));
            assertFalse(events.isEmpty());
        }
        assertNotEquals(run(1).hash(), run(2).hash());
    }

    /** Otherwise a restarted host that replays the catalog in smaller steps creates the replica, and runs it. */
    @Test
    void hostThatSkippedTheCreationOfADeletedGroupRecordsTheDeletion() {
        ScenarioRun run = prepare(
                3,
                fault(2_000, FaultKind.KILL, 3, 8_000),
                List.of(step(4_000, Kind.CREATE, 1), step(6_000, Kind.DELETE, 1)));
        assertEquals(Optional.empty(), run.run().violation());
        SimHost host = ((HostRun) run.cluster()).hosts().host(3);
        assertEquals(GroupStatus.State.DELETED, host.process.host().status(1).state());

        host.crash();

        assertTrue(host.disk
                        .open(((HostRun) run.cluster()).hosts().spec, (lane, work, done) -> {})
                        .catalogVersion()
                >= 2);
    }

    /** The other hosts regard the old disk as up when the new one is added, which sends nothing by itself. */
    @Tag("slow")
    @Test
    void hostWhoseDiskIsReplacedWithinAnElectionTimeoutIsSentTheCatalog() {
        for (int host = 1; host <= 3; host++) {
            assertEquals(
                    Optional.empty(),
                    prepare(3, fault(4_240, FaultKind.WIPE, host, 1), List.of())
                            .run()
                            .violation());
        }
    }

    @Tag("slow")
    @Test
    void hostThatWasDownWhenItWasRemovedStopsItsOldReplicas() {
        List<HostStep> steps = new ArrayList<>();
        for (long group = 1; group <= 3; group++) {
            steps.add(new HostStep(3_000 * MILLIS, Kind.CREATE, 1, group, 0, group));
        }
        steps.add(step(7_000, Kind.REMOVE_HOST, 4));
        ScenarioRun run = prepare(4, fault(6_000, FaultKind.KILL, 4, 30_000), steps);

        assertEquals(Optional.empty(), run.run().violation());
        assertTrue(lines.stream().anyMatch(line -> line.toString().contains("has been removed from the cluster")));
    }

    /** A replica that does not know its leader yet would ignore the request, and its group would refuse commands. */
    @Tag("slow")
    @Test
    void everyTransferToARestartedHostSucceedsAtOnce() {
        for (long downMillis = 3_000; downMillis < 4_000; downMillis += Depth.of(161, 23)) {
            List<HostStep> steps = new ArrayList<>();
            for (long group = 1; group <= 6; group++) {
                steps.add(new HostStep(3_000 * MILLIS, Kind.CREATE, 1, group, 0, group));
            }
            prepare(3, fault(9_000, FaultKind.KILL, 3, downMillis), steps).run();

            long requests = lines.stream()
                    .filter(line -> line.event().place().equals("n3") && line.atNanos() > 9_000 * MILLIS)
                    .filter(line -> String.valueOf(line.event().line()).matches("g.: gets .* TimeoutNow .*"))
                    .count();
            assertEquals(2, requests, "its share of six groups, after " + downMillis + " ms");
        }
    }

    /** In some of these disasters, a lost host returns between the save of a survivor and its restore. */
    @Tag("slow")
    @Test
    void recoveriesLoseNoWriteOfASurvivorAndHaltNoOldHost() {
        // These refusals take many disasters.
        List<String> unseen = new ArrayList<>(
                Depth.IS_FULL
                        ? List.of("which would be lost", "runs release 0.3.0", "may run release 0.3.0")
                        : List.of());
        for (long seed = 1; seed <= (unseen.isEmpty() ? DISASTERS : 500); seed++) {
            HostStep disaster = new HostStep(0, Kind.DISASTER, 1, 1, 0, seed);
            ScenarioRun run = prepare(3 + (int) seed % 3, fault(100, FaultKind.KILL, 1, 1), List.of(disaster));
            assertEquals(Optional.empty(), run.run().violation(), "disaster " + seed);
            lines.stream()
                    .map(Object::toString)
                    .filter(it -> it.contains("nothing was changed"))
                    .forEach(refusal -> unseen.removeIf(refusal::contains));
        }
        assertEquals(List.of(), unseen);
    }

    /** Some of these faults damage a block that begins with the first key of a replica. */
    @Tag("slow")
    @Test
    void damagedBlockCostsNoReplicaBeforeIt() {
        List<HostStep> steps = LongStream.rangeClosed(1, 3)
                .mapToObj(group -> new HostStep(3_000 * MILLIS, Kind.CREATE, 1, group, 0, group))
                .toList();
        int rebuilds = 0;
        for (int id = 1; id <= 80; id++) {
            Fault fault = new Fault(id, FaultKind.BIT_ROT, null, 1, 5_000 * MILLIS, null, MILLIS);
            assertEquals(Optional.empty(), prepare(3, fault, steps).run().violation(), "fault " + id);
            rebuilds += lines.stream().anyMatch(it -> it.toString().contains("rebuilds its log")) ? 1 : 0;
        }
        assertTrue(rebuilds > 0);
    }

    private static RunResult run(long seed) {
        return new RaftSimulator().run(ScenarioGenerator.generate(seed, Portfolio.GROUPS), null);
    }

    private static HostStep step(long atMillis, Kind kind, int host) {
        return new HostStep(atMillis * MILLIS, kind, host, 1, 0, atMillis);
    }

    private static Fault fault(long atMillis, FaultKind kind, int host, long forMillis) {
        return new Fault(1, kind, null, host, atMillis * MILLIS, null, forMillis * MILLIS);
    }

    /** A run with the settings of production. */
    private ScenarioRun prepare(int hosts, Fault fault, List<HostStep> steps) {
        HostOptions usual = HostOptions.DEFAULT;
        StorageLimits storage = StorageLimits.DEFAULT;
        int fragileHost = fault.kind().losesData() ? (int) fault.node() : 0;
        StoreSpec store = fault.kind() == FaultKind.BIT_ROT ? new StoreSpec(200, 20_000) : null;
        HostSpec spec = new HostSpec(
                usual.memoryBytesMax(),
                usual.snapshotBytesPerSecond(),
                usual.groupsPerHostMax(),
                true,
                storage.stalledNanos(),
                storage.pollNanos(),
                1_024,
                64,
                64,
                0,
                MILLIS,
                fragileHost,
                0,
                steps);
        Scenario scenario = new Scenario(
                Scenario.FORMAT,
                1,
                "test",
                hosts,
                hosts,
                usual.limits(),
                ReplicaSpec.PLAIN,
                new NetworkSpec(MILLIS / 4, MILLIS / 2, 0, 0, 0, 0, true, MILLIS, 1L << 24),
                new DiskSpec(0, 0, 0, 0, storage.mergeBytesMax(), null, null, storage.markNanos(), store),
                Collections.nCopies(hosts, MachineSpec.PLAIN),
                null,
                new WorkloadSpec(1, 1, 1, 0, 0, 0, 1, 1, 1),
                List.of(),
                List.of(fault),
                fault.atNanos() + fault.forNanos() + 1,
                null,
                null,
                null,
                null,
                null,
                spec);
        lines.clear();
        return new ScenarioRun(scenario, new StoreSubject(), (at, event) -> lines.add(new TracedRun.Timed(at, event)));
    }
}
