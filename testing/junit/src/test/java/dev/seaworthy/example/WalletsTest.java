package dev.seaworthy.example;

import static dev.seaworthy.example.Wallets.Rules.BALANCES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.junit.typed.ShardedSimulation;
import dev.seaworthy.sim.shard.AllGroups;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.ServiceClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WalletsTest {
    private static final List<String> OWNERS = List.of("ann", "bob", "cem", "dev");

    @SimulationTest(seeds = 6)
    void moneyIsConserved(Trial trial) {
        trial.run(ServiceSimulation.of(Wallets.Rules.SERVICE)
                .inShards(3)
                .clients(WalletsTest::transferOnce)
                .invariant("money is conserved", all -> booked(all) + underWay(all) == 0)
                .sometimes("a credit is under way", all -> underWay(all) > 0)
                .eventually("all money has arrived", all -> booked(all) == 0));
    }

    private static void transferOnce(ServiceClient<Wallets> client, Turn turn) {
        Wallets wallets = client.withIdempotencyKey("transfer " + turn.unique()).blocking();
        String from = turn.oneOf(OWNERS);
        String to = turn.oneOf(OWNERS);
        try {
            wallets.transfer(from, to, 5);
        } catch (CallFailedException e) {
            turn.sleep(Duration.ofSeconds(2));
            wallets.transfer(from, to, 5);
        }
    }

    private static long booked(AllGroups all) {
        return all.scan(BALANCES).mapToLong(Map.Entry::getValue).sum();
    }

    private static long underWay(AllGroups all) {
        return all.callsUnderWay().stream()
                .mapToLong(it -> (Long) it.arguments().getFirst())
                .sum();
    }

    private static ShardedSimulation<Wallets> transfers() {
        return ServiceSimulation.of(Wallets.Rules.SERVICE).inShards(3).clients(WalletsTest::transferOnce);
    }

    private static String firstViolationOf(ShardedSimulation<Wallets> simulation) {
        GroupSimulation hosts = simulation.onHosts();
        return LongStream.rangeClosed(1, 10)
                .mapToObj(seed -> hosts.replay(hosts.scenario(seed)))
                .flatMap(it -> it.stream().map(Object::toString))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void eachKindOfConditionCanFail() {
        String always = firstViolationOf(transfers().invariant("no money travels", all -> booked(all) == 0));
        assertTrue(always.contains("'no money travels' does not hold after entry"), always);
        String eventually = firstViolationOf(transfers().eventually("money appears", all -> booked(all) > 0));
        assertTrue(eventually.contains("'money appears' does not hold at the end"), eventually);
        String client = firstViolationOf(
                transfers().clients((it, _) -> assertEquals(1, it.blocking().balance("eva"))));
        assertTrue(client.contains("a client's script threw"), client);
    }

    @SimulationTest(seeds = 1)
    void situationThatNoSeedReachesFailsTheTest(Trial trial) {
        ShardedSimulation<Wallets> simulation = transfers().sometimes("money appears", all -> booked(all) > 0);
        String failure =
                assertThrows(AssertionError.class, () -> trial.run(simulation)).getMessage();
        assertTrue(failure.contains("money appears"), failure);
    }

    @Test
    void seedIsTheSameRunAlthoughClientsHaveThreads() {
        assertEquals(
                transfers().onHosts().seeds(1, 2).run().hash(),
                transfers().onHosts().seeds(1, 2).run().hash());
    }
}
