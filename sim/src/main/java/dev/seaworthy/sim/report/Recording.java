package dev.seaworthy.sim.report;

import dev.seaworthy.checker.History;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.MessageEvent.Fate;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEnded;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.story.TracedRun;
import java.util.List;
import java.util.Optional;

/**
 * What a report shows of a run.
 *
 * @param run everything that happened, in order
 * @param numbers for each event of {@code run}, its number in {@code events}; -1 if the report does not show it
 * @param events the events that the report shows, numbered from 0 in the order in which they happened
 * @param flights all messages
 * @param changes the changes of the nodes' states, in order
 * @param operations the client operations, in order
 * @param history the clients' history as it was checked; empty if the run ended before that
 * @param operationIndexes for each operation of {@code history}, by index, its number in {@code operations}
 * @param figures the totals of the run; empty if it crashed
 */
public record Recording(
        List<TracedRun.Timed> run,
        List<Integer> numbers,
        List<Event> events,
        List<MessageTransit> flights,
        List<Change> changes,
        List<RecordedOperation> operations,
        Optional<History> history,
        int[] operationIndexes,
        Optional<RunEnded> figures) {
    /** The kind of an event, which determines how the page draws it. */
    @SuppressWarnings("ImmutableEnumChecker") // The list cannot be modified.
    public enum Kind {
        OTHER("other"),
        SENT("sent", MessageEvent.Sent.class, ClientEvent.RequestSent.class, ClientEvent.AnswerSent.class),
        GOT("got", MessageEvent.Received.class, ClientEvent.RequestReceived.class, ClientEvent.AnswerReceived.class),
        WRITE("write", ProtocolEvent.Write.class),
        SYNCED("synced", DiskEvent.Synced.class),
        ROLE("role", ProtocolEvent.RoleChanged.class),
        COMMIT("commit", ProtocolEvent.Committed.class),
        DOWN(
                "down",
                MachineEvent.Crashed.class,
                MachineEvent.Killed.class,
                MachineEvent.DiskReplaced.class,
                MachineEvent.Paused.class,
                ProtocolEvent.Halted.class),
        STARTED("started", MachineEvent.Started.class, MachineEvent.HostStarted.class, MachineEvent.Resumed.class),
        FAULT("fault", FaultEvent.class),
        BEGINS("begins", ClientEvent.OperationBegun.class),
        ENDS("ends", ClientEvent.OperationEnded.class),
        BROKEN("broken", Violated.class),
        HELD("held", MessageEvent.Held.class);

        private final String code;
        private final List<Class<?>> events;

        Kind(String code, Class<?>... events) {
            this.code = code;
            this.events = List.of(events);
        }

        /** The name of the kind in the page's scripts. */
        String code() {
            return code;
        }

        private static Kind of(RunEvent event) {
            for (Kind kind : values()) {
                if (kind.events.stream().anyMatch(type -> type.isInstance(event))) {
                    return kind;
                }
            }
            return OTHER;
        }
    }

    /**
     * An event that the report shows.
     *
     * @param atNanos when it happened, in virtual nanoseconds
     * @param causes the events without which it would not have happened then, as far as known
     * @param isUnstored whether it is a write that never reached the storage
     */
    public record Event(long atNanos, RunEvent event, List<Integer> causes, boolean isUnstored) {
        /** Where it happened, as in the timeline. */
        public String place() {
            return event.place();
        }

        /** How the page draws it. */
        public Kind kind() {
            return Kind.of(event);
        }

        /** What happened, in words. */
        public String what() {
            return event.brief() + (isUnstored ? ", but nothing was stored" : "");
        }

        /** For a write, its number; for a sync, the newest write that it made durable; otherwise 0. */
        public long io() {
            return event instanceof ProtocolEvent.Write write
                    ? write.io()
                    : event instanceof DiskEvent.Synced synced ? synced.io() : 0;
        }
    }

    /**
     * A message.
     *
     * @param sent the event that sent it
     * @param to the destination
     * @param atNanos when it arrives, in virtual nanoseconds; -1 if it does not
     * @param againNanos when it arrives a second time; -1 if it does not
     */
    public record MessageTransit(int sent, String to, MessageKind kind, Fate fate, long atNanos, long againNanos) {}

    /**
     * A change of a node's known state.
     *
     * @param after the last event before the change; -1 for none
     * @param node the node, from 1
     * @param what the kind of change
     * @param details numbers, texts and lists, in an order specific to the kind
     */
    public record Change(int after, int node, String what, List<Object> details) {}

    /**
     * An operation of a client.
     *
     * @param client the client, from 1
     * @param words the operation in words
     * @param begun the event that began it
     * @param ended the event that ended it; -1 if it did not end
     * @param outcome the outcome known to the client; null if it did not end
     * @param index the index of the entry that executed a write, or of the last entry visible to a read; 0 if there is
     *     none
     * @param effectNanos when it took effect, as far as known: for a write, when its entry was first applied; for a
     *     read, when it was answered; -1 if unknown
     */
    public record RecordedOperation(
            int client, String words, int begun, int ended, String outcome, long index, long effectNanos) {}
}
