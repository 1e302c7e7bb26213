package dev.seaworthy.sim.story;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;
import static dev.seaworthy.sim.event.TestEvents.appended;
import static dev.seaworthy.sim.event.TestEvents.committed;
import static dev.seaworthy.sim.event.TestEvents.entries;
import static dev.seaworthy.sim.event.TestEvents.fault;
import static dev.seaworthy.sim.event.TestEvents.held;
import static dev.seaworthy.sim.event.TestEvents.reply;
import static dev.seaworthy.sim.event.TestEvents.role;
import static dev.seaworthy.sim.event.TestEvents.routed;
import static dev.seaworthy.sim.event.TestEvents.sent;
import static dev.seaworthy.sim.event.TestEvents.started;
import static dev.seaworthy.sim.event.TestEvents.synced;
import static dev.seaworthy.sim.event.TestEvents.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.QuorumCount;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.TestEvents;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoryTest {
    private static final Violation TWO_LEADERS =
            violation("ElectionSafety", node(3), " became leader of ", term(4), ", which ", node(1), " already led");

    private static final Violation OF_LOG = violation("LogMatching", "the logs differ");
    private static final Violation OF_READ = violation("ReadIndex", "a read is stale");

    private final List<TracedRun.Timed> events = new ArrayList<>();

    private static Violation violation(String property, Object... story) {
        return new Violation(new Violated(property, "", Sentence.of(story), null), 90_000_000);
    }

    private void at(long millis, RunEvent event) {
        events.add(new TracedRun.Timed(millis * 1_000_000, event));
    }

    private String story(Violation violation) {
        return Story.of(new TracedRun(Optional.of(violation), events));
    }

    private static ProtocolEvent.OwnEntryAppended noOp(int node, long index, long io) {
        return new ProtocolEvent.OwnEntryAppended(node, index, "no-op", io);
    }

    @Test
    void storyListsVotesAndCrashesInOrder() {
        at(0, started(1, 0, 0));
        at(10, role(1, "CANDIDATE", 4));
        at(12, sent(reply(MessageType.REQUEST_VOTE_REPLY, 2, 1, 4, true, 0)));
        at(13, new MachineEvent.Crashed(2, 1, 2, 0));
        at(14, role(1, "LEADER", 4));
        at(20, new FaultEvent.Begun(fault(3, "partition", "isolate", 1)));
        at(21, new FaultEvent.Begun(fault(4, "loss", "", 0)));
        at(50, started(2, 3, 0));
        at(60, sent(reply(MessageType.REQUEST_VOTE_REPLY, 2, 3, 4, true, 0)));
        assertEquals("""
                What led to it:
                     10.0 ms  n1 campaigned in term 4
                     12.0 ms  n2 granted its vote to n1 in term 4
                     13.0 ms  n2 crashed and lost 1 of 2 unsynced writes
                     14.0 ms  n1 became leader of term 4
                     20.0 ms  n1 was cut off by a partition
                     21.0 ms  message loss began
                     50.0 ms  n2 restarted in term 3 with entries up to 0
                     60.0 ms  n2 granted its vote to n3 in term 4
                Then, at 90.0 ms, ElectionSafety was violated: n3 became leader of term 4, which n1 already led.""", story(TWO_LEADERS));
    }

    @Test
    void storyBeginsWithTheConflictingWritesAndOmitsIrrelevantEvents() {
        at(10, role(1, "LEADER", 1));
        at(11, noOp(1, 1, 2));
        at(20, new ProtocolEvent.SnapshotTaken(3, 1));
        at(21, new ProtocolEvent.LogCompacted(3, 1, 1, 4));
        at(30, role(2, "LEADER", 2));
        at(31, noOp(2, 2, 3));
        at(40, appended(1, 2, 3, 5));
        at(50, new FaultEvent.Healed());
        at(60, sent(reply(MessageType.REQUEST_VOTE_REPLY, 3, 1, 2, false, 0), "the log is behind"));
        assertEquals("""
                What led to it:
                     10.0 ms  n1 became leader of term 1
                     30.0 ms  n2 became leader of term 2
                     31.0 ms  n2 wrote entry 2 of term 2
                     40.0 ms  n1 wrote entry 2 of term 1, different from n2's of term 2
                     60.0 ms  n3 refused n1 its vote in term 2: the log is behind
                Then, at 90.0 ms, ElectionSafety was violated: n3 became leader of term 4, which n1 already led.""", story(TWO_LEADERS));
    }

    @Test
    void storyOfACommitNamesTheCountedCopiesAndHowTheEntryReachedDisks() {
        Violation violation = violation(
                "DurableOnQuorum", "the committed entry of ", index(2), ", ", term(1), " was on no disk but n2's");
        at(1, role(1, "CANDIDATE", 1));
        at(2, sent(reply(MessageType.REQUEST_VOTE_REPLY, 2, 1, 1, false, 0), "it already voted for n2"));
        at(3, sent(reply(MessageType.REQUEST_VOTE_REPLY, 3, 1, 1, true, 0)));
        at(4, role(1, "LEADER", 1));
        at(5, committed(1, 1, "n1 n3", "n1 n2 n3", true));
        at(6, noOp(1, 2, 3));
        at(7, appended(2, 2, 2, 8));
        at(8, synced(2, 7));
        at(9, synced(2, 9));
        at(
                10,
                new ProtocolEvent.Committed(
                        1,
                        2,
                        new QuorumCount(
                                QuorumCount.Of.COPIES,
                                "n2",
                                "voters n2 n3",
                                "2",
                                2,
                                false,
                                "n1",
                                "; this is not a quorum")));
        assertEquals("""
                What led to it:
                      4.0 ms  n1 became leader of term 1
                      5.0 ms  n1 committed up to entry 1, stored by n1 n3 of the voters n1 n2 n3 (configuration of entry 1)
                      6.0 ms  n1 appended entry 2 in write io 3
                      7.0 ms  n2 appended entry 2 in write io 8
                      9.0 ms  n2 synced write io 8, which put entry 2 on its disk
                     10.0 ms  n1 committed up to entry 2 though only n2 of the voters n2 n3 had it, 2 were needed \
                (configuration of entry 2); n1 had it too but did not vote in that configuration; this is not a quorum
                Then, at 90.0 ms, DurableOnQuorum was violated: the committed entry of index 2, term 1 was on no disk \
                but n2's.""", story(violation));
    }

    @Test
    void commitOfAnEntryThatNoNodeHasIsDescribedAsSuch() {
        at(4, role(1, "LEADER", 1));
        at(5, committed(1, 1, "", "n1", false));
        String story = story(violation("DurableOnQuorum", "n1 commits ", index(1), ", which nobody has"));
        assertTrue(story.contains("committed up to entry 1 though none of the voters n1 had it, 1 was needed"), story);
    }

    @Test
    void unansweredRequestIsDescribedWithTheLostMessage() {
        at(4, role(1, "LEADER", 1));
        at(5, committed(1, 1, "n1 n2", "n1 n2", true));
        at(6, committed(1, 2, "n1 n2", "n1 n2", true));
        at(7, sent(entries(1, 2, 0, 0)));
        at(7, routed(1, 2, 1, -1));
        at(8, sent(entries(1, 2, 3, 2)));
        at(8, routed(1, 2, 2, -1));
        at(9, sent(entries(1, 2, 5, 1)));
        at(9, routed(1, 2, 3, -1));
        at(10, sent(entries(1, 2, 0, 0)));
        at(10, routed(1, 2, 4, -1));
        assertEquals("""
                What led to it:
                      4.0 ms  n1 became leader of term 1
                      6.0 ms  n1 committed up to entry 2, stored by n1 n2 of the voters n1 n2 (configuration of entry 1)
                      9.0 ms  n1 sent n2 entry 5, which was lost
                Then, at 900.0 ms, Liveness was violated: c1 has waited 13584 ms.""", story(new Violation("Liveness", "c1 has waited 13584 ms", 900_000_000)));
    }

    @Test
    void storyMentionsDiskCorruptionAndUnsyncedBytes() {
        at(5, new MachineEvent.Crashed(1, 0, 0, 171));
        at(6, new DiskEvent.Rotted(1, "the snapshot"));
        at(7, new MachineEvent.StartRefused(1, "the snapshot is damaged"));
        at(8, new MachineEvent.Killed(2, 0));
        at(9, new FaultEvent.Healed());
        at(9, new MachineEvent.Killed(3, 0));
        assertEquals("""
                What led to it:
                      5.0 ms  n1 crashed and lost some or all of 171 unsynced bytes of snapshots
                      6.0 ms  n1 suffered bit rot in the snapshot
                      7.0 ms  n1 refused to start: the snapshot is damaged
                      8.0 ms  n2 was killed
                      9.0 ms  the cluster was healed; n3 was stopped to finish its upgrade as part of the heal
                Then, at 90.0 ms, Recovery was violated: n1 cannot start.""", story(new Violation("Recovery", "n1 cannot start", 90_000_000)));
    }

    @Test
    void storyNamesTheSyncThatAReplyAwaitedAndWhatARestartLost() {
        Violation violation =
                violation("PersistBeforeSend", node(2), " acknowledged ", index(7), " while its disk held nothing");
        at(1, committed(2, 3));
        at(2, new MachineEvent.Crashed(2, 0, 0, 0));
        at(3, started(2, 1, 4));
        at(4, appended(2, 7, 7, 2));
        at(5, held(reply(MessageType.APPEND_ENTRIES_REPLY, 2, 3, 1, true, 7), 2));
        at(6, new ProtocolEvent.EntriesRemoved(2, 7, 5));
        at(7, appended(2, 7, 8, 6));
        at(8, held(reply(MessageType.APPEND_ENTRIES_REPLY, 2, 3, 3, true, 7), 4));
        at(9, held(reply(MessageType.APPEND_ENTRIES_REPLY, 2, 3, 3, true, 7), 4));
        at(10, synced(2, 4));
        assertEquals("""
                What led to it:
                      1.0 ms  n2 committed up to entry 3
                      2.0 ms  n2 crashed
                      3.0 ms  n2 restarted in term 1 with entries up to 4, no longer knowing that entries up to 3 \
                were committed
                      4.0 ms  n2 appended entry 7 in write io 2
                      6.0 ms  n2 removed its entries from 7 on
                      7.0 ms  n2 appended entry 7 in write io 6
                      8.0 ms  n2 held its acknowledgment of entry 7 to n3 until write io 4 was synced, although \
                write io 6 contains that entry
                Then, at 90.0 ms, PersistBeforeSend was violated: n2 acknowledged index 7 while its disk held nothing.""", story(violation));
    }

    @Test
    void storyDescribesWhatAConfigurationReplacesAndWhatAReadSaw() {
        at(10, new ProtocolEvent.ConfigurationUsed(1, 5, voters(1, 2), voters(1, 2, 3)));
        QuorumCount alone = TestEvents.count(QuorumCount.Of.ACKNOWLEDGEMENTS, "n1", "n1", true);
        at(20, new ProtocolEvent.ReadConfirmed(1, 3, 0, false, alone));
        at(30, new ProtocolEvent.ReadConfirmed(2, 4, 7, false, null));
        assertEquals("""
                What led to it:
                     10.0 ms  n1 adopted the configuration of entry 5, voters n1 n2 (before: voters n1 n2 n3)
                     20.0 ms  n1 confirmed a read of the initial state
                     30.0 ms  n2 confirmed a read at index 7
                Then, at 90.0 ms, ReadIndex was violated: a read is stale.""", story(OF_READ));
        assertFalse(story(OF_LOG).contains("confirmed a read"));
    }

    @Test
    void repeatedEventOfANodeIsDescribedOnceDespiteInterleaving() {
        RunEvent refusal = sent(reply(MessageType.PRE_VOTE_REPLY, 2, 3, 3, false, 0), "it hears from its leader n1");
        at(10, refusal);
        at(11, committed(1, 4));
        at(12, refusal);
        at(13, committed(2, 4));
        at(14, refusal);
        assertEquals("""
                What led to it:
                     10.0 ms  n2 told n3 that it would not vote for it in term 3: it hears from its leader n1
                     11.0 ms  n1 committed up to entry 4
                     13.0 ms  n2 committed up to entry 4
                     14.0 ms  n2 told n3 that it would not vote for it in term 3: it hears from its leader n1
                Then, at 90.0 ms, LogMatching was violated: the logs differ.""", story(OF_LOG));
    }

    @Test
    void storyOfALongRunKeepsWhatTheViolationNames() {
        for (int i = 1; i <= 60; i++) {
            at(i, committed(5, 100 + i));
        }
        at(61, role(1, "LEADER", 4));
        for (int i = 62; i <= 80; i++) {
            at(i, committed(5, 100 + i));
        }
        String story = story(violation("LogMatching", node(1), " has another entry of ", term(4)));
        assertTrue(story.contains("n1 became leader of term 4"), story);
        assertTrue(story.length() < 1_200, story);
    }

    @Tag("slow")
    @Test
    void aCleanRunHasNoStory() {
        TracedRun run = TracedRun.of(
                (scenario, listener) -> ScenarioRun.run(scenario, listener).violation(),
                ScenarioGenerator.generate(1, 3));
        assertEquals("", Story.of(run));
    }
}
