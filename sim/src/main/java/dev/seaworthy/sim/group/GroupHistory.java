package dev.seaworthy.sim.group;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Witness;
import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.sim.application.Execution;
import dev.seaworthy.sim.application.HandlerCall;
import dev.seaworthy.sim.application.PublishedEvents;
import dev.seaworthy.sim.client.Client;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.world.SimEvaluation;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The calls to one group. Checks that outcomes are exact, that answers are as specified, and linearizability. */
public final class GroupHistory {
    private static final String OUTCOME = "Outcome";
    private static final int NOT_RECORDED = -1;

    /** One operation of a client, over all its attempts. */
    private static final class Invocation {
        private final ClientOperation operation;
        private int number = NOT_RECORDED;
        private int arrivals;

        /** Where in the log it took effect: twice the index for a command, and one more for a read after that. */
        private long position = Witness.ABSENT;

        private Invocation(ClientOperation operation) {
            this.operation = operation;
        }
    }

    /** One attempt to get a command into the log. */
    static final class Proposal {
        /** Null if it opens or closes a session. */
        private final ClientOperation operation;

        private final byte[] bytes;

        /** A leader's log holds this very array, which identifies the entry. A void one is followed by another. */
        private byte[] payload;

        private int node;
        private boolean refused;
        private boolean reportedAsNotExecuted;
        private long index;

        /** False also if its entry is committed, but its session has rejected it. */
        private boolean tookEffect;

        private Proposal(ClientOperation operation, byte[] bytes) {
            this.operation = operation;
            this.bytes = bytes;
            payload = bytes;
        }
    }

    /** Draws the operations of the group's clients. */
    public final KeyedRandom random;

    public final PublishedEvents events;

    /** When each of them was published. */
    public final List<Long> publishedNanos = new ArrayList<>();

    /** The version, timers and events after the last command. */
    public ApplicationView view = ApplicationView.INITIAL;

    /** When the version last rose. */
    long upgradedNanos;

    /** When a proposal has last met a full queue of calls, or a full log. */
    private long overloadedNanos = -1;

    private final int waitingCallsMax;
    private final HostCluster cluster;
    private final GroupGhost group;
    final Specification specification;
    private final History.Builder history = History.builder();
    private final List<Invocation> recorded = new ArrayList<>();
    private final Map<List<Long>, Invocation> invocations = new LinkedHashMap<>();
    private final List<Proposal> proposed = new ArrayList<>();
    private final TreeMap<EntryId, Proposal> appended = new TreeMap<>();
    /** By index, the sizes of the entries that a leader has appended. */
    private final TreeMap<Long, Integer> uncommittedBytes = new TreeMap<>();

    private final List<Script> scripts = new ArrayList<>();

    /** Whether leaders append more than what is proposed: a schema, or an outcome. */
    private boolean hasLargerEntries;

    private int clients;
    private long timers;

    GroupHistory(HostCluster cluster, GroupGhost group) {
        this.cluster = cluster;
        World world = cluster.world;
        this.group = group;
        waitingCallsMax = SimEvaluation.limitsOf(world).waitingCallsMax();
        events = new PublishedEvents(group);
        specification = cluster.workload == null
                ? cluster.subject.specification(group)
                : cluster.workload.specificationOf(group);
        random = new KeyedRandom(world.draws().bits(RandomStream.WORKLOAD, group.id, 0, 0));
        if (group.previous != null) {
            clients = group.previous.history.clients;
            group.previous.history.invocations.values().forEach(it -> register(it.operation));
        }
    }

    /** The number of a new client. */
    public int addClient() {
        return ++clients;
    }

    /** Passes the group's events from now on to a client. */
    public void subscribe(Script script) {
        scripts.add(script);
    }

    /** A restored log may have any earlier command, whatever its client was told. */
    void inheritProposals() {
        group.previous
                .generations()
                .forEach(old -> old.history.appended.forEach(
                        (id, it) -> appended.put(id, new Proposal(it.operation, it.bytes))));
    }

    /** The replicas of any generation may get it. */
    public void invoke(ClientOperation operation) {
        group.generations().forEach(it -> it.history.register(operation));
        cluster.emit(
                group.id,
                () -> new ClientEvent.OperationBegun(
                        operation.client(),
                        operation.number(),
                        invocations.get(keyOf(operation)).number,
                        operation.describe()));
    }

    private static List<Long> keyOf(ClientOperation operation) {
        return List.of((long) operation.client(), operation.number());
    }

    private void register(ClientOperation operation) {
        Invocation invocation = new Invocation(operation);
        invocations.put(keyOf(operation), invocation);
        if (operation.request() == ClientRequest.Kind.READ) {
            group.oracles.readInvoked(operation.client(), operation.number());
        }
        if (operation.isRecorded()) {
            specification.invoked(operation);
        }
        if (operation.isRecorded() && !operation.isAboutAll()) {
            invocation.number =
                    history.invoke(operation.client(), operation.function(), operation.key(), operation.input());
            recorded.add(invocation);
        }
    }

    void onReceived(ClientOperation operation, int node) {
        int attempt = ++invocations.get(keyOf(operation)).arrivals;
        cluster.emit(
                group.id,
                () -> new ClientEvent.RequestReceived(
                        operation.client(),
                        operation.number(),
                        attempt,
                        node,
                        operation.request() == ClientRequest.Kind.READ));
    }

    Proposal propose(ClientOperation operation, byte[] bytes, int node) {
        Proposal proposal = new Proposal(operation, bytes);
        proposal.node = node;
        proposed.add(proposal);
        // The replica's own proposal for timers may wait among those of clients.
        overloadedNanos = proposed.size() + 1 > waitingCallsMax ? cluster.world.now() : overloadedNanos;
        return proposal;
    }

    @SuppressWarnings("ReferenceEquality") // as below
    void onStamped(byte[] command, byte[] stamped) {
        hasLargerEntries = true;
        proposed.stream().filter(it -> it.bytes == command).forEach(it -> it.payload = stamped);
    }

    @SuppressWarnings("ReferenceEquality") // equal commands of different attempts are different arrays
    void onAppended(LogEntry entry) {
        uncommittedBytes.headMap(group.oracles.committedIndex(), true).clear();
        uncommittedBytes.tailMap(entry.index(), true).clear();
        uncommittedBytes.put(entry.index(), entry.payload().length);
        for (int i = proposed.size() - 1; i >= 0; i--) {
            if (proposed.get(i).payload == entry.payload()) {
                appended.put(new EntryId(entry.term(), entry.index()), proposed.get(i));
                return;
            }
        }
    }

    /** Whether the leader of a service may have had to refuse a call that has arrived at this time. */
    boolean isOverloaded(long arrivedNanos) {
        return overloadedNanos >= arrivedNanos;
    }

    /** Whether stamps or outcomes leave no room in the leader's log for this proposal. */
    private boolean exceedsWindow(Proposal proposal) {
        long bytes = uncommittedBytes.tailMap(group.oracles.committedIndex(), false).values().stream()
                .mapToLong(Integer::longValue)
                .sum();
        return hasLargerEntries
                && bytes > 0
                && bytes + proposal.payload.length > cluster.spec.limits().uncommittedBytesMax();
    }

    /** An application has executed a command for the first time. */
    void onExecuted(Execution execution) {
        LogEntry entry = execution.entry();
        upgradedNanos = execution.view().version() > view.version() ? cluster.world.now() : upgradedNanos;
        view = execution.view();
        // The entries that fire the remaining timers may have the ids of proposals that were never committed.
        ApplicationCommand command = ApplicationCommand.decode(entry.payload());
        if (command instanceof ApplicationCommand.Submit || command.execute() != null) {
            onExecuted(entry, execution.result());
        }
        for (HandlerCall call : execution.calls()) {
            if (call.timerId() != null) {
                onTimer(entry, cluster.subject.timerOperation(call.timerId(), timers++));
            }
            cluster.world.probes().onCalled(call.callback());

            specification.called(call);
            for (HandlerCall.Event event : call.events()) {
                events.add(event.topic(), HandlerCall.bytes(event.payload()));
                publishedNanos.add(cluster.world.now());
                scripts.forEach(it -> it.onEvent(event.topic(), HandlerCall.bytes(event.payload())));
            }
        }
    }

    /** @param operation null if the model ignores the timer */
    private void onTimer(LogEntry entry, ClientOperation operation) {
        specification.timed(entry.index(), entry.timeNanos());
        if (operation != null) {
            invoke(operation);
            Invocation invocation = invocations.get(keyOf(operation));
            invocation.position = 2 * entry.index();
            specification.executed(
                    entry.index(), operation.client(), operation.number(), operation.encode(), new byte[0]);
            history.ok(invocation.number, null);
            emitEnd(invocation, () -> "fired", entry.index());
        }
    }

    /** A command was executed for the first time. It is the application's own if no client has proposed it. */
    void onExecuted(LogEntry entry, byte[] result) {
        Proposal proposal = appended.get(new EntryId(entry.term(), entry.index()));
        if (proposal == null || group.hasSessions && result.length == 0) {
            // A void entry is no outcome yet.
            return;
        }
        proposal.index = entry.index();
        SessionReply reply = group.hasSessions ? SessionReply.decode(result) : null;
        proposal.tookEffect = reply == null || reply.status() == SessionReply.Status.APPLIED;
        checkExact(proposal);
        if (!proposal.tookEffect) {
            return;
        }
        Invocation invocation = invocations.get(keyOf(proposal.operation));
        ClientOperation operation = invocation.operation;
        if (invocation.position != Witness.ABSENT) {
            group.report(
                    "ExactlyOnce",
                    "EXECUTED_TWICE",
                    operation,
                    " is executed again at ",
                    Sentence.index(entry.index()));
        }
        invocation.position = 2 * entry.index();
        specification.timed(entry.index(), entry.timeNanos());
        specification.executed(
                entry.index(),
                operation.client(),
                operation.number(),
                operation.encode(),
                reply == null ? result : reply.result());
    }

    /** The proposals of a process end with it. */
    void onProcessEnded(int node) {
        proposed.removeIf(it -> it.node == node);
    }

    void onOutcome(Proposal proposal, ProposalOutcome outcome) {
        proposed.remove(proposal);
        proposal.refused = outcome instanceof ProposalOutcome.Refused;
        overloadedNanos = outcome instanceof ProposalOutcome.Refused refused
                        && refused.reason() == Reason.TOO_MANY_UNCOMMITTED_BYTES
                        && exceedsWindow(proposal)
                ? cluster.world.now()
                : overloadedNanos;
        checkExact(proposal);
        if (outcome instanceof ProposalOutcome.Committed committed) {
            group.oracles.acknowledged(committed.id().index(), committed.id().term());
            if (proposal.index != committed.id().index()) {
                group.report(OUTCOME, "OUTCOME_OF_ANOTHER", "a client gets the outcome of another command's entry");
            }
        }
    }

    /** A reply or the client's outcome says that the proposal had no effect, and never will have one. */
    void onReportedAsNotExecuted(Proposal proposal) {
        proposal.reportedAsNotExecuted = true;
        checkExact(proposal);
    }

    private void checkExact(Proposal proposal) {
        if (proposal.refused && proposal.index != 0 || proposal.reportedAsNotExecuted && proposal.tookEffect) {
            group.report(
                    OUTCOME,
                    "REFUSED_BUT_EXECUTED",
                    "a refused command is executed at ",
                    Sentence.index(proposal.index));
        }
    }

    /** @param appliedIndex what a read reflects */
    public void onAnswered(ClientOperation operation, long appliedIndex, Object answer) {
        Invocation invocation = invocations.get(keyOf(operation));
        if (operation.isRead()) {
            invocation.position = 2 * appliedIndex + 1;
            specification.read(operation, appliedIndex, answer);
        } else {
            specification.answered(operation, invocation.position / 2, answer);
        }
        emitEnd(invocation, () -> Client.describe(invocation.operation, answer), invocation.position / 2);
        if (invocation.number != NOT_RECORDED) {
            history.ok(invocation.number, invocation.operation.output(answer));
        }
    }

    /** The operation certainly had no effect. */
    public void onFailed(ClientOperation operation) {
        Invocation invocation = invocations.get(keyOf(operation));
        emitEnd(invocation, () -> "refused", 0);
        if (invocation.number != NOT_RECORDED) {
            history.fail(invocation.number);
        }
    }

    private void emitEnd(Invocation invocation, Supplier<String> outcome, long index) {
        ClientOperation operation = invocation.operation;
        cluster.emit(
                group.id,
                () -> new ClientEvent.OperationEnded(
                        operation.client(), operation.number(), operation.describe(), outcome.get(), index));
    }

    public History history() {
        return history.build();
    }

    public void checkLinearizability() {
        long[] positions =
                recorded.stream().mapToLong(invocation -> invocation.position).toArray();
        History placed = specification.placed(
                history(), number -> positions[number] == Witness.ABSENT ? Long.MAX_VALUE : positions[number] / 2);
        CheckResult result =
                new Checker().check(placed, specification.model(), Optional.of(new Witness(positions)), Budget.SMALL);
        if (!result.isLinearizable()) {
            group.report("Linearizability", "", "the order of the log does not explain the calls, which are ", result);
        }
    }
}
