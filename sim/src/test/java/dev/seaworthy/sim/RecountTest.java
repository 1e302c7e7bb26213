package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.CoreStart;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.entry.EntryBatch;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.sim.event.ProtocolEvent.Committed;
import dev.seaworthy.sim.event.ProtocolEvent.ReadConfirmed;
import dev.seaworthy.sim.event.QuorumCount;
import dev.seaworthy.sim.narration.QuorumRecount;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.story.TracedRun;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecountTest {
    private static final Configuration THREE =
            new Configuration(List.of(member(1), member(2), member(3)), List.of(), List.of());
    private static final Configuration DEMOTED =
            new Configuration(List.of(member(2), member(3)), List.of(), List.of(member(1)));

    private final QuorumRecount recount = new QuorumRecount();
    private final RaftCore core = core();

    /** Makes the core the leader of term 1, with entry 1 on its disk. */
    private void lead() {
        recount.decided(new Effect.ActivateConfiguration(0, THREE), core);
        recount.decided(new Effect.ChangeRole(RoleName.LEADER, 1, 1, Reason.ELECTION_WON), core);
    }

    private void hear(long from, long index, long read) {
        recount.onMessage(
                new Message.AppendEntriesReply(member(from), member(1), 1, true, index, EntryId.ZERO, read, 0), core);
    }

    @Test
    void commitReportsTheReplicasWithTheEntryAndTheConfiguration() {
        lead();
        hear(2, 1, 0);
        assertEquals(
                "n1 n2 of the voters n1 n2 n3 have it, 2 needed (configuration of entry 0)",
                recount.copies(1, core).present());
    }

    @Test
    void anEntryThatIsNotOnItsOwnDiskIsNotCounted() {
        lead();
        hear(2, 2, 0);
        assertEquals(
                "only n2 of the voters n1 n2 n3 has it, 2 needed (configuration of entry 0); its own copy is not"
                        + " known to be on its disk; this is not a quorum",
                recount.copies(2, core).present());
    }

    @Test
    void countByThePreviousConfigurationIsReportedAsSuch() {
        lead();
        recount.decided(new Effect.ActivateConfiguration(1, DEMOTED), core);
        hear(2, 1, 0);
        String expected = "only n2 of the voters n2 n3 has it, 2 needed (configuration of entry 1); n1 has it too, but"
                + " is not a voter in that configuration; in the earlier configuration of entry 0, voters n1 n2 n3, it would be a quorum";
        assertEquals(expected, recount.copies(1, core).present());
        // The leader steps down with the same event, and the core forgets what it knew.
        recount.decided(new Effect.AdvanceCommit(1), core);
        assertEquals(expected, recount.copies(1, core).present());
        hear(3, 1, 0);
        assertTrue(recount.copies(1, core).present().startsWith("n2 n3 of the voters n2 n3 have it"));
    }

    @Test
    void readReportsTheMembersThatConfirmedIt() {
        lead();
        hear(2, 1, 3);
        hear(3, 1, 4);
        assertTrue(recount.acknowledgements(3, core).present().startsWith("n1 n2 n3 of the voters n1 n2 n3 ack"));
        assertEquals(
                "only n1 of the voters n1 n2 n3 acknowledges it as leader, 2 needed (configuration of entry 0); this is"
                        + " not a quorum",
                recount.acknowledgements(5, core).present());
    }

    @Test
    void configurationReportsWhichOneItReplaces() {
        assertNull(recount.before(0));
        lead();
        recount.decided(new Effect.ActivateConfiguration(1, DEMOTED), core);
        assertEquals("voters n1 n2 n3", recount.before(1).toString());
    }

    @Tag("slow")
    @Test
    void engineCountsQuorumsCorrectlyInEveryRun() {
        List<QuorumCount> counted = new ArrayList<>();
        int[] leased = new int[1];
        SharedCampaign.traced()
                .limit(12)
                .flatMap(run -> run.events().stream())
                .map(TracedRun.Timed::event)
                .forEach(event -> {
                    if (event instanceof Committed commit && commit.count() != null) {
                        counted.add(commit.count());
                    } else if (event instanceof ReadConfirmed read && read.count() != null) {
                        counted.add(read.count());
                    } else if (event instanceof ReadConfirmed read && read.byLease()) {
                        leased[0]++;
                    }
                });
        assertTrue(counted.size() > 100, () -> "" + counted.size());
        assertEquals(
                List.of(), counted.stream().filter(count -> !count.isQuorum()).toList());
        assertEquals(2, counted.stream().map(QuorumCount::of).distinct().count());
        assertTrue(counted.stream().anyMatch(count -> count.needed().contains(" and ")), "joint configurations");
        assertTrue(leased[0] > 0);
    }

    private static Member member(long node) {
        return new Member(node, 100);
    }

    private static RaftCore core() {
        Entries log = new EntryBatch(List.of(new LogEntry(1, 1, EntryKind.NOOP, new byte[0])));
        return new RaftCore(
                CoreOptions.of(member(1), ScenarioGenerator.generate(1, 0).limits(), 1),
                CoreStart.of(THREE, new HardState(1, member(1), 0, false), log, 0));
    }
}
