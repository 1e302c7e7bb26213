package dev.seaworthy.sim.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.disk.BackingStoreFactory;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One member of a cluster was formatted as a cluster of its own. As soon as the others reach it, it has to stop
 * answering: otherwise, there would be two answers to one linearizable read.
 */
@Tag("slow")
class MismatchedInitialMembersTest {
    private static final long SEEDS = 60;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    /** Runs nodes, network and disks, but neither clients nor faults. */
    private static void runUntil(World world, BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            world.step();
            assertTrue(world.now() < PATIENCE_NANOS, "it does not come about");
        }
    }

    /** The oracles of a database need a whole run, and a single committed log. */
    private static Scenario inMemory(long seed) {
        Portfolio portfolio = Portfolio.ofNodes(5);
        Scenario scenario = ScenarioGenerator.generate(seed, portfolio);
        boolean hasDatabase = Boolean.TRUE.equals(scenario.durable())
                || (scenario.server() != null && scenario.server().hasDurableApplication());
        return hasDatabase ? ScenarioGenerator.generateWithoutServer(seed, portfolio) : scenario;
    }

    private static boolean isHalted(SimNode node) {
        return node.core().isHalted();
    }

    @Test
    void aMemberThatWasFormattedAloneStopsAnswering() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Scenario scenario = inMemory(seed);
            World world = new World(scenario, null);
            MemberCluster cluster = new MemberCluster(world, new StoreSubject(), BackingStoreFactory.NONE);
            SimNode alone = cluster.node(1);
            alone.storage.replaceDisk();
            alone.format(Configuration.ofVoters(List.of(alone.member())));
            alone.start();
            List<ReadOutcome> answers = new ArrayList<>();
            runUntil(world, alone::isLeader);
            runUntil(world, () -> alone.core().commitIndex() > 0);
            for (int id = 2; id <= scenario.nodes(); id++) {
                cluster.node(id).start();
            }
            runUntil(world, () -> isHalted(alone));
            alone.replica().read(new byte[0], answers::add);
            alone.run();
            assertEquals(1, answers.size(), "seed " + seed);
            assertInstanceOf(ReadOutcome.Failed.class, answers.get(0), "seed " + seed);
            for (int id = 2; id <= scenario.nodes(); id++) {
                assertTrue(!isHalted(cluster.node(id)), "seed " + seed + " halts n" + id);
            }
        }
    }
}
