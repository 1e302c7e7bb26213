package dev.seaworthy.server.leader;

import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.host.AbandonableListener;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Passes commands to the replica, and converts its outcomes. */
public final class Proposer {
    private final ServerContext server;
    private final QuotaReservations reservations;
    private final PriorityProposals priority;
    private int pending;
    private int pendingBytesMax;

    /** Creates an instance without proposals. */
    public Proposer(ServerContext server) {
        this.server = server;
        reservations = new QuotaReservations(server);
        priority = new PriorityProposals(server);
    }

    QuotaReservations reservations() {
        return reservations;
    }

    /** No proposal without an outcome is larger than this. */
    int pendingBytesMax() {
        return pending == 0 ? 0 : pendingBytesMax;
    }

    /** How many proposals have no outcome yet. */
    public int pending() {
        return pending;
    }

    /**
     * Proposes a command if this member leads this term. The replica takes it before it can lead another one, because
     * that needs a sync.
     */
    public void propose(byte[] command, long term, Consumer<Outcome<byte[]>> listener) {
        propose(command, term, () -> false, listener);
    }

    /** The same for a caller that may give up; see {@link ProposalOutcome.Listener#isAbandoned}. */
    void propose(byte[] command, long term, BooleanSupplier abandoned, Consumer<Outcome<byte[]>> listener) {
        submit(
                command,
                term,
                listener,
                ended -> server.replica().propose(command, new AbandonableListener(abandoned, ended)));
    }

    /** The same for the cluster's own maintenance, which waits out backpressure ahead of other commands. */
    public void proposeWithPriority(byte[] command, long term, Consumer<Outcome<byte[]>> listener) {
        submit(
                command,
                term,
                listener,
                ended -> priority.submit(term, attempt -> server.replica().propose(command, attempt), ended));
    }

    /** Changes the membership in a term that this member leads, with the priority of maintenance. */
    public void changeMembership(MembershipChange change, long term, ProposalOutcome.Listener listener) {
        priority.submit(term, attempt -> server.replica().changeMembership(change, attempt), listener);
    }

    private void submit(
            byte[] command, long term, Consumer<Outcome<byte[]>> listener, Consumer<ProposalOutcome.Listener> route) {
        if (!server.leads(term)) {
            listener.accept(new Outcome.Rejected<>(Cause.NO_LEADER));
            return;
        }
        priority.retry();
        long begunNanos = server.timers().now();
        pendingBytesMax = Math.max(pendingBytesMax(), command.length);
        pending++;
        server.observer().onProposing(command);
        route.accept(outcome -> {
            pending--;
            server.observer().onProposalOutcome(outcome, server.timers().now() - begunNanos);
            listener.accept(convert(outcome));
        });
    }

    /** Converts the outcome of a proposal or of a membership change. */
    public Outcome<byte[]> convert(ProposalOutcome outcome) {
        if (outcome instanceof ProposalOutcome.Committed committed) {
            return new Outcome.Done<>(
                    committed.result(), server.view().revision(), committed.id().index());
        }
        return outcome instanceof ProposalOutcome.Refused refused
                ? new Outcome.Rejected<>(RetryPolicy.causeOf(refused.reason()))
                : new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN);
    }
}
