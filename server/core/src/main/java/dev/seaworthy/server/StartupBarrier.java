package dev.seaworthy.server;

import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.server.lease.KeepAliveBatcher;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.Optional;

/**
 * Finds out when this member has caught up with the cluster for the first time since its start. Before that, its state
 * is that of its last snapshot, or empty: older than what clients have seen of it, and maybe from a time when everyone
 * was permitted to read everything.
 */
final class StartupBarrier {
    private final ServerContext server;
    private final KeepAliveBatcher keepAlives;
    private final Optional<DigestChecker> digests;
    private boolean passed;

    StartupBarrier(ServerContext server, KeepAliveBatcher keepAlives, Optional<DigestChecker> digests) {
        this.digests = digests;
        this.server = server;
        this.keepAlives = keepAlives;
    }

    boolean isPassed() {
        return passed;
    }

    /** Reads until that succeeds, also if no client calls: the member may be cut off from the others afterwards. */
    void start() {
        if (passed) {
            return;
        }
        ReplicaRead.detachedBarrier(server, read -> {
            if (read.cause() == null) {
                pass(() -> {});
            } else {
                server.timers().scheduleAfter(server.limits().calls().pauseNanos(), this::start);
            }
        });
    }

    /** Called when a linearizable read has succeeded. Runs the action when the initial check of the state has ended. */
    void pass(Runnable action) {
        if (passed || digests.map(DigestChecker::pollInitialCheck).orElse(true)) {
            pass();
            action.run();
        } else {
            server.timers().scheduleAfter(server.limits().calls().pauseNanos(), () -> pass(action));
        }
    }

    private void pass() {
        if (!passed) {
            passed = true;
            server.observer().onCaughtUp();
            if (server.view().auth().enabled()) {
                // The last entry may be old, and tokens need the time.
                keepAlives.learnClusterTime();
            }
        }
    }
}
