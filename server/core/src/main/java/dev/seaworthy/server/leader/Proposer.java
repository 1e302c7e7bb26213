package dev.seaworthy.server.leader;

import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.Consumer;

/** Passes commands to the replica, and converts its outcomes. */
public final class Proposer {
    private final ServerContext server;
    private final QuotaReservations reservations;
    private int pending;
    private int pendingBytesMax;

    /** Creates an instance without proposals. */
    public Proposer(ServerContext server) {
        this.server = server;
        reservations = new QuotaReservations(server);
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
        if (!server.leads(term)) {
            listener.accept(new Outcome.Rejected<>(Cause.NO_LEADER));
            return;
        }
        long begunNanos = server.timers().now();
        pendingBytesMax = Math.max(pendingBytesMax(), command.length);
        pending++;
        server.observer().onProposing(command);
        server.replica().propose(command, outcome -> {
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
