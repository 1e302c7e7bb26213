package dev.seaworthy.sim.report;

import dev.seaworthy.checker.History;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.NodeEvent;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.ProtocolEvent.Write;
import dev.seaworthy.sim.event.RunEnded;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence.Name;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.report.Recording.Change;
import dev.seaworthy.sim.report.Recording.Event;
import dev.seaworthy.sim.report.Recording.MessageTransit;
import dev.seaworthy.sim.story.GroupView;
import dev.seaworthy.sim.story.TracedRun.Timed;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Listens to one run and records what its report shows. Not thread safe. */
public final class RunRecorder implements RunSink {
    private final RunSink reader;

    /** Which group to show is known only at the end. */
    private final List<Timed> received = new ArrayList<>();

    private final List<Timed> run = new ArrayList<>();
    private final List<Integer> numbers = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final List<MessageTransit> flights = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final CausalGraph causes = new CausalGraph();
    /**
     * Pending violations. They are appended after all events of their instant, because their cause may be reported
     * after them.
     */
    private final List<Verdict> verdicts = new ArrayList<>();

    /**
     * A violation reported by an oracle, its number in the run, and the number of the event that the report was to show
     * next at that time.
     */
    private record Verdict(long atNanos, Violated violated, int number, int next) {}

    private final ClientOperations clientOperations = new ClientOperations();
    private Optional<History> history = Optional.empty();
    private int[] recorded = {};
    private Optional<RunEnded> figures = Optional.empty();

    /** @param reader also receives the events; null for none */
    public RunRecorder(RunSink reader) {
        this.reader = reader;
    }

    @Override
    public void event(long atNanos, RunEvent event) {
        if (reader != null) {
            reader.event(atNanos, event);
        }
        received.add(new Timed(atNanos, event));
    }

    private void record(Timed timed) {
        long atNanos = timed.atNanos();
        RunEvent event = timed.event();
        run.add(timed);
        numbers.add(-1);
        if (event instanceof Violated violated) {
            verdicts.add(new Verdict(atNanos, violated, run.size() - 1, events.size()));
        } else if (event.line() == null || event instanceof MessageEvent && !(event instanceof NodeEvent)) {
            note(atNanos, event);
        } else {
            show(atNanos, event);
        }
    }

    @Override
    public void onHistoryChecked(History judged, int[] operationNumbers) {
        history = Optional.of(judged);
        recorded = operationNumbers.clone();
    }

    /** The recording of the run. */
    public Recording recording() {
        GroupView.of(received).forEach(this::record);
        received.clear();
        showVerdicts();
        int[] deedNumbers = new int[recorded.length];
        for (int i = 0; i < recorded.length; i++) {
            deedNumbers[i] = clientOperations.numberOf(recorded[i]);
        }
        return new Recording(
                List.copyOf(run),
                List.copyOf(numbers),
                UnstoredWrites.marked(events, changes),
                List.copyOf(flights),
                List.copyOf(changes),
                clientOperations.all(),
                history,
                deedNumbers,
                figures);
    }

    /**
     * Appends the pending violations after all events of their instant. The cause is the last event before the
     * violation, at the place that goes on after it: an oracle may judge a step before the step is reported.
     */
    private void showVerdicts() {
        for (Verdict verdict : verdicts) {
            Event next = verdict.next() < events.size() ? events.get(verdict.next()) : null;
            int cause = verdict.next() - 1;
            while (cause >= 0
                    && next != null
                    && next.atNanos() == verdict.atNanos()
                    && !events.get(cause).place().equals(next.place())) {
                cause--;
            }
            numbers.set(verdict.number(), events.size());
            events.add(new Event(verdict.atNanos(), verdict.violated(), cause < 0 ? List.of() : List.of(cause), false));
        }
        verdicts.clear();
    }

    /** Adds an event that the report shows. */
    private void show(long atNanos, RunEvent event) {
        if (!verdicts.isEmpty() && atNanos > verdicts.get(0).atNanos()) {
            showVerdicts();
        }
        int number = events.size();
        events.add(new Event(atNanos, event, causes.of(number, atNanos, event), false));
        numbers.set(run.size() - 1, number);
        if (event instanceof ClientEvent by) {
            client(atNanos, number, by);
        } else if (event instanceof NodeEvent at) {
            node(at);
        }
    }

    private void client(long atNanos, int number, ClientEvent event) {
        if (event instanceof ClientEvent.OperationBegun begun) {
            clientOperations.begun(number, begun);
        } else if (event instanceof ClientEvent.OperationEnded ended) {
            clientOperations.ended(number, ended);
        } else if (event instanceof ClientEvent.RequestSent request) {
            addTransit(number, "n" + request.node(), request.arrivesNanos());
        } else if (event instanceof ClientEvent.AnswerSent answer) {
            addTransit(number, "c" + answer.client(), answer.arrivesNanos());
            clientOperations.answered(atNanos, answer);
        }
    }

    private void addTransit(int sent, String to, long arrivesNanos) {
        MessageEvent.Fate fate = arrivesNanos < 0 ? MessageEvent.Fate.LOST : MessageEvent.Fate.ARRIVES;
        flights.add(new MessageTransit(sent, to, MessageKind.CLIENT, fate, arrivesNanos, -1));
    }

    /** Keeps what changes a node's known state. */
    private void node(NodeEvent event) {
        if (event instanceof ProtocolEvent.RoleChanged role) {
            change(event, "role", role.role().toLowerCase(Locale.ROOT), role.term(), role.leader());
        } else if (event instanceof MachineEvent.Started s) {
            change(event, "started", s.term(), s.vote(), s.base(), s.baseTerm(), s.entries());
        } else if (event instanceof DiskEvent.Synced synced) {
            change(event, "synced", synced.io(), synced.term(), synced.vote());
        } else if (event instanceof ProtocolEvent.Committed commit) {
            change(event, "commit", commit.index());
        } else if (event instanceof ProtocolEvent.ConfigurationUsed used) {
            change(
                    event,
                    "members",
                    used.members().toString(),
                    used.index(),
                    nodes(used.members().voters()),
                    nodes(used.members().outgoing()),
                    nodes(used.members().learners()));
        } else if (event instanceof MachineEvent.Crashed crashed) {
            change(event, "down", (long) crashed.lost());
        } else if (event instanceof MachineEvent.Killed) {
            change(event, "down", 0L);
        } else if (event instanceof MachineEvent.DiskReplaced) {
            change(event, "wiped");
        } else if (event instanceof MachineEvent.HostStarted) {
            change(event, "up");
        } else if (event instanceof MachineEvent.Paused) {
            change(event, "paused");
        } else if (event instanceof MachineEvent.Resumed) {
            change(event, "resumed");
        } else if (event instanceof ProtocolEvent.Halted) {
            change(event, "halted");
        }
    }

    private static List<Long> nodes(List<Name> members) {
        return members.stream().map(member -> member.ref().number()).toList();
    }

    /** Handles an event that the report does not show by itself. */
    private void note(long atNanos, RunEvent event) {
        if (event instanceof MessageEvent.Routed routed) {
            int sent = events.size() - 1;
            causes.onSent(routed.frame(), sent);
            if (events.get(sent).event() instanceof MessageEvent.Sent it) {
                flights.add(new MessageTransit(
                        sent,
                        "n" + routed.to(),
                        MessageKind.of(it.message()),
                        routed.fate(),
                        routed.arrivesNanos(),
                        routed.againNanos()));
            }
        } else if (event instanceof MessageEvent.Arrived frame) {
            causes.arrived(frame.frame());
        } else if (event instanceof MachineEvent.TimerFired timer) {
            causes.timer(timer);
        } else if (event instanceof MachineEvent.TriggerPulled trigger) {
            causes.pulled(trigger);
        } else if (event instanceof DiskEvent.BatchSubmitted b) {
            change(b, "batch", b.io(), b.term(), b.vote(), b.truncateFrom(), b.base(), b.baseTerm(), b.entries());
            moveToItsLastWrite(atNanos, b);
        } else if (event instanceof DiskEvent.BatchRefused refused) {
            forgetBatch(refused);
        } else if (event instanceof ProtocolEvent.Applied applied) {
            change(applied, "applied", applied.index());
        } else if (event instanceof ClientEvent.Executed executed) {
            clientOperations.executed(atNanos, executed);
        } else if (event instanceof RunEnded ended) {
            figures = Optional.of(ended);
        }
    }

    /** A batch is submitted at the end of a node's turn, but the log has changed with the events of its writes. */
    private void moveToItsLastWrite(long atNanos, DiskEvent.BatchSubmitted batch) {
        for (int i = events.size() - 1; i >= 0 && events.get(i).atNanos() == atNanos; i--) {
            if (events.get(i).event() instanceof Write write
                    && write.node() == batch.node()
                    && write.io() == batch.io()) {
                Change last = changes.removeLast();
                int at = changes.size();
                while (at > 0 && changes.get(at - 1).after() > i) {
                    at--;
                }
                changes.add(at, new Change(i, last.node(), last.what(), last.details()));
                return;
            }
        }
    }

    /** Drops the last batch, which the storage refused: none of it was written. */
    private void forgetBatch(DiskEvent.BatchRefused refused) {
        for (int i = changes.size() - 1; i >= 0; i--) {
            if (changes.get(i).what().equals("batch") && changes.get(i).node() == refused.node()) {
                changes.remove(i);
                return;
            }
        }
    }

    private void change(NodeEvent event, String what, Object... details) {
        changes.add(new Change(events.size() - 1, event.node(), what, List.of(details)));
    }
}
