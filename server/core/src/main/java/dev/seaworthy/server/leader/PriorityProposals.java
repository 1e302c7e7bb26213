package dev.seaworthy.server.leader;

import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.state.ServerContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps backpressure from starving the cluster's own maintenance. A proposal with priority that the log refuses is
 * repeated ahead of every other proposal, so it gets the capacity that the log regains before the clients do. It waits
 * for one call's timeout at most. Not thread safe.
 */
final class PriorityProposals {
    private final ServerContext server;

    /** The next attempts of the refused proposals, oldest first. */
    private final List<Runnable> refused = new ArrayList<>();

    private boolean retryScheduled;

    PriorityProposals(ServerContext server) {
        this.server = server;
    }

    /**
     * Makes attempts until one is not refused for backpressure, the time is up, or the term has ended.
     *
     * @param listener gets the outcome of the last attempt
     */
    void submit(long term, Consumer<ProposalOutcome.Listener> attempt, ProposalOutcome.Listener listener) {
        long deadlineNanos = server.timers().now() + server.limits().calls().timeoutNanos();
        attempt.accept(new ProposalOutcome.Listener() {
            @Override
            public void onOutcome(ProposalOutcome outcome) {
                if (isBackpressure(outcome)) {
                    await(() -> {
                        if (server.leads(term) && server.timers().now() < deadlineNanos) {
                            attempt.accept(this);
                        } else {
                            listener.onOutcome(outcome);
                        }
                    });
                } else {
                    listener.onOutcome(outcome);
                }
            }
        });
    }

    /** Repeats the refused proposals. Called before any other is made. */
    void retry() {
        if (!refused.isEmpty()) {
            List<Runnable> attempts = List.copyOf(refused);
            refused.clear();
            attempts.forEach(Runnable::run);
        }
    }

    private void await(Runnable nextAttempt) {
        refused.add(nextAttempt);
        if (!retryScheduled) {
            retryScheduled = true;
            server.timers().scheduleAfter(server.limits().calls().pauseNanos(), () -> {
                retryScheduled = false;
                retry();
            });
        }
    }

    private static boolean isBackpressure(ProposalOutcome outcome) {
        return outcome instanceof ProposalOutcome.Refused it
                && RetryPolicy.causeOf(it.reason()) == Cause.TOO_MANY_REQUESTS;
    }
}
