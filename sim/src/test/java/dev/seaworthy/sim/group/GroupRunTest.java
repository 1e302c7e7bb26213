package dev.seaworthy.sim.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.group.scenario.GroupScenario;
import dev.seaworthy.sim.group.scenario.HostSpec;
import dev.seaworthy.sim.group.scenario.HostStep;
import dev.seaworthy.sim.group.scenario.HostStep.Kind;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupRunTest {
    private static final long MILLIS = 1_000_000;
    private static final long SEEDS = 200;

    private final GroupSimulator simulator = new GroupSimulator();

    @Test
    void firstSeedsAreCleanAndReachEveryProbeAndEveryKindOfStep() {
        CampaignResult result = CampaignResult.sum(LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> CampaignResult.ofOne(simulator.run(seed), 0))
                .toList());

        assertEquals(List.of(), result.findings());
        assertEquals(List.of(), result.totals().probesNeverHit());
        assertEquals(Kind.values().length, result.totals().faults().size());
    }

    @Test
    void sameSeedIsTheSameRunWithOrWithoutATimeline() {
        for (long seed = 1; seed <= 3; seed++) {
            List<TraceLine> lines = new ArrayList<>();
            GroupScenario scenario = GroupScenario.of(seed, GroupScenario.GROUPS_MAX);

            assertEquals(simulator.run(seed), new GroupRun(scenario, new StoreSubject(), lines::add).run());
            assertFalse(lines.isEmpty());
        }
        assertNotEquals(simulator.run(1).hash(), simulator.run(2).hash());
    }

    /** Otherwise a restarted host that replays the catalog in smaller steps creates the replica, and runs it. */
    @Test
    void hostThatSkippedTheCreationOfADeletedGroupRecordsTheDeletion() {
        GroupRun run = new GroupRun(
                scenario(
                        step(2_000, Kind.KILL, 3, 8_000),
                        step(4_000, Kind.CREATE, 1, 0),
                        step(6_000, Kind.DELETE, 1, 0)),
                new StoreSubject());
        assertEquals(Optional.empty(), run.run().violation());
        SimHost host = run.world().host(3);
        assertEquals(GroupStatus.State.DELETED, host.process.host().status(1).state());

        host.failPower();

        assertTrue(host.disk.open(run.world().spec, (lane, work, done) -> {}).catalogVersion() >= 2);
    }

    /** The other hosts regard the old disk as up when the new one is added, which sends nothing by itself. */
    @Test
    void hostWhoseDiskIsReplacedWithinAnElectionTimeoutIsSentTheCatalog() {
        for (int host = 1; host <= 3; host++) {
            GroupScenario plan = scenario(step(4_240, Kind.LOST_DISK, host, 1));
            GroupScenario lost =
                    new GroupScenario(1, 3, 3, host, false, plan.spec(), plan.steps(), plan.healNanos(), 0);

            assertEquals(
                    Optional.empty(),
                    new GroupRun(lost, new StoreSubject()).run().violation());
        }
    }

    @Test
    void hostThatWasDownWhenItWasRemovedStopsItsOldReplicas() {
        List<HostStep> steps = new ArrayList<>();
        for (long group = 1; group <= 3; group++) {
            steps.add(new HostStep(3_000 * MILLIS, Kind.CREATE, 1, group, 0, group));
        }
        steps.add(step(6_000, Kind.KILL, 4, 30_000));
        steps.add(step(7_000, Kind.REMOVE_HOST, 4, 0));
        GroupScenario plan = scenario(steps.toArray(HostStep[]::new));
        List<TraceLine> lines = new ArrayList<>();
        GroupRun run = new GroupRun(
                new GroupScenario(1, 4, 4, 0, false, plan.spec(), steps, plan.healNanos(), 0),
                new StoreSubject(),
                lines::add);

        assertEquals(Optional.empty(), run.run().violation());
        assertTrue(lines.stream().anyMatch(line -> line.toString().contains("has been removed from the cluster")));
    }

    /** A replica that does not know its leader yet would ignore the request, and its group would refuse commands. */
    @Test
    void everyTransferToARestartedHostSucceedsAtOnce() {
        for (long downMillis = 3_000; downMillis < 4_000; downMillis += 23) {
            List<HostStep> steps = new ArrayList<>();
            for (long group = 1; group <= 6; group++) {
                steps.add(new HostStep(3_000 * MILLIS, Kind.CREATE, 1, group, 0, group));
            }
            steps.add(step(9_000, Kind.KILL, 3, downMillis));
            List<TraceLine> lines = new ArrayList<>();
            new GroupRun(scenario(steps.toArray(HostStep[]::new)), new StoreSubject(), lines::add).run();

            long requests = lines.stream()
                    .filter(line -> line.node() == 3 && line.atNanos() > 9_000 * MILLIS)
                    .filter(line -> line.what().matches("gets .* TimeoutNow .*"))
                    .count();
            assertEquals(2, requests, "its share of six groups, after " + downMillis + " ms");
        }
    }

    /**
     * Two lists of hosts with an uncommitted change; a spare host that the operator never gave up; a transfer to a full
     * host; chunks that failed reads held back; a read error that was reported as the shortage before it; a checkpoint
     * that the rate limit cannot move within the usual deadline; a read that waited for a slow group at every step.
     */
    @Test
    void seedsThatOnceFailedAreClean() {
        for (long seed : new long[] {3, 39, 874, 11_289, 201_270, 222_413, 224_610, 249_946}) {
            assertEquals(Optional.empty(), simulator.run(seed).violation(), "seed " + seed);
        }
    }

    private static HostStep step(long atMillis, Kind kind, int host, long forMillis) {
        return new HostStep(atMillis * MILLIS, kind, host, 1, forMillis * MILLIS, atMillis);
    }

    private static GroupScenario scenario(HostStep... steps) {
        HostSpec spec = new HostSpec(
                HostOptions.DEFAULT, StorageLimits.DEFAULT, MarkSync.LATER, 64, 64, 0, MILLIS, MILLIS, true);
        long healNanos = Stream.of(steps)
                        .mapToLong(it -> it.atNanos() + it.forNanos())
                        .max()
                        .orElseThrow()
                + 1;
        return new GroupScenario(1, 3, 3, 0, false, spec, List.of(steps), healNanos, 0);
    }
}
