package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.testing.Credits.Bug;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InMemorySimulationTest {
    static class MemoryCredits extends Credits implements InMemoryStateMachine {
        private TreeMap<String, String> values = new TreeMap<>();

        MemoryCredits(Bug bug, int version, int noise) {
            super(bug, version, noise);
        }

        @Override
        long get(String key) {
            return Long.parseLong(values.getOrDefault(key, "0"));
        }

        @Override
        void put(String key, long value) {
            values.put(key, Long.toString(value));
        }

        @Override
        public byte[] query(byte[] query) {
            if (bug == Bug.QUERY_WRITES) {
                put("reads", get("reads") + 1);
            }
            return bytes(get(text(query)));
        }

        @Override
        public SnapshotView snapshot() {
            TreeMap<String, String> state = bug == Bug.VIEW_SHARES_STATE ? values : new TreeMap<>(values);
            if (bug == Bug.SNAPSHOT_WITHOUT_A_KEY) {
                state.remove("bob");
            }
            return out -> {
                out.write(bytes(state));
                if (bug == Bug.VIEW_USED_UP) {
                    state.clear();
                }
            };
        }

        @Override
        public void restore(InputStream in) throws IOException {
            values = FileCredits.parse(text(in.readAllBytes()));
            if (bug == Bug.RESTORE_WITHOUT_A_KEY) {
                values.remove("bob");
            }
        }
    }

    static Simulation simulation(Bug bug) {
        AtomicInteger instances = new AtomicInteger();
        Simulation simulation =
                Credits.checked(Simulation.of(() -> new MemoryCredits(bug, 2, instances.incrementAndGet())));
        return bug == Bug.NONE || bug == Bug.UNGATED
                ? simulation.upgradingFrom(() -> new MemoryCredits(Bug.NONE, 1, 0))
                : simulation;
    }

    @Tag("slow")
    @Test
    void upgradePassesAndTheWorkloadSeesEventsAndCallsOfBothVersions() {
        TreeSet<String> seen = new TreeSet<>();

        SimulationResult result = simulation(Bug.NONE)
                .workload(turn -> {
                    turn.events("reset").forEach(user -> seen.add("reset " + Credits.text(user)));
                    seen.add(turn.lastCall() == null ? "none" : turn.lastCall().function());
                    return Credits.next(turn);
                })
                .seeds(1, 30)
                .run();

        assertTrue(result.isClean(), result::toString);
        assertEquals(List.of("add", "double", "none", "read", "reset ann", "reset bob"), List.copyOf(seen));
    }

    @Test
    void followersForwardCommandsAsInARaftServer() {
        Simulation simulation = simulation(Bug.NONE);
        List<String> lines = new ArrayList<>();
        assertEquals(
                Optional.empty(),
                simulation.runs().run(simulation.scenario(2), (at, event) -> lines.add(String.valueOf(event.line()))));
        assertTrue(lines.stream().anyMatch(line -> line.contains("Forwarding")));
    }

    @Test
    void digestOfTheUserDoesNotHideADifferenceOfStates() {
        class WithEmptyDigest extends MemoryCredits implements Digested {
            WithEmptyDigest(int instance) {
                super(Bug.NONE, 2, 0);
                put("never read", instance);
            }

            @Override
            public StateDigest digest() {
                return new StateDigest(0, 0);
            }
        }
        AtomicInteger instances = new AtomicInteger();
        Simulation simulation = Credits.checked(Simulation.of(() -> new WithEmptyDigest(instances.incrementAndGet())));

        assertEquals(
                "StateMachineSafety",
                DurableSimulationTest.firstFailure(simulation.withoutScratchChecks())
                        .property());
    }

    @Test
    void modelThatIgnoresTimersRejectsTheirEffects() {
        assertEquals(
                "AsSpecified",
                DurableSimulationTest.firstFailure(simulation(Bug.NONE).timers(timerId -> null))
                        .property());
    }

    @Test
    void upgradeFromADurableMachineIsRejected() {
        assertThrows(
                IllegalStateException.class,
                () -> simulation(Bug.NONE).upgradingFrom(FileCredits.factory(Bug.NONE, 1)));
    }
}
