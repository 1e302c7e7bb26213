package dev.seaworthy.sim.report;

import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.ClientEvent.AnswerReceived;
import dev.seaworthy.sim.event.ClientEvent.AnswerSent;
import dev.seaworthy.sim.event.ClientEvent.OperationBegun;
import dev.seaworthy.sim.event.ClientEvent.RequestReceived;
import dev.seaworthy.sim.event.ClientEvent.RequestSent;
import dev.seaworthy.sim.event.DiskEvent.Synced;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MachineEvent.Resumed;
import dev.seaworthy.sim.event.MachineEvent.Started;
import dev.seaworthy.sim.event.MessageEvent.Held;
import dev.seaworthy.sim.event.MessageEvent.Received;
import dev.seaworthy.sim.event.MessageEvent.Sent;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.ProtocolEvent.Committed;
import dev.seaworthy.sim.event.ProtocolEvent.ReadConfirmed;
import dev.seaworthy.sim.event.ProtocolEvent.RoleChanged;
import dev.seaworthy.sim.event.ProtocolEvent.Write;
import dev.seaworthy.sim.event.RunEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Determines which earlier events caused an event. The receipt of a message is caused by its sending; what a node does
 * at an instant, by what it received then; a sync, by the writes it covers; a delayed send, by the hold and the sync
 * that released it; an election or a commit, by a quorum of replies. Actions of a node's timer have no cause. For a
 * single run.
 */
final class CausalGraph {
    /** An event that makes a node act, and its time. */
    private record Start(long atNanos, int event) {}

    /** A reply that counts toward an election or a commit. */
    private record Answer(long term, long index, int event) {}

    private final TreeMap<String, Start> starts = new TreeMap<>();
    private final TreeMap<String, Start> turns = new TreeMap<>();
    private final TreeMap<String, Integer> last = new TreeMap<>();
    private final TreeMap<Integer, List<Answer>> votes = new TreeMap<>();
    /** By node and the member that replied, the newest acknowledgement. */
    private final TreeMap<Integer, TreeMap<String, Answer>> acks = new TreeMap<>();

    private final TreeMap<Integer, TreeMap<Long, Integer>> unsynced = new TreeMap<>();
    private final TreeMap<Long, Integer> sent = new TreeMap<>();
    /** By attempt: the events that sent the request, received it, and sent the answer. */
    private final TreeMap<String, Integer> asked = new TreeMap<>();

    private final TreeMap<String, Integer> taken = new TreeMap<>();
    private final TreeMap<String, Integer> answered = new TreeMap<>();
    private final TreeMap<Integer, Integer> pulled = new TreeMap<>();
    private final HeldMessages holds = new HeldMessages();
    private Start lastFault = new Start(-1, -1);
    private long arrived = -1;

    /** The message with this number was sent by this event. */
    void onSent(long frame, int event) {
        sent.put(frame, event);
    }

    /** The next message that a node receives has this number. */
    void arrived(long frame) {
        arrived = frame;
    }

    /** The node's timer fired: what the node does now has no cause. */
    void timer(MachineEvent.TimerFired timer) {
        starts.remove(timer.place());
    }

    /** A trigger fired for a fault. The cause of the fault is the node's last event. */
    void pulled(MachineEvent.TriggerPulled trigger) {
        pulled.put(trigger.fault(), last.getOrDefault(trigger.place(), -1));
    }

    /**
     * Returns the causes of the event that is about to get the number {@code number}, and records the event as a
     * possible cause of later ones.
     */
    List<Integer> of(int number, long atNanos, RunEvent event) {
        List<Integer> causes = new ArrayList<>();
        if (event instanceof ClientEvent ofClient) {
            client(causes, number, atNanos, ofClient);
        } else if (event instanceof Received received) {
            add(causes, sent.getOrDefault(arrived, -1));

            counts(number, received);
        } else if (event instanceof Synced synced) {
            synced(causes, synced);
            holds.synced(synced.node(), synced.io(), atNanos);
        } else if (event instanceof Started started) {
            add(causes, faultAt(atNanos));
            add(causes, last.getOrDefault(started.place(), -1));
            forget(started.node());
        } else if (event instanceof FaultEvent.Begun begun) {
            add(causes, pulled.getOrDefault(begun.fault().id(), -1));
        } else if (isEffectOfFault(event)) {
            add(causes, faultAt(atNanos));
        } else {
            add(causes, at(starts, event.place(), atNanos));
            if (event instanceof Sent now) {
                add(causes, holds.released(now, atNanos));
            } else if (event instanceof RoleChanged change && change.isLeader()) {
                won(causes, change);
            } else if (event instanceof Committed commit) {
                acknowledged(causes, commit);
            }
        }
        note(number, atNanos, event);
        return causes;
    }

    private static boolean isEffectOfFault(RunEvent event) {
        return event instanceof MachineEvent.Crashed
                || event instanceof MachineEvent.Killed
                || event instanceof MachineEvent.DiskReplaced
                || event instanceof MachineEvent.Paused
                || event instanceof Resumed;
    }

    private int faultAt(long atNanos) {
        return lastFault.atNanos() == atNanos ? lastFault.event() : -1;
    }

    private void forget(int node) {
        votes.remove(node);
        acks.remove(node);
        unsynced.remove(node);
        holds.started(node);
    }

    private void client(List<Integer> causes, int number, long atNanos, ClientEvent event) {
        switch (event) {
            case RequestReceived request -> {
                String attempt = attempt(request, request.attempt());
                add(causes, asked.getOrDefault(attempt, -1));
                taken.put(attempt, number);
            }
            case AnswerReceived answer -> add(causes, answered.getOrDefault(attempt(answer, answer.attempt()), -1));
            case AnswerSent answer -> {
                String attempt = attempt(answer, answer.attempt());
                add(causes, taken.getOrDefault(attempt, -1));
                add(causes, at(turns, answer.place(), atNanos));
                add(causes, at(starts, answer.place(), atNanos));
                answered.put(attempt, number);
            }
            default -> {
                add(causes, at(starts, event.place(), atNanos));
                if (event instanceof RequestSent request) {
                    asked.put(attempt(request, request.attempt()), number);
                }
            }
        }
    }

    private static String attempt(ClientEvent event, int attempt) {
        return event.name() + " " + attempt;
    }

    private void note(int number, long atNanos, RunEvent event) {
        Start here = new Start(atNanos, number);
        boolean isStart = event instanceof Received
                || event instanceof RequestReceived
                || event instanceof AnswerReceived
                || event instanceof Synced
                || event instanceof Started
                || event instanceof Resumed
                || event instanceof OperationBegun
                || event instanceof FaultEvent;
        if (isStart) {
            starts.put(event.place(), here);
        } else if (event instanceof Committed || event instanceof ReadConfirmed || event instanceof RoleChanged) {
            turns.put(event.place(), here);
        } else if (event instanceof Held held) {
            holds.held(held, number);
        } else if (event instanceof Write write) {
            unsynced.computeIfAbsent(write.node(), any -> new TreeMap<>()).put(write.io(), number);
        }
        if (event instanceof FaultEvent) {
            lastFault = here;
        }
        last.put(event.place(), number);
    }

    private void synced(List<Integer> causes, Synced synced) {
        TreeMap<Long, Integer> writes = unsynced.get(synced.node());
        if (writes != null) {
            writes.headMap(synced.io(), true).values().forEach(write -> add(causes, write));
            writes.headMap(synced.io(), true).clear();
        }
    }

    private void counts(int number, Received received) {
        Packet message = received.message();
        Answer answer = new Answer(message.term(), message.index(), number);
        if (message.agrees() && message.type() == MessageType.REQUEST_VOTE_REPLY) {
            votes.computeIfAbsent(received.node(), any -> new ArrayList<>()).add(answer);
        } else if (message.agrees() && message.type() == MessageType.APPEND_ENTRIES_REPLY) {
            acks.computeIfAbsent(received.node(), any -> new TreeMap<>())
                    .put(message.from().words(), answer);
        }
    }

    private void won(List<Integer> causes, RoleChanged change) {
        for (Answer vote : votes.getOrDefault(change.node(), List.of())) {
            if (vote.term() == change.term()) {
                add(causes, vote.event());
            }
        }
    }

    private void acknowledged(List<Integer> causes, Committed commit) {
        for (Answer ack : acks.getOrDefault(commit.node(), new TreeMap<>()).values()) {
            if (ack.index() >= commit.index()) {
                add(causes, ack.event());
            }
        }
    }

    private static int at(TreeMap<String, Start> known, String place, long atNanos) {
        Start start = known.get(place);
        return start != null && start.atNanos() == atNanos ? start.event() : -1;
    }

    private static void add(List<Integer> causes, int event) {
        if (event >= 0 && !causes.contains(event)) {
            causes.add(event);
        }
    }
}
