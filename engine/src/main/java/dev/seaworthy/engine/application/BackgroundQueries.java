package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ReplicaExtension;

/**
 * Runs the {@linkplain Evaluator#backgroundQuery background queries} of one replica, one at a time. After each, it
 * pauses for as long as that one has taken, and at least for a heartbeat. Used on the replica's thread.
 */
final class BackgroundQueries implements ReplicaExtension {
    private final HostedApplication application;
    private final CommandPrefix prefix;
    private ExtensionHost host;

    /** {@link Long#MAX_VALUE} while a query runs. */
    private long dueNanos;

    BackgroundQueries(HostedApplication application, CommandPrefix prefix) {
        this.application = application;
        this.prefix = prefix;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void afterRun() {
        if (isUsable()) {
            application.evaluator().onLeadership(host.isReadyLeader());
        }
        byte[] query = host.now() >= dueNanos ? nextQuery() : null;
        if (query != null) {
            long startNanos = host.now();
            dueNanos = Long.MAX_VALUE;
            host.replica()
                    .readAt(
                            prefix.add(query),
                            0,
                            _ -> dueNanos =
                                    host.now() + Math.max(host.limits().heartbeatNanos(), host.now() - startNanos));
        }
    }

    private boolean isUsable() {
        return !host.isLoading()
                && !host.core().isHalted()
                && application.evaluator() != null
                && application.view().hasOutcomes();
    }

    private byte[] nextQuery() {
        return isUsable() ? application.evaluator().backgroundQuery() : null;
    }

    @Override
    public long nextDeadlineNanos() {
        return nextQuery() == null ? Long.MAX_VALUE : Math.max(dueNanos, host.now());
    }
}
