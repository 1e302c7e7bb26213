package dev.seaworthy.server.leader;

import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.state.ServerContext;
import java.util.ArrayDeque;

/**
 * The space that proposed commands will take for the values that they keep. Other data under way is bounded by the size
 * of its commands; these commands are small, so any number of them would pass the quota check together.
 */
final class QuotaReservations {
    private final ServerContext server;

    /** Commands that wait for an outcome of others, and are then checked again. */
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    private long bytes;

    QuotaReservations(ServerContext server) {
        this.server = server;
    }

    /** Whether the commands under way may fill the store. They may also fail, so this is no reason to reject others. */
    boolean mayFillStore() {
        return bytes > 0 && server.view().footprint() + bytes > server.limits().storeBytesMax();
    }

    void await(Runnable retry) {
        server.observer().onProbe(ServerProbe.WRITE_AWAITS_QUOTA);
        waiting.add(retry);
    }

    void reserve(long reserved) {
        bytes += reserved;
    }

    void release(long reserved) {
        bytes -= reserved;
        while (!waiting.isEmpty() && !mayFillStore()) {
            waiting.remove().run();
        }
    }
}
