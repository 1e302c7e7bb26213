package dev.seaworthy.sim.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.schedule.Bounds;
import dev.seaworthy.sim.schedule.Move;
import dev.seaworthy.sim.schedule.Reduction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reductions save states and lose nothing. Verdicts differ only for broken cores: see the command's test. */
class SearchReductionsTest {
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "SYMMETRY, 3, 3, ELECTIONS LATE_SYNCS",
        "SYMMETRY, 3, 1, settled PROPOSALS HEARTBEATS",
        "SUBSUMPTION, 2, 2, ELECTIONS ELECTIONS CRASHES",
        "SUBSUMPTION, 3, 3, ELECTIONS CRASHES",
        "ANSWERS, 2, 2, ELECTIONS ELECTIONS STEP_DOWNS",
        "STALENESS, 2, 2, ELECTIONS ELECTIONS STEP_DOWNS PROPOSALS",
        "STALENESS, 2, 2, ELECTIONS ELECTIONS CRASHES LATE_SYNCS",
        "BOOKKEEPING, 2, 1, ELECTIONS PROPOSALS CHANGES",
        "BOOKKEEPING, 2, 2, ELECTIONS SNAPSHOTS PROPOSALS LATE_SYNCS"
    })
    void eachReductionReachesTheSameSituationsAsEarly(Reduction reduction, int nodes, int voters, String words) {
        compare(Searches.bounds(nodes, voters, words), EnumSet.complementOf(EnumSet.of(reduction)));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"3, settled ELECTIONS", "2, ELECTIONS CRASHES LATE_SYNCS", "2, settled leases READS TRANSFERS"})
    void allReductionsTogetherReachTheSameSituationsAsTheUnreducedSearch(int nodes, String words) {
        compare(Searches.bounds(nodes, nodes, words), EnumSet.noneOf(Reduction.class));
    }

    @Tag("slow")
    @Test
    void foldedSyncsReachOnlyWhatSeparateSyncsDo() {
        Bounds bounds = Searches.bounds(3, 3, "ELECTIONS PROPOSALS SNAPSHOTS");
        BreadthFirstSearch search = Searches.completed(bounds, EnumSet.allOf(Reduction.class));
        NodeGraph nodes = search.graph.nodes;
        StatePath trail = new StatePath(search.graph, search.table);
        int syncs = 0;
        for (int row = 1; row < search.table.size(); row++) {
            NodeEdge folded = search.table.edge(row);
            int before = trail.walkTo(search.table.parent(row)).node(folded.node());
            NodeEdge edge = nodes.edge(before, folded.stimulus().late);
            List<Stimulus> sent = new ArrayList<>(List.of(edge.output().sent()));
            for (; nodes.state(edge.next()).host().isDiskBehind(); syncs++) {
                Move.Kind sync =
                        nodes.state(edge.next()).host().unsynced.isEmpty() ? Move.Kind.SYNC_SNAPSHOT : Move.Kind.SYNC;
                edge = nodes.edge(edge.next(), new Stimulus(Move.of(folded.node(), sync), HostState.Watermarks.NONE));
                Collections.addAll(sent, edge.output().sent());
            }
            assertEquals(folded.next(), edge.next());
            assertEquals(List.of(folded.output().sent()), sent);
        }
        assertTrue(syncs > 100, syncs + " syncs");
    }

    @Test
    void aCoreThatActsOnAStaleMessageRefutesStaleness() {
        StaleMessageFilter inTerm2 = new StaleMessageFilter(2, true, true);
        Message vote = new Message.RequestVoteReply(MemberName.first(2), MemberName.first(1), 1, true);
        inTerm2.verify(vote, 2, List.of(new Observation.Decided(new Effect.Ignore(vote, Reason.STALE_TERM))));
        assertThrows(StaleMessageFilter.RefutedException.class, () -> inTerm2.verify(vote, 2, List.of()));
    }

    private static void compare(Bounds bounds, Set<Reduction> fewer) {
        BreadthFirstSearch plain = Searches.completed(bounds, fewer);
        BreadthFirstSearch reduced = Searches.completed(bounds, EnumSet.allOf(Reduction.class));
        Map<Long, Integer> expected = Searches.situations(bounds, plain);
        Map<Long, Integer> actual = Searches.situations(bounds, reduced);
        assertTrue(expected.keySet().equals(actual.keySet()), actual.size() + " situations for " + expected.size());
        // Answers that are not made at once count as steps.
        assertTrue(!fewer.contains(Reduction.ANSWERS) || expected.equals(actual), "some take other numbers of steps");
        assertTrue(reduced.table.kept() < plain.table.kept(), "no state was saved");
    }
}
