package dev.seaworthy.sim.report;

import static dev.seaworthy.sim.event.TestEvents.appended;
import static dev.seaworthy.sim.event.TestEvents.batch;
import static dev.seaworthy.sim.event.TestEvents.committed;
import static dev.seaworthy.sim.event.TestEvents.entries;
import static dev.seaworthy.sim.event.TestEvents.fault;
import static dev.seaworthy.sim.event.TestEvents.held;
import static dev.seaworthy.sim.event.TestEvents.received;
import static dev.seaworthy.sim.event.TestEvents.reply;
import static dev.seaworthy.sim.event.TestEvents.request;
import static dev.seaworthy.sim.event.TestEvents.role;
import static dev.seaworthy.sim.event.TestEvents.routed;
import static dev.seaworthy.sim.event.TestEvents.sent;
import static dev.seaworthy.sim.event.TestEvents.synced;
import static dev.seaworthy.sim.event.TestEvents.voters;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.History;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.SharedCampaign;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.MessageEvent.Fate;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.report.Recording.Change;
import dev.seaworthy.sim.report.Recording.Event;
import dev.seaworthy.sim.report.Recording.Kind;
import dev.seaworthy.sim.report.Recording.MessageTransit;
import dev.seaworthy.sim.report.Recording.RecordedOperation;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RunRecorderTest {
    /** A handwritten recording of an election between two nodes with its disk writes, a crash and a client. */
    private static RunRecorder election() {
        RunRecorder recorder = new RunRecorder(null);
        Packet request = request(MessageType.REQUEST_VOTE, 1, 2, 4);
        Packet granted = reply(MessageType.REQUEST_VOTE_REPLY, 2, 1, 4, true, 0);
        recorder.event(1, role(1, "CANDIDATE", 4));
        recorder.event(2, sent(request));
        recorder.event(2, routed(1, 2, 9, 5));
        recorder.event(5, new MessageEvent.Arrived(2, 9));
        recorder.event(5, received(request));
        recorder.event(5, new ProtocolEvent.HardStateSaved(2, 4, Sentence.node(1), 0, false, 3));
        recorder.event(5, new DiskEvent.BatchSubmitted(2, 3, 4, 1, 0, -1, 0, List.of()));
        recorder.event(8, new DiskEvent.Synced(2, 3, 4, 1));
        recorder.event(8, sent(granted));
        recorder.event(8, new MessageEvent.Routed(2, 1, 10, Fate.REPEATED, 11, 12));
        recorder.event(11, new MessageEvent.Arrived(1, 10));
        recorder.event(11, received(granted));
        recorder.event(11, role(1, "LEADER", 4));
        recorder.event(20, new FaultEvent.Begun(fault(7, "crash", "", 2)));
        recorder.event(20, new MachineEvent.Crashed(2, 0, 0, 0));
        return recorder;
    }

    private static List<List<Integer>> causes(RunRecorder recorder) {
        return recorder.recording().events().stream().map(Event::causes).toList();
    }

    @Test
    void everyEventRecordsItsCauses() {
        List<Event> events = election().recording().events();
        assertEquals(
                List.of(
                        List.of(),
                        List.of(),
                        List.of(1), // the receipt is caused by the sending
                        List.of(2), // the write by the receipt
                        List.of(3), // the sync by the write
                        List.of(4), // the vote is sent after the sync
                        List.of(5),
                        List.of(6), // one vote is a quorum
                        List.of(),
                        List.of(8)), // the fault crashes the node
                causes(election()));
        assertEquals(
                List.of(
                        Kind.ROLE,
                        Kind.SENT,
                        Kind.GOT,
                        Kind.WRITE,
                        Kind.SYNCED,
                        Kind.SENT,
                        Kind.GOT,
                        Kind.ROLE,
                        Kind.FAULT,
                        Kind.DOWN),
                events.stream().map(Event::kind).toList());
    }

    @Test
    void messagesAndChangesAreKept() {
        Recording recording = election().recording();
        assertEquals(
                List.of(
                        new MessageTransit(1, "n2", MessageKind.VOTE, Fate.ARRIVES, 5, -1),
                        new MessageTransit(5, "n1", MessageKind.VOTE, Fate.REPEATED, 11, 12)),
                recording.flights());
        assertEquals(
                List.of(
                        new Change(0, 1, "role", List.of("candidate", 4L, 0L)),
                        new Change(3, 2, "batch", List.of(3L, 4L, 1L, 0L, -1L, 0L, List.of())),
                        new Change(4, 2, "synced", List.of(3L, 4L, 1L)),
                        new Change(7, 1, "role", List.of("leader", 4L, 1L)),
                        new Change(9, 2, "down", List.of(0L))),
                recording.changes());
        assertEquals(
                List.of(0, 1, -1, -1, 2, 3, -1, 4, 5, -1, -1, 6, 7, 8, 9),
                recording.numbers(),
                "what happens to a message on its way is shown with the message");
    }

    @Test
    void verdictIsOrderedAfterItsInstantAndCausedByAnEarlierEventOfItsNode() {
        RunRecorder recorder = new RunRecorder(null);
        recorder.event(4, received(request(MessageType.TIMEOUT_NOW, 2, 1, 1)));
        recorder.event(4, synced(2, 1));
        recorder.event(4, new Violated("Transfer", "", Sentence.of("n1 took over"), null));
        recorder.event(4, role(1, "CANDIDATE", 2));
        recorder.event(4, new ProtocolEvent.HardStateSaved(1, 2, null, 0, false, 1));
        Recording recording = recorder.recording();
        List<Event> events = recording.events();
        assertEquals(Kind.BROKEN, events.get(4).kind());
        assertEquals(List.of(0), events.get(4).causes());
        assertEquals(List.of(0, 1, 4, 2, 3), recording.numbers());
        recorder.event(5, committed(1, 1));
        assertEquals(Kind.COMMIT, recorder.recording().events().get(5).kind(), "and before what comes later");
    }

    @Test
    void heldMessageIsCausedByItsHoldAndTheSync() {
        RunRecorder recorder = new RunRecorder(null);
        Packet reply = reply(MessageType.APPEND_ENTRIES_REPLY, 2, 3, 3, true, 7);
        for (int i = 1; i <= 2; i++) {
            recorder.event(i, received(entries(3, 2, 7, 1)));
            recorder.event(i, held(reply, 4));
        }
        recorder.event(5, sent(reply));
        recorder.event(6, synced(2, 3));
        recorder.event(6, sent(reply));
        recorder.event(7, synced(2, 4));
        recorder.event(7, sent(reply, "what it compared is not part of the message"));
        recorder.event(7, sent(reply));
        recorder.event(7, sent(reply));
        List<List<Integer>> causes = causes(recorder);
        assertEquals(
                List.of(
                        List.of(),
                        List.of(), // nothing is synced yet
                        List.of(5), // the sync does not cover the write that it waits for
                        List.of(),
                        List.of(7, 1), // the message held longest is sent first
                        List.of(7, 3),
                        List.of(7)), // this message was not held
                List.of(
                        causes.get(0),
                        causes.get(4),
                        causes.get(6),
                        causes.get(7),
                        causes.get(8),
                        causes.get(9),
                        causes.get(10)));
        assertEquals(List.of(0), causes.get(1), "and the hold knows what was asked");
    }

    @Test
    void writeThatTheStorageRefusedIsNotRecordedAsDone() {
        RunRecorder recorder = new RunRecorder(null);
        recorder.event(4, appended(1, 7, 7, 6));
        recorder.event(4, batch(1, 6, 1));
        recorder.event(5, new ProtocolEvent.SnapshotInstalled(1, 6, 7));
        recorder.event(5, batch(1, 7, 1));
        recorder.event(5, new DiskEvent.BatchRefused(1, 7));
        Recording recording = recorder.recording();
        assertEquals("appends 7..7 [io 6]", recording.events().get(0).what());
        assertEquals(
                "replaces its log with the snapshot of entry 6 [io 7], but nothing was stored",
                recording.events().get(1).what());
        assertEquals(1, recording.changes().size());
    }

    @Test
    void aConfigurationIsKeptWithoutTheOneBefore() {
        RunRecorder recorder = new RunRecorder(null);
        recorder.event(3, new ProtocolEvent.ConfigurationUsed(1, 2, voters(1), voters(1, 2)));
        assertEquals(
                List.of(new Change(0, 1, "members", List.of("voter n1", 2L, List.of(1L), List.of(), List.of()))),
                recorder.recording().changes());
    }

    @Test
    void aTimerHasNoCause() {
        RunRecorder recorder = election();
        recorder.event(11, new MachineEvent.TimerFired(1));
        recorder.event(11, role(1, "FOLLOWER", 4));
        assertEquals(List.of(), recorder.recording().events().get(10).causes());
    }

    @Test
    void operationRecordsItsPositionInTheLog() {
        RunRecorder recorder = new RunRecorder(null);
        recorder.event(1, new ClientEvent.OperationBegun(1, 0, 0, "put k1 c1.0"));
        recorder.event(1, new ClientEvent.RequestSent(1, 0, 1, 2, 3));
        recorder.event(3, new ClientEvent.RequestReceived(1, 0, 1, 2, false));
        recorder.event(6, committed(2, 5));
        recorder.event(6, new ClientEvent.Executed(1, 0, 2, 5));
        recorder.event(6, new ClientEvent.AnswerSent(1, 0, 1, 2, true, "put", 8));
        recorder.event(8, new ClientEvent.AnswerReceived(1, 0, 1, 2, "an answer"));
        recorder.event(8, new ClientEvent.OperationEnded(1, 0, "put k1 c1.0", "done", 5));
        recorder.onHistoryChecked(History.builder().build(), new int[] {0});
        Recording recording = recorder.recording();
        assertEquals(List.of(new RecordedOperation(1, "put k1 c1.0", 0, 6, "done", 5, 6)), recording.operations());
        assertEquals(0, recording.operationIndexes()[0]);
        assertEquals(
                List.of(List.of(), List.of(0), List.of(1), List.of(), List.of(2, 3), List.of(4), List.of(5)),
                causes(recorder));
        assertEquals(
                List.of(MessageKind.CLIENT, MessageKind.CLIENT),
                recording.flights().stream().map(MessageTransit::kind).toList());
    }

    @Tag("slow")
    @Test
    void recordingChangesNothingAndHoldsTheWholeRun() {
        Scenario scenario = ScenarioGenerator.generate(11, 0);
        List<RunEvent> passedOn = new ArrayList<>();
        RunRecorder recorder = new RunRecorder((atNanos, event) -> passedOn.add(event));
        RunResult recorded = ScenarioRun.run(scenario, recorder);
        RunResult alone = ScenarioRun.run(scenario, null);
        List<RunEvent> listened = new ArrayList<>();
        ScenarioRun.run(scenario, (atNanos, event) -> listened.add(event));
        assertEquals(alone.hash(), recorded.hash());
        assertEquals(listened, passedOn);
        Recording recording = recorder.recording();
        assertEquals(alone.hash(), recording.figures().orElseThrow().hash());
        assertEquals(passedOn.size(), recording.numbers().size());
        assertEquals(
                alone.operations(),
                recording.history().orElseThrow().operations().size());
        for (Event event : recording.events()) {
            if (event.kind() == Kind.GOT) {
                Event sent = recording.events().get(event.causes().get(0));
                assertEquals(Kind.SENT, sent.kind(), () -> event + " comes of " + sent);
                assertTrue(sent.atNanos() < event.atNanos(), event::toString);
            }
        }
    }

    @Tag("slow")
    @Test
    void forwardedCallsAreReceived() throws IOException {
        RunRecorder run = new RunRecorder(null);
        ScenarioRun.run(Reports.recorded("144-"), run);
        assertTrue(run.recording().events().stream()
                .anyMatch(it -> it.event() instanceof MessageEvent.Received got
                        && got.message().type() == MessageType.FORWARDING
                        && !it.causes().isEmpty()));
    }

    /** Also after a replica has dropped a frame, and for hosts. */
    @Test
    @Tag("slow")
    void everyReceiptIsCausedByTheSendingOfItsOwnMessage() {
        SharedCampaign.traced().forEach(run -> {
            RunRecorder traced = new RunRecorder(null);
            run.events().forEach(it -> traced.event(it.atNanos(), it.event()));
            List<Recording.Event> events = traced.recording().events();
            for (Recording.Event event : events) {
                if (event.event() instanceof MessageEvent.Received got) {
                    assertEquals(
                            List.of(got.message()),
                            event.causes().stream()
                                    .map(it ->
                                            ((MessageEvent.Sent) events.get(it).event()).message())
                                    .toList(),
                            () -> "seed " + run.scenario().seed());
                }
            }
        });
    }
}
