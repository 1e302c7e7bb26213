package dev.seaworthy.server.watch;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Bounds the large watch responses that clients have not read yet. The last one admitted may exceed the bound. */
final class LargeResponseBudget {
    private final long bytesMax;
    private final Consumer<FlowControlledWatchSession> scheduleTurn;
    private final Map<FlowControlledWatchSession, Long> unread = new LinkedHashMap<>();
    private final Set<FlowControlledWatchSession> waiting = new LinkedHashSet<>();
    private long bytes;

    LargeResponseBudget(long bytesMax, Consumer<FlowControlledWatchSession> scheduleTurn) {
        this.bytesMax = bytesMax;
        this.scheduleTurn = scheduleTurn;
    }

    /** Whether a stream may send a large response. If not, it gets a turn after the next release. */
    boolean admits(FlowControlledWatchSession session) {
        if (bytes >= bytesMax) {
            waiting.add(session);
        }
        return bytes < bytesMax;
    }

    void acquire(FlowControlledWatchSession session, long responseBytes) {
        unread.merge(session, responseBytes, Long::sum);
        bytes += responseBytes;
    }

    /**
     * Called when a stream has credit, which shows that its responses have left. Returns whether that has given a turn
     * to waiting streams.
     */
    boolean release(FlowControlledWatchSession session) {
        Long released = unread.remove(session);
        boolean wakes = released != null && !waiting.isEmpty();
        if (released != null) {
            bytes -= released;
            waiting.forEach(scheduleTurn);
            waiting.clear();
        }
        return wakes;
    }

    /** Called when a stream has ended. */
    void remove(FlowControlledWatchSession session) {
        waiting.remove(session);
        release(session);
    }
}
