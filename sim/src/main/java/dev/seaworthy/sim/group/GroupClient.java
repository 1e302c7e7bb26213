package dev.seaworthy.sim.group;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.group.GroupHistory.Invocation;
import dev.seaworthy.sim.group.GroupHistory.Proposal;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.scenario.WorkloadSpec;

/**
 * A client of one group, with one call at a time. It follows hints, and repeats a command of unknown outcome only
 * within a session.
 */
final class GroupClient {
    /** The numbers of operations from this one on are the subject's closing calls. */
    private static final int CLOSING = 1_000_000;

    private static final int PATIENCE_TIMEOUTS = 2;
    private static final WorkloadSpec WORKLOAD =
            new WorkloadSpec(1, CLOSING, 3, 300_000, 0, 150_000, 1, 1, 1, null, null, null, null);

    private final GroupWorld world;
    private final GroupGhost group;
    private final int id;
    private final Script script;
    private final DrawSequence draws;

    private long thinkNanos;
    private long endNanos = Long.MAX_VALUE;
    private int callsLeft;
    private long closingLeft;
    private Runnable whenDone;

    private long number;
    private Invocation invocation;
    private boolean mayHaveEffect;
    private long sessionId;
    private long seenIndex;
    private long hintedNode;

    /** Counts attempts, so that the late outcome of an abandoned one is not taken for that of the current one. */
    private long attempts;

    GroupClient(GroupWorld world, GroupGhost group) {
        this.world = world;
        this.group = group;
        id = group.history.addClient();
        script = world.subject.script(id, WORKLOAD, group.history.random);
        draws = world.draws(RandomStream.CALL, group.id, id);
        hintedNode = draws.percent(70) ? group.oracles.leader() : 0;
    }

    /** Makes up to so many calls within this time. */
    void call(int calls, long forNanos, long pauseNanos, Runnable done) {
        callsLeft = calls;
        endNanos = world.now() + forNanos;
        thinkNanos = pauseNanos;
        whenDone = done;
        attempt();
    }

    /** Makes so many calls and then the subject's closing calls, however long that takes. */
    void finish(int calls, Runnable done) {
        closingLeft = world.subject.closingOperations(WORKLOAD);
        call(calls, Long.MAX_VALUE - world.now(), 0, done);
    }

    private void attempt() {
        if (world.now() >= endNanos || invocation == null && callsLeft + closingLeft == 0) {
            if (invocation != null && !mayHaveEffect) {
                group.history.onFailed(invocation);
            }
            whenDone.run();
            return;
        }
        if (invocation == null) {
            invokeNext();
        }
        int node = hintedNode != 0 ? (int) hintedNode : 1 + draws.below(world.hosts.size());
        HostProcess process = world.host(node).process;
        if (process == null) {
            retry(0);
            return;
        }
        Attempt attempt = new Attempt(process);
        process.execute(attempt::submit);
        world.after(PATIENCE_TIMEOUTS * world.timeoutNanos, attempt::abandon);
    }

    private void invokeNext() {
        if (callsLeft > 0) {
            callsLeft--;
        } else {
            closingLeft--;
            number = Math.max(number, CLOSING);
        }
        invocation = group.history.invoke(script.operation(number++));
        mayHaveEffect = false;
    }

    private void retry(long leaderId) {
        hintedNode = leaderId;
        long heartbeatNanos = world.spec.limits().heartbeatNanos();
        world.after(
                draws.between(1, leaderId == 0 || draws.percent(30) ? heartbeatNanos : heartbeatNanos / 20),
                this::attempt);
    }

    private void next() {
        invocation = null;
        hintedNode = draws.percent(15) ? 0 : hintedNode;
        world.after(draws.between(0, thinkNanos), this::attempt);
    }

    private void onUnknown() {
        mayHaveEffect |= !invocation.operation.isRead();
        if (mayHaveEffect && !group.hasSessions) {
            invocation = null;
        }
        retry(0);
    }

    /** One request to one process. */
    private final class Attempt {
        private final long serial = ++attempts;
        private final long submittedNanos = world.now();
        private final Invocation call = invocation;
        private final ClientOperation operation = call.operation;
        private final HostProcess process;
        private final int node;

        Attempt(HostProcess process) {
            this.process = process;
            node = process.machine.id;
            group.onActivity();
        }

        void submit(GroupHost host) {
            group.onActivity();
            group.trace(node, () -> "is asked for " + operation);
            if (!operation.isRead()) {
                propose(host);
            } else if (operation.request() == ClientRequest.Kind.READ) {
                OutcomeOracle.Request request = world.outcomes.read(node, world.now());
                group.oracles.readInvoked(id, operation.number());
                host.requests().read(group.id, operation.encode(), outcome -> onRead(request, outcome, 0));
            } else {
                OutcomeOracle.Request request = world.outcomes.asked(node, "a local read of g" + group.id, world.now());
                long minIndex = seenIndex;
                host.requests()
                        .readAt(group.id, operation.encode(), minIndex, outcome -> onRead(request, outcome, minIndex));
            }
        }

        private void propose(GroupHost host) {
            boolean opens = group.hasSessions && sessionId == 0;
            byte[] bytes = opens ? new SessionCommand.Open(id).encode() : command();
            Proposal proposal = group.history.propose(opens ? null : call, bytes);
            OutcomeOracle.Request request = world.outcomes.asked(node, "a command of g" + group.id, world.now());
            host.requests().propose(group.id, bytes, outcome -> {
                request.answered();
                group.trace(node, () -> "ends " + operation.name() + ": " + outcome);
                group.history.onOutcome(proposal, outcome);
                onProposed(outcome);
            });
        }

        private byte[] command() {
            if (!group.hasSessions) {
                return operation.encode().clone();
            }
            SessionCommand command = new SessionCommand.Execute(sessionId, operation.number() + 1, operation.encode());
            return new ApplicationCommand.Submit(operation.version(), command.encode()).encode();
        }

        private void onProposed(ProposalOutcome outcome) {
            if (outcome instanceof ProposalOutcome.Refused refused) {
                onRefused(refused.reason(), refused.leaderId());
            } else if (outcome instanceof ProposalOutcome.Committed committed) {
                if (end(null)) {
                    seenIndex = Math.max(seenIndex, committed.id().index());
                    onCommitted(committed.result());
                }
            } else if (end(null)) {
                onUnknown();
            }
        }

        private void onCommitted(byte[] result) {
            SessionReply reply = group.hasSessions ? SessionReply.decode(result) : null;
            if (reply != null && reply.status() == SessionReply.Status.OPENED) {
                sessionId = reply.clientId();
                retry(node);
                return;
            }
            if (reply == null || reply.isAnswered()) {
                group.history.onCommandAnswered(
                        call, script.decodeAnswer(operation, reply == null ? result : reply.result()));
            }
            next();
        }

        private void onRead(OutcomeOracle.Request request, ReadOutcome outcome, long minIndex) {
            request.answered();
            group.trace(node, () -> "ends " + operation.name() + ": " + outcome);
            if (outcome instanceof ReadOutcome.Failed failed) {
                onRefused(failed.reason(), failed.leaderId());
            } else if (outcome instanceof ReadOutcome.Answered answered && end(null)) {
                checkRead(answered.appliedIndex(), minIndex);
                seenIndex = Math.max(seenIndex, answered.appliedIndex());
                group.history.onReadAnswered(
                        call, answered.appliedIndex(), script.decodeAnswer(operation, answered.result()));
                next();
            }
        }

        private void checkRead(long appliedIndex, long minIndex) {
            ReplicaMonitor replica = process.replicas.get(group.id);
            if (operation.request() == ClientRequest.Kind.READ) {
                replica.onReadServed(id, operation.number(), appliedIndex);
            } else {
                replica.onLocalReadServed(minIndex, appliedIndex);
            }
        }

        private void onRefused(Reason reason, long leaderId) {
            if (reason == Reason.GROUP_DELETED) {
                process.machine.lifeCycle.onReportedDeleted(group.id);
                endNanos = world.now();
            }
            if (end(reason)) {
                retry(reason == Reason.OVERLOADED && draws.percent(80) ? node : leaderId);
            }
        }

        void abandon() {
            if (end(null)) {
                onUnknown();
            }
        }

        /** Returns whether the client was still waiting for it. */
        private boolean end(Reason refusal) {
            if (attempts != serial) {
                return false;
            }
            attempts++;
            hintedNode = node;
            world.timing.onRequestEnded(group, node, submittedNanos, refusal);
            return true;
        }
    }
}
