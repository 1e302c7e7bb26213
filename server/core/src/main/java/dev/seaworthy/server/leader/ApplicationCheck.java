package dev.seaworthy.server.leader;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.Consumer;

/**
 * Finds out on the leader, before the first command of an application, whether the other members run the same kind of
 * state machine. A member that stays silent is no obstacle: if it comes back without one, it halts at that command.
 */
final class ApplicationCheck {
    private final ServerContext server;
    private final long term;
    private final Runnable passed;
    private final Consumer<Outcome<byte[]>> rejected;
    private final long untilNanos;

    ApplicationCheck(ServerContext server, long term, Runnable passed, Consumer<Outcome<byte[]>> rejected) {
        this.server = server;
        this.term = term;
        this.passed = passed;
        this.rejected = rejected;
        untilNanos = server.timers().now() + server.limits().calls().capabilityWaitNanos();
    }

    void start() {
        if (!server.leads(term)) {
            reject(Cause.NO_LEADER, 0);
        } else if (server.store().hasApplicationState()) {
            // Another command has passed its check while this one has waited.
            passed.run();
        } else {
            checkPeers();
        }
    }

    private void checkPeers() {
        int own = server.store().application().capabilities();
        boolean hasHeardAll = true;
        for (PeerStatus peer : server.raft().status().peers()) {
            if (peer.capabilities() == Capabilities.NONE) {
                hasHeardAll = false;
            } else if (!Capabilities.have(peer.capabilities(), Capabilities.STATE_MACHINE)) {
                reject(Cause.MEMBER_LACKS_STATE_MACHINE, peer.member().nodeId());
                return;
            } else if (Capabilities.have(peer.capabilities() ^ own, Capabilities.CHECKPOINTS)) {
                reject(Cause.MEMBER_STATE_MACHINE_DIFFERS, peer.member().nodeId());
                return;
            }
        }
        if (hasHeardAll || server.timers().now() >= untilNanos) {
            passed.run();
        } else {
            // A new leader hears from its followers within a moment.
            server.timers().scheduleAfter(server.limits().calls().pauseNanos(), this::start);
        }
    }

    private void reject(Cause cause, long nodeId) {
        rejected.accept(new Outcome.Rejected<>(cause, nodeId));
    }
}
