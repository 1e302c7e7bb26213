package dev.seaworthy.server;

import dev.seaworthy.server.lease.KeepAliveBatcher;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;

/**
 * Finds out when this member has caught up with the cluster for the first time since its start. Before that, its state
 * is that of its last snapshot, or empty: older than what clients have seen of it, and maybe from a time when everyone
 * was permitted to read everything.
 */
final class StartupBarrier {
    private final ServerContext server;
    private final KeepAliveBatcher keepAlives;
    private boolean passed;

    StartupBarrier(ServerContext server, KeepAliveBatcher keepAlives) {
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
                pass();
            } else {
                server.timers().scheduleAfter(server.limits().calls().pauseNanos(), this::start);
            }
        });
    }

    /** Called when a linearizable read has succeeded. */
    void pass() {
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
