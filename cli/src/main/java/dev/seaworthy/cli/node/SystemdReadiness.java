package dev.seaworthy.cli.node;

import dev.seaworthy.node.runtime.SystemdNotifier;
import dev.seaworthy.service.KvServer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/**
 * Ends the start of a unit with {@code Type=notify} when the node has caught up, so that the next member can be
 * restarted. The wait is bounded, because systemd kills a service that does not report, by default after 90 s.
 */
final class SystemdReadiness {
    private static final long LEADER_WAIT_MILLIS = 10_000;
    private static final long CATCH_UP_WAIT_MILLIS = 60_000;
    private static final long POLL_MILLIS = 50;

    private SystemdReadiness() {}

    /**
     * Waits, and then reports. A removal ends the wait.
     *
     * @param socket the value of {@code NOTIFY_SOCKET}; nothing happens if it is null or empty
     */
    static void report(KvServer server, String socket) throws InterruptedException {
        if (socket == null || socket.isEmpty()) {
            return;
        }
        CompletableFuture<Void> removal = server.removal();
        boolean hadLeader = false;
        long waited = 0;
        while (!removal.isDone() && !isDue(server.hasCaughtUp(), hadLeader, waited)) {
            Thread.sleep(POLL_MILLIS);
            waited += POLL_MILLIS;
            hadLeader |= server.leaderId() != 0;
        }
        try {
            SystemdNotifier.sendReady(socket);
        } catch (IOException e) {
            LoggerFactory.getLogger(NodeCommand.class)
                    .warn("cannot notify systemd at {}: {}; set Type=exec in the unit", socket, e.toString());
        }
    }

    static boolean isDue(boolean caughtUp, boolean hadLeader, long waitedMillis) {
        return caughtUp || waitedMillis >= (hadLeader ? CATCH_UP_WAIT_MILLIS : LEADER_WAIT_MILLIS);
    }
}
