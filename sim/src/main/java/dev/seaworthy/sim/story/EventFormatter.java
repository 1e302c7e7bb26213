package dev.seaworthy.sim.story;

import static dev.seaworthy.sim.event.Sentence.entry;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.number;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.DecisionReason;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.WatchEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Formats events in the past tense, and rates their importance to a reader. Stateless. */
final class EventFormatter {
    private static final int BLOW = Clause.BLOW;
    private static final int TURN = Clause.TURN;
    private static final int STEP = Clause.STEP;

    /** An event as part of a story. */
    private record WeightedSentence(int weight, Sentence did) {}

    private static final Map<Class<?>, Function<RunEvent, WeightedSentence>> FORMS = new LinkedHashMap<>();

    static {
        on(MachineEvent.Crashed.class, BLOW, EventFormatter::crashed);
        on(MachineEvent.StartRefused.class, BLOW, e -> sentence("refused to start: ", e.reason()));
        register(
                OperatorEvent.HostsStep.class,
                e -> new WeightedSentence(
                        e.line().startsWith("the step") ? BLOW : e.line().contains(" ends: ") ? STEP : TURN,
                        sentence(e.line())));
        on(MachineEvent.ShutdownBegun.class, BLOW, e -> sentence("began to shut down"));
        on(DiskEvent.Failed.class, BLOW, e -> sentence("had its storage fail: ", e.evidence()));
        on(MachineEvent.Killed.class, BLOW, e -> sentence("was killed"));
        on(MachineEvent.Paused.class, BLOW, e -> sentence("was paused"));
        on(MachineEvent.Suspended.class, BLOW, e -> sentence("was suspended, and its clock stopped"));
        on(MachineEvent.ClockJumped.class, BLOW, e -> sentence("had its clock jump forward by ", e.nanos(), " ns"));
        on(MachineEvent.Resumed.class, TURN + 10, e -> sentence("resumed"));
        on(
                MachineEvent.DiskReplaced.class,
                BLOW,
                e -> sentence("lost its disk and became ", e.member(), " with an empty one"));
        on(
                MachineEvent.Started.class,
                TURN + 10,
                e -> e.term() == 0 && e.last() == 0
                        ? sentence("started with an empty log")
                        : sentence("restarted in ", term(e.term()), " with entries up to ", number(e.last())));

        on(DiskEvent.Rotted.class, BLOW, e -> sentence("suffered bit rot in ", e.what()));
        on(DiskEvent.HeaderLost.class, BLOW, e -> sentence("lost the header of a batch from its disk"));
        on(DiskEvent.BatchLost.class, BLOW, e -> sentence("lost one unsynced batch, but none of those after it"));
        on(DiskEvent.Stalled.class, BLOW, e -> sentence("had a disk that stopped acknowledging writes"));
        on(
                DiskEvent.EntriesLost.class,
                BLOW,
                e -> e.first() == e.last()
                        ? sentence("lost ", entry(e.first()), " from its disk")
                        : sentence("lost entries ", number(e.first()), " to ", e.last(), " from its disk"));

        register(FaultEvent.Begun.class, e -> fault(e.fault(), true));
        register(FaultEvent.Ended.class, e -> fault(e.fault(), false));
        on(FaultEvent.Healed.class, BLOW, e -> sentence("the cluster was healed"));

        register(
                OperatorEvent.ActionBegun.class,
                e -> e.action() == 0
                        ? null
                        : new WeightedSentence(
                                BLOW - 2,
                                sentence(
                                        "the operator started to ",
                                        e.what(),
                                        " (action " + e.action() + ", " + e.manner() + ")")));
        on(OperatorEvent.Asked.class, TURN, e -> sentence("the operator asked ", node(e.node()), " ", e.what()));
        on(ProtocolEvent.ChangeRefused.class, TURN, e -> sentence("refused the change", because(e.why())));
        on(ProtocolEvent.TransferFailed.class, TURN, e -> sentence("did not transfer leadership", because(e.why())));

        register(ProtocolEvent.RoleChanged.class, EventFormatter::role);
        register(MessageEvent.Sent.class, e -> sent(e.message(), e.why()));
        register(MessageEvent.Held.class, e -> refused(e.message(), e.why()));

        on(
                ProtocolEvent.EntriesRemoved.class,
                TURN,
                e -> sentence("removed its entries from ", number(e.from()), " on"));
        on(
                ProtocolEvent.SnapshotInstalled.class,
                TURN,
                e -> sentence("replaced its log with the snapshot of ", entry(e.snapshot())));
        on(
                ProtocolEvent.SnapshotRestored.class,
                TURN - 1,
                e -> sentence("restored the snapshot of ", entry(e.snapshot())));
        on(ProtocolEvent.SnapshotTaken.class, STEP + 5, e -> sentence("took a snapshot after ", entry(e.snapshot())));
        on(
                ProtocolEvent.LogCompacted.class,
                STEP + 5,
                e -> sentence("compacted its log after the snapshot of ", entry(e.snapshot())));
        register(ProtocolEvent.ConfigurationUsed.class, EventFormatter::configuration);
        on(ProtocolEvent.EntriesAppended.class, STEP - 10, e -> sentence("appended ", entry(e.first())));
        on(ProtocolEvent.OwnEntryAppended.class, STEP - 10, e -> sentence("appended ", entry(e.index())));
        register(ProtocolEvent.Committed.class, EventFormatter::committed);
        register(ProtocolEvent.ReadConfirmed.class, EventFormatter::confirmed);
        on(ProtocolEvent.Halted.class, BLOW, e -> sentence("halted, ", e.code(), ": ", e.evidence()));
        register(
                ClientEvent.RequestSent.class,
                e -> e.attempt() > 1 || e.operation() < 0
                        ? null
                        : new WeightedSentence(
                                STEP - 8, sentence("sent its operation " + e.operation() + " to ", node(e.node()))));

        on(
                WatchEvent.Asked.class,
                STEP,
                e -> sentence(
                        "asked ",
                        node(e.node()),
                        " for the events from " + (e.from() == 0 ? "then" : "revision " + e.from()) + " on"));
        on(
                WatchEvent.Got.class,
                STEP - 10,
                e -> sentence("got events from ", node(e.node()), " up to revision " + e.last()));
        on(
                WatchEvent.Compacted.class,
                STEP + 10,
                e -> sentence(
                        "learned from ",
                        node(e.node()),
                        " that only the events from revision " + e.first() + " on were left"));
        on(
                WatchEvent.Denied.class,
                STEP + 10,
                e -> sentence("learned from ", node(e.node()), " that its user was not allowed to read the keys"));
        on(
                WatchEvent.Broken.class,
                STEP,
                e -> sentence("lost its connection to ", node(e.node()), ", which ended its stream"));
    }

    private EventFormatter() {}

    private static <E extends RunEvent> void register(Class<E> kind, Function<E, WeightedSentence> form) {
        FORMS.put(kind, event -> form.apply(kind.cast(event)));
    }

    private static <E extends RunEvent> void on(Class<E> kind, int weight, Function<E, Sentence> words) {
        register(kind, event -> new WeightedSentence(weight, words.apply(event)));
    }

    /** The clause for an event; null if the event is irrelevant to a story. */
    static Clause of(TracedRun.Timed timed, int number) {
        Function<RunEvent, WeightedSentence> form = timed.atNanos() == 0
                        && (timed.event() instanceof MachineEvent.Started
                                || timed.event() instanceof ProtocolEvent
                                || timed.event() instanceof OperatorEvent.HostsStep)
                ? null
                : FORMS.get(timed.event().getClass());
        WeightedSentence formatted = form == null ? null : form.apply(timed.event());
        return formatted == null
                ? null
                : new Clause(timed.atNanos(), timed.event(), formatted.did(), number, formatted.weight());
    }

    private static Sentence sentence(Object... parts) {
        return Sentence.of(parts);
    }

    private static String because(DecisionReason why) {
        return why == null ? "" : ": " + why.words();
    }

    private static Sentence crashed(MachineEvent.Crashed e) {
        if (e.lost() > 0) {
            String bytes = e.snapshotBytes() == 0 ? "" : ", and " + e.lostBytes();
            return sentence("crashed and lost " + e.lost() + " of " + e.unsynced() + " unsynced writes", bytes);
        }
        return sentence("crashed", e.snapshotBytes() == 0 ? "" : " and lost " + e.lostBytes());
    }

    private static WeightedSentence role(ProtocolEvent.RoleChanged e) {
        return switch (e.role()) {
            case "CANDIDATE" -> new WeightedSentence(TURN - 2, sentence("campaigned in ", term(e.term())));
            case "LEADER" -> new WeightedSentence(TURN + 5, sentence("became leader of ", term(e.term())));
            default -> null;
        };
    }

    private static WeightedSentence sent(Packet message, DecisionReason why) {
        return switch (message.type()) {
            case REQUEST_VOTE_REPLY ->
                message.agrees()
                        ? new WeightedSentence(
                                TURN, sentence("granted its vote to ", to(message), " in ", term(message.term())))
                        : refused(message, why);
            case PRE_VOTE_REPLY -> refused(message, why);
            case TIMEOUT_NOW -> new WeightedSentence(TURN, sentence("told ", to(message), " to campaign"));
            case INSTALL_SNAPSHOT ->
                new WeightedSentence(STEP, sentence("sent ", to(message), " the snapshot of ", entry(message.index())));
            default -> null;
        };
    }

    private static WeightedSentence refused(Packet message, DecisionReason why) {
        if (message.agrees()) {
            return null;
        }
        return switch (message.type()) {
            case REQUEST_VOTE_REPLY ->
                new WeightedSentence(
                        STEP + 10,
                        sentence("refused ", to(message), " its vote in ", term(message.term()), because(why)));
            case PRE_VOTE_REPLY ->
                new WeightedSentence(
                        STEP + 5,
                        sentence(
                                "told ",
                                to(message),
                                " that it would not vote for it in ",
                                term(message.term()),
                                because(why)));
            default -> null;
        };
    }

    private static Sentence.Name to(Packet message) {
        return node(message.to().ref().number());
    }

    private static WeightedSentence configuration(ProtocolEvent.ConfigurationUsed e) {
        if (e.index() <= 1) {
            return null;
        }
        String before = e.before() == null ? "" : " (before: " + e.before() + ")";
        return new WeightedSentence(
                STEP + 15, sentence("adopted the configuration of ", entry(e.index()), ", " + e.members() + before));
    }

    private static WeightedSentence committed(ProtocolEvent.Committed e) {
        Sentence did = sentence("committed up to ", entry(e.index()));
        if (e.count() == null) {
            return new WeightedSentence(STEP, did);
        }
        return e.count().isQuorum()
                ? new WeightedSentence(
                        STEP,
                        sentence(
                                did,
                                ", stored by " + e.count().who() + " ("
                                        + e.count().where() + ")"))
                : new WeightedSentence(
                        TURN + 30, sentence(did, " though " + e.count().past()));
    }

    private static WeightedSentence confirmed(ProtocolEvent.ReadConfirmed e) {
        Sentence did = e.index() == 0
                ? sentence("confirmed a read of the initial state")
                : sentence("confirmed a read at ", Sentence.index(e.index()));
        return e.count() == null || e.count().isQuorum()
                ? new WeightedSentence(STEP, did)
                : new WeightedSentence(
                        TURN + 30, sentence(did, " though " + e.count().past()));
    }

    /** Some faults are always visible in the events of their machine; all others are described here. */
    private static WeightedSentence fault(FaultEvent.Struck fault, boolean begins) {
        Sentence where = fault.victim().isEmpty() ? sentence() : sentence(" at ", victim(fault));
        if (fault.kind().equals("partition")) {
            if (fault.shape().startsWith("isolate") && fault.node() > 0) {
                String what = begins ? " was cut off by a partition" : " was reconnected";
                return new WeightedSentence(BLOW, sentence(victim(fault), what));
            }
            Sentence of = fault.node() > 0 ? sentence(" of ", victim(fault)) : sentence();
            String shape = fault.shape().replace('_', ' ');
            return new WeightedSentence(begins ? BLOW : TURN + 10, sentence("a partition ", shape, of, state(begins)));
        }
        boolean isEnvironmentFault =
                List.of("loss", "duplication", "delay", "slow_disk").contains(fault.kind());
        String what = switch (fault.kind()) {
            case "loss" -> "message loss";
            case "duplication" -> "message duplication";
            case "delay" -> "message delay";
            case "slow_disk" -> "a disk slowdown";
            case "clog" -> "a link stall";
            case "bandwidth" -> "a bandwidth limit";
            case "bit_flip" -> "message corruption";
            case "reset" -> "a connection reset";
            case "echo" -> "late delivery of rare messages";
            case "idle" -> "a pause of the clients";
            case "read_only" -> "a time without writes";
            case "lull" -> "a calm period";
            case "stale" -> "redelivery of old messages";
            case "crash", "kill", "pause", "suspend", "wipe", "clock_jump" -> null;
            case "upgrade" -> begins ? "an upgrade" : null;
            case "reboot" -> begins ? "a reboot" : null;
            default -> "the fault '" + fault.kind().replace('_', ' ') + "'";
        };
        return what == null
                ? null
                : new WeightedSentence(
                        !begins && (isEnvironmentFault || what.endsWith("'")) ? TURN + 10 : BLOW,
                        sentence(what, where, state(begins)));
    }

    private static Object victim(FaultEvent.Struck fault) {
        return fault.node() > 0 ? node(fault.node()) : fault.victim();
    }

    private static String state(boolean begins) {
        return begins ? " began" : " ended";
    }
}
