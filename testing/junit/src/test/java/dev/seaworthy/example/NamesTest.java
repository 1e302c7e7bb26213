package dev.seaworthy.example;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.junit.typed.ServiceSimulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;

@Tag("slow")
public class NamesTest {
    private static final List<String> PATHS = List.of("/a", "/b", "/c", "/a/a", "/a/b", "/b/a", "/a/a/a");

    public static final ServiceSimulation<Names> SIMULATION = ServiceSimulation.of(NameRules.SERVICE)
            .calls((names, turn) -> {
                var inode = names.create(turn.oneOf(PATHS), Set.of("d1", "d2"), Duration.ofMillis(500));
                names.renew(inode.id(), Duration.ofMillis(turn.below(100)));
                names.seal(inode.id());
            })
            .calls((names, turn) -> names.rename(turn.oneOf(PATHS), turn.oneOf(PATHS)))
            .calls((names, turn) -> names.delete(turn.oneOf(PATHS)))
            .calls((names, turn) -> names.tree(turn.oneOf(PATHS)))
            .invariant("no orphans", tx -> new NameRules(tx).subtree(0).count() == tx.size(NameRules.INODES));

    @SimulationTest(seeds = 30)
    void namesSurvive(Trial trial) {
        trial.run(SIMULATION);
    }
}
