package dev.seaworthy.sim.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.Workers;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.schedule.Bounds;
import dev.seaworthy.sim.schedule.ClusterShape;
import dev.seaworthy.sim.schedule.Exploration;
import dev.seaworthy.sim.schedule.Reduction;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BreadthFirstSearchTest {
    private static final Set<Reduction> ALL = EnumSet.allOf(Reduction.class);

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "ELECTIONS CRASHES LATE_SYNCS, PowerLost[batches=1]",
        "settled ELECTIONS PROPOSALS, TruncateLog",
        "ELECTIONS SNAPSHOTS, Loaded",
        "settled CHANGES, reason=REMOVED",
        "settled STEP_DOWNS, reason=QUORUM_LOST",
        "settled TRANSFERS, reason=TRANSFER_TIMED_OUT",
        "settled READS FORWARDED_READS, Got[message=ReadIndexReply",
        "settled leases ELECTIONS READS, 'ReadBegun[slot=0], Decided[effect=ReadReady'"
    })
    void everyScheduleIsSafeAndOneReachesTheExpectedObservation(String words, String sight) {
        Bounds bounds = Searches.bounds(3, 3, words);
        BreadthFirstSearch search = Searches.completed(bounds, ALL);
        assertTrue(IntStream.range(1, search.table.size())
                .mapToObj(row -> search.table.edge(row).output())
                .distinct()
                .anyMatch(output -> Arrays.toString(output.observations()).contains(sight)));
    }

    @Test
    void theOrderInWhichSharesRunChangesNothing() {
        Bounds bounds = Searches.bounds(3, 3, "ELECTIONS PROPOSALS");
        Workers backwards = tasks -> IntStream.range(0, tasks.size())
                .forEach(i -> tasks.get(tasks.size() - 1 - i).run());
        Exploration forwards = new CoreExplorer().explore(bounds, ALL, Workers.CALLER, coverage -> true);
        assertEquals(Exploration.Ending.COMPLETE, forwards.ending());
        assertEquals(forwards, new CoreExplorer().explore(bounds, ALL, backwards, coverage -> true));
    }

    @Test
    void fullHeapEndsTheSearchWithAPartialResult() {
        Exploration result = new CoreExplorer()
                .explore(Searches.bounds(3, 3, "ELECTIONS"), ALL, Workers.CALLER, coverage -> {
                    if (coverage.depth() == 4) {
                        throw new OutOfMemoryError();
                    }
                    return true;
                });
        assertEquals(Exploration.Ending.OUT_OF_MEMORY, result.ending());
        assertEquals(4, result.coverage().depth());
    }

    @Test
    void anEntryOfAnEarlierTermIsNotSafeOnAMajority() {
        ClusterTemplate blueprint = new ClusterTemplate(new ClusterShape(3, 3, false, 1));
        IntFunction<Restored> disk = term -> new Restored(
                blueprint.initial,
                HardState.INITIAL,
                null,
                List.of(new LogEntry(1, term, EntryKind.NOOP, ClusterTemplate.NOTHING)));
        EntryId committed = new EntryId(2, 1);
        assertNull(
                ElectabilityCheck.check(new Restored[] {null, disk.apply(2), disk.apply(2), disk.apply(1)}, committed));
        assertEquals(
                "n3 could win an election with the log on its disk, which lacks the committed entry 1 of term 2",
                ElectabilityCheck.check(new Restored[] {null, disk.apply(2), disk.apply(2), disk.apply(3)}, committed)
                        .story()
                        .words());
    }
}
