package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.group.GroupHistory.Proposal;
import dev.seaworthy.sim.group.served.AttemptMonitor;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.world.World;
import java.util.Arrays;
import java.util.List;

/** Observes one attempt at one process, and informs the oracles of its group. */
public final class CallMonitor implements AttemptMonitor {

    private final HostCluster cluster;
    private final HostProcess process;
    private final int node;
    private final long minIndex;
    private final long arrivedNanos;
    private final boolean waitsForCatalog;

    /** Null if it opens or closes a session. */
    private final ClientOperation operation;

    /** Null unless it is a linearizable read that goes straight to the replica. */
    private final OutcomeOracle.Request read;

    /** The generation that has got it. */
    public GroupGhost group;

    private Proposal proposal;
    private long committedIndex;
    private ReadOutcome.Answered answered;
    private boolean timed;

    /** The answer to a command of a session; null until there is one. */
    private byte[] submitted;

    public CallMonitor(HostCluster cluster, int node, GroupGhost group, ClientOperation operation, long minIndex) {
        this.cluster = cluster;
        World world = cluster.world;
        this.node = node;
        this.group = group;
        this.operation = operation;
        this.minIndex = minIndex;
        process = cluster.host(node).process;
        arrivedNanos = world.now();
        if (operation != null) {
            group.history.onReceived(operation, node);
        }
        // A host that has not heard of the group asks the catalog, which may have its own trouble.
        waitsForCatalog = group.hasSessions && process.running(group.id) == null && isUnknownToHost();
        boolean reads = operation != null && operation.request() == ClientRequest.Kind.READ;
        read = reads && !waitsForCatalog ? world.outcomes().read(node, arrivedNanos) : null;

        world.checkAfter(TimeBound.REACTION.nanos(world.scenario()), () -> time(null));
    }

    @Override
    public void onProposed(byte[] command) {
        group = process.running(group.id) == null ? group : process.running(group.id).group;
        group.service.onProposed(node);
        proposal = group.history.propose(operation, command, node);
    }

    @Override
    public void onProposalEnded(ProposalOutcome outcome) {
        group.history.onOutcome(proposal, outcome);
        if (outcome instanceof ProposalOutcome.Refused refused) {
            onRefused(refused.reason());
        } else if (outcome instanceof ProposalOutcome.Committed committed) {
            committedIndex = committed.id().index();
        }
    }

    @Override
    public void onReadEnded(ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Failed failed) {
            onRefused(failed.reason());
        } else {
            answered = (ReadOutcome.Answered) outcome;
            checkRead(answered.appliedIndex());
        }
    }

    private void checkRead(long appliedIndex) {
        ReplicaMonitor replica = process.replicas.get(group.id);
        group = replica.group;
        if (operation.request() == ClientRequest.Kind.READ) {
            replica.onReadServed(operation.client(), operation.number(), appliedIndex);
        } else {
            replica.onLocalReadServed(minIndex, appliedIndex);
        }
    }

    private void onRefused(Reason reason) {
        if (reason == Reason.GROUP_DELETED) {
            process.machine.lifeCycle.onReportedDeleted(group.id);
        }
    }

    @Override
    public void onReply(GroupReply<?> reply) {
        if (read != null) {
            read.answered();
        }
        if (reply instanceof GroupReply.Failed<?> failed && failed.failure() != GroupReply.Failure.UNKNOWN) {
            onGivenUp();
        }
        if (reply instanceof GroupReply.Done<?> done && done.value() instanceof Submitted answer) {
            submitted = answer.result();
        }
        time(reply);
    }

    /** The host or the client says that this attempt was not executed, and never will be. */
    public void onGivenUp() {
        if (proposal != null) {
            group.history.onReportedAsNotExecuted(proposal);
        }
    }

    private void time(GroupReply<?> reply) {
        if (!timed) {
            timed = true;
            cluster.timing.onRequestEnded(group, node, arrivedNanos);
            group.service.onCallEnded(node, arrivedNanos, proposal != null, reply);
            if (waitsForCatalog && reply == null && isUnknownToHost()) {
                cluster.catalogGroup.service.onCallEnded(node, arrivedNanos, false, null);
            }
        }
    }

    private boolean isUnknownToHost() {
        return process.host().status(group.id).state() == GroupStatus.State.UNKNOWN;
    }

    /** The attempt that has given an answer. */
    public static CallMonitor sourceOf(byte[] result, List<CallMonitor> attempts) {
        return attempts.stream()
                .reduce((a, b) -> b.indexOfAnswer(result) >= a.indexOfAnswer(result) ? b : a)
                .orElseThrow();
    }

    /** The index that an answer reflects, if this attempt may have given it; otherwise 0. */
    @SuppressWarnings("ReferenceEquality") // the client's core passes the array on
    public long indexOfAnswer(byte[] result) {
        if (answered != null && answered.result() == result) {
            return answered.appliedIndex();
        }
        // A restored group and its lost replicas may both execute a command.
        return !group.hasSessions || Arrays.equals(submitted, result) ? committedIndex : 0;
    }
}
