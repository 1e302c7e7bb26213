package dev.seaworthy.sim.explore;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEnded;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.narration.EventEmitter;
import dev.seaworthy.sim.narration.StoredEntries;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.schedule.ClusterShape;
import dev.seaworthy.sim.schedule.ReplayResult;
import dev.seaworthy.sim.story.TracedRun;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Turns the observations of one schedule into the events of a run. They are passed on at the end, because the event of
 * a message that leaves says when it arrives.
 */
final class ScheduleEvents {
    private final ClusterShape shape;
    private final RunSink listener;
    private final Map<Integer, EventEmitter> narrators = new TreeMap<>();
    private final List<TracedRun.Timed> events = new ArrayList<>();

    /** The number of each message's newest frame, which is the place of its route among the events. */
    private final Map<Message, Integer> frames = new LinkedHashMap<>();

    private final TreeMap<Integer, Long> reads = new TreeMap<>();
    private long readsServed;
    private long nanos;

    ScheduleEvents(ClusterShape shape, RunSink listener) {
        this.shape = shape;
        this.listener = listener;
    }

    void observe(int move, int node, Observation what, RaftCore core) {
        nanos = move * ReplayResult.MOVE_NANOS;
        EventEmitter narrator = narrators.get(node);
        switch (what) {
            case Observation.Decided it -> emit(narrator.decided(it.effect(), core));
            case Observation.Left it -> {
                emit(narrator.sent(it.message()));
                frames.put(it.message(), events.size());
                emit(new MessageEvent.Routed(
                        node, ClusterTemplate.node(it.message().to()), events.size(), MessageEvent.Fate.LOST, -1, -1));
            }
            case Observation.Got it -> {
                arrive(frames.get(it.message()));
                emit(narrator.received(it.message(), core));
            }
            case Observation.Submitted it ->
                emit(StoredEntries.submitted(node, it.batch(), command -> Optional.of("a command")));
            case Observation.Durable it ->
                emit(StoredEntries.synced(node, it.io(), it.disk().hardState()));
            case Observation.Booted it -> {
                narrators.put(node, new EventEmitter(node));
                emit(StoredEntries.started(node, it.disk(), command -> Optional.of("a command")));
            }
            case Observation.PowerLost it -> emit(new MachineEvent.Crashed(node, it.batches(), it.batches(), 0));
            case Observation.ChangeAsked it -> {
                String voters = it.change().target().voters().stream()
                        .map(MemberName::of)
                        .collect(Collectors.joining(", "));
                emit(new OperatorEvent.Asked(node, "to change the voters to " + voters));
            }
            default -> observeStateMachine(node, what);
        }
    }

    private void observeStateMachine(int node, Observation what) {
        if (what instanceof Observation.EntryApplied it) {
            emit(new ProtocolEvent.Applied(node, it.entry().index()));
        } else if (what instanceof Observation.Captured it) {
            emit(new ProtocolEvent.SnapshotTaken(node, it.snapshot().last().index()));
        } else if (what instanceof Observation.Loaded it) {
            emit(new ProtocolEvent.SnapshotRestored(node, it.snapshot().last().index()));
        } else if (what instanceof Observation.ReadBegun it) {
            int client = OracleAdapter.client(shape, node, it.slot());
            long operation = reads.merge(client, 1L, Long::sum);
            emit(new ClientEvent.OperationBegun(client, operation, -1, "read"));
            emit(new ClientEvent.RequestSent(client, operation, 1, node, nanos));
            emit(new ClientEvent.RequestReceived(client, operation, 1, node, true));
        } else if (what instanceof Observation.ReadServed it) {
            int client = OracleAdapter.client(shape, node, it.slot());
            String answer = "the state of index " + it.appliedIndex();
            readsServed++;
            emit(new ClientEvent.AnswerSent(client, reads.get(client), 1, node, true, answer, nanos));
        }
    }

    void elapsed(int move) {
        nanos = move * ReplayResult.MOVE_NANOS;
        for (int node = 1; node <= shape.nodes(); node++) {
            emit(new MachineEvent.ClockJumped(node, Limits.DEFAULT.electionTimeoutMinNanos()));
        }
    }

    void end(int moves, OracleAdapter referee) {
        nanos = moves * ReplayResult.MOVE_NANOS;
        emit(referee.violated());
        Digest hash = new Digest();
        events.forEach(timed -> hash.add(String.valueOf(timed.event().line()).getBytes(StandardCharsets.UTF_8)));
        Oracles oracles = referee.oracles();
        emit(new RunEnded(hash.hex(), moves, nanos, oracles.elections(), oracles.committedIndex(), readsServed, 0));
        events.forEach(timed -> listener.event(timed.atNanos(), timed.event()));
    }

    private void arrive(int frame) {
        MessageEvent.Routed route = (MessageEvent.Routed) events.get(frame).event();
        RunEvent known = route.arrivesNanos() < 0
                ? new MessageEvent.Routed(route.from(), route.to(), frame, MessageEvent.Fate.ARRIVES, nanos, -1)
                : new MessageEvent.Routed(
                        route.from(), route.to(), frame, MessageEvent.Fate.REPEATED, route.arrivesNanos(), nanos);
        events.set(frame, new TracedRun.Timed(events.get(frame).atNanos(), known));
        emit(new MessageEvent.Arrived(route.to(), frame));
    }

    private void emit(RunEvent event) {
        if (event != null) {
            events.add(new TracedRun.Timed(nanos, event));
        }
    }
}
